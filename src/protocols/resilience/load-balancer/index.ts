import { linearizable } from '../../../core/checkers/linearizable.js';
import { progress } from '../../../core/checkers/liveness/progress.js';
import type { Request } from '../../../core/models/client.js';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.js';
import { crashRecovery } from '../../../core/protocol/crash-recovery.js';
import type { Reconfigure } from '../../../core/sim/membership.js';
import { trustedAgain } from '../../detection/shared/suspicions.js';
import { Balancer } from './balancer.js';
import { loadBalancerBugs } from './bugs.js';
import { Dns } from './dns.js';
import type { LoadBalancerMessage } from './messages.js';
import { ejections, load } from './metrics.js';
import { type LoadBalancerOptions, loadBalancerOptions, loadBalancerTiming } from './options.js';
import { pagesWorkload } from './pages.js';
import { loadBalancerPicture } from './picture.js';
import { dnsTtl } from './properties/dns-ttl.js';
import { gracefulDrain } from './properties/graceful-drain.js';
import { healthCheckThresholds } from './properties/health-check-thresholds.js';
import { neverAllEjected } from './properties/never-all-ejected.js';
import { noTrafficToExcluded } from './properties/no-traffic-to-excluded.js';
import { policyConformance } from './properties/policy-conformance.js';
import { queueAdmission } from './properties/queue-admission.js';
import { responseForwarding } from './properties/response-forwarding.js';
import { servedOnce } from './properties/served-once.js';
import { Server } from './server.js';

/** Without a panic threshold, a balancer may eject every server. */
function promisesOf({ panic }: Readonly<Record<string, unknown>>): readonly string[] {
  const always = [
    servedOnce,
    responseForwarding,
    queueAdmission,
    healthCheckThresholds,
    noTrafficToExcluded,
    gracefulDrain,
    policyConformance,
    dnsTtl,
    linearizable,
  ];
  return (panic === 0 ? always : [neverAllEjected, ...always]).map(({ name }) => name);
}

export const loadBalancer = defineBuiltInProtocol<
  LoadBalancerMessage | Request | Reconfigure,
  'Check' | 'Served' | 'Checked' | 'Drained'
>({
  name: 'load-balancer',
  about:
    'Load balancers with health checks distribute requests over stateless servers of limited capacity, optionally behind DNS.',
  source: 'Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", 2001',
  node: { balancer: Balancer, server: Server, dns: Dns },
  roles: { balancer: 1, server: 3, dns: 0 },
  countedRole: 'server',
  scalableRoles: ['balancer'],
  entryRole: 'dns',
  nodes: 3,
  retractsSuspicions: true,
  options: loadBalancerOptions,
  timing: loadBalancerTiming,
  capacity: ({ workers, queue }) => ({ workers, queue }),
  links: 'connections',
  receives: { Request: true, Work: true, Done: true, Check: true, Health: true, Reconfigure: true },
  timers: { Check: true, Served: true, Checked: true, Drained: true },
  period: ({ interval }) => interval as number,
  idleMessages: ({ interval }, nodes) => (2 * nodes * 1_000_000) / (interval as LoadBalancerOptions['interval']),
  isHeartbeat: ({ type }) => type === 'Check' || type === 'Health',
  marks: {
    ...trustedAgain,
    'turned-away': 'a server rejected a request because its queue was full',
    'server-lost': 'a balancer lost its connection to a server while requests were outstanding',
    'no-server': 'a balancer had no server to which it could forward a request',
    panic: 'too few servers were healthy, so a balancer sent requests to all of them',
    drained: 'a draining server finished its requests and left the cluster',
  },
  disk: ['standing'],
  nodeFields: ['rotation', 'servers', 'unhealthy', 'balancer', 'node', 'client'],
  properties: [
    servedOnce,
    responseForwarding,
    queueAdmission,
    healthCheckThresholds,
    neverAllEjected,
    noTrafficToExcluded,
    gracefulDrain,
    policyConformance,
    dnsTtl,
  ],
  promises: promisesOf,
  metrics: [load, ejections],
  liveness: [progress],
  // Health checks must first eject a server, and later admit it again.
  recoversWithinUs: ({ interval, fall, rise }) => ((fall as number) + (rise as number)) * (interval as number),
  survives: [...crashRecovery.filter((fault) => fault !== 'clock'), 'reconfigure'],
  cooperates: ['reconfigure'],
  picture: loadBalancerPicture,
  bugs: loadBalancerBugs,
  workloads: [pagesWorkload],
});
