import { linearizable } from '../../../core/checkers/linearizable.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import type { Reconfigure } from '../../../core/sim/membership.ts';
import { trustedAgain } from '../../detection/shared/suspicions.ts';
import { Balancer } from './balancer.ts';
import { loadBalancerBugs } from './bugs.ts';
import { Dns } from './dns.ts';
import type { LoadBalancerMessage } from './messages.ts';
import { ejections, load } from './metrics.ts';
import { type LoadBalancerOptions, loadBalancerOptions, loadBalancerTiming } from './options.ts';
import { pagesWorkload } from './pages.ts';
import { loadBalancerPicture } from './picture.ts';
import { dnsTtl } from './properties/dns-ttl.ts';
import { gracefulDrain } from './properties/graceful-drain.ts';
import { healthCheckThresholds } from './properties/health-check-thresholds.ts';
import { neverAllEjected } from './properties/never-all-ejected.ts';
import { noTrafficToExcluded } from './properties/no-traffic-to-excluded.ts';
import { policyConformance } from './properties/policy-conformance.ts';
import { queueAdmission } from './properties/queue-admission.ts';
import { responseForwarding } from './properties/response-forwarding.ts';
import { servedOnce } from './properties/served-once.ts';
import { Server } from './server.ts';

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
