import { eventualStrongAccuracy } from '../../../core/checkers/liveness/eventual-strong-accuracy.ts';
import { strongCompleteness } from '../../../core/checkers/liveness/strong-completeness.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import type { ClusterScale } from '../../../core/protocol/definition.ts';
import { detectorPicture } from '../shared/picture.ts';
import { trustedAgain } from '../shared/suspicions.ts';
import { swimBugs } from './bugs.ts';
import type { SwimMessage } from './messages.ts';
import { type SwimOptions, swimOptions, swimTiming } from './options.ts';
import { incarnationOrder } from './properties/incarnation-order.ts';
import { Swim } from './swim.ts';

/** These periods allow for a probe to reach the member, and for the news to spread. */
const SPREAD_PERIODS = 7;

function recoversWithinUs(options: Readonly<Record<string, unknown>>): number {
  const { period, suspicion } = options as SwimOptions;
  return (SPREAD_PERIODS + suspicion) * period;
}

/**
 * A member that the gossip misses probes the failed one itself within two passes through the group (section 4.3 of the
 * paper). A partition ends likewise, but with one ping in `reconnect` periods. Poor health lengthens every period.
 */
function slowestRecoveryUs(options: Readonly<Record<string, unknown>>, { servers }: ClusterScale): number {
  const { period, suspicion, reconnect, localHealth } = options as SwimOptions;
  const pings = Math.max(SPREAD_PERIODS, 2 * (servers - 1));
  return (pings * reconnect + suspicion) * (1 + localHealth) * period;
}

export const swim = defineBuiltInProtocol<SwimMessage, 'Period' | 'Direct' | 'Suspicion'>({
  name: 'swim',
  about:
    'Group membership with direct and indirect probes, suspicion and piggybacked gossip. The load per member is independent of the group size.',
  source:
    'Das, Gupta & Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol", 2002; HashiCorp memberlist',
  node: Swim,
  nodes: 5,
  options: swimOptions,
  timing: swimTiming,
  receives: { Ping: true, PingAck: true, PingRequest: true },
  timers: { Period: true, Direct: true, Suspicion: true },
  period: ({ period }) => period as number,
  isDetector: true,
  declaresDeaths: true,
  isHeartbeat: () => true,
  idleMessages: ({ period }, nodes) => (2 * nodes * 1_000_000) / (period as number),
  marks: {
    ...trustedAgain,
    'suspicion-denied':
      'a member learned that it was suspected and refuted the suspicion with a higher incarnation number',
    'heard-of-own-death': 'a live member learned that it had been declared dead',
    'declared-dead': 'a suspected member did not refute the suspicion in time',
    'doubted-itself': 'a member lengthened its own timeouts after a failed probe or after being suspected',
    'answered-indirectly': 'a member missed a direct probe but responded to an indirect one',
  },
  nodeFields: ['suspected', 'dead', 'member', 'target'],
  properties: [incarnationOrder],
  liveness: [strongCompleteness, eventualStrongAccuracy],
  // If rejoining is disabled, a member that is declared dead stays dead even if it is running, so accuracy is not
  // guaranteed.
  promisesEventually: ({ rejoin }) =>
    rejoin === true ? [strongCompleteness.name, eventualStrongAccuracy.name] : [strongCompleteness.name],
  warnings: ({ timeout, period }) =>
    (timeout as number) < (period as number)
      ? []
      : ["'timeout' is not shorter than 'period', so each period will end before indirect probes are sent"],
  recoversWithinUs,
  slowestRecoveryUs: (nodes, cluster) => Math.max(...nodes.map((options) => slowestRecoveryUs(options, cluster))),
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'heal', 'link', 'clock', 'message'],
  picture: detectorPicture,
  bugs: swimBugs,
});
