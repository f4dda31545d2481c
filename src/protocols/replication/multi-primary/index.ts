import { progress } from '../../../core/checkers/liveness/progress.ts';
import { monotonicReads, readYourWrites } from '../../../core/checkers/session-guarantees.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import type { Distribution } from '../../../core/sim/random/distribution.ts';
import { multiPrimaryBugs } from './bugs.ts';
import { cartWorkload } from './cart.ts';
import { LostUpdates } from './lost-updates.ts';
import type { MultiPrimaryMessage } from './messages.ts';
import { spread } from './metrics.ts';
import { type MultiPrimaryOptions, multiPrimaryOptions } from './options.ts';
import { multiPrimaryPicture } from './picture.ts';
import { acknowledgedIsDurable } from './properties/acknowledged-is-durable.ts';
import { boundedResponseTime } from './properties/bounded-response-time.ts';
import { caughtUp } from './properties/caught-up.ts';
import { causal } from './properties/causal.ts';
import { converges } from './properties/converges.ts';
import { crdtSemantics } from './properties/crdt-semantics.ts';
import { mergeLaws } from './properties/merge-laws.ts';
import { promptDelivery } from './properties/prompt-delivery.ts';
import { versionVectorAccuracy } from './properties/version-vector-accuracy.ts';
import { writesFollowReads } from './properties/writes-follow-reads.ts';
import { Replica } from './replica.ts';
import { stockWorkload } from './stock.ts';

/**
 * Session guarantees hold only if no update is discarded and a write has the same timestamp at every replica. If nodes
 * assign the timestamps, a delayed write can overwrite a newer write from the same client. Without CRDTs, conflict
 * resolution discards the updates in the losing version of a counter or cart.
 */
function promisesOf(options: Readonly<Record<string, unknown>>): readonly string[] {
  const { causal: isCausal, clock, resolve } = options as Omit<MultiPrimaryOptions, 'model'>;
  const sessions = clock === 'client' && resolve === 'crdt' ? [readYourWrites.name, monotonicReads.name] : [];
  const always = [
    acknowledgedIsDurable,
    versionVectorAccuracy,
    promptDelivery,
    boundedResponseTime,
    converges,
    mergeLaws,
    crdtSemantics,
  ].map(({ name }) => name);
  const times = clock === 'wall' ? [] : [writesFollowReads.name];
  return [...always, ...(isCausal ? [causal.name] : []), ...times, ...sessions];
}

export const multiPrimary = defineBuiltInProtocol<MultiPrimaryMessage | Request, 'Gossip'>({
  name: 'multi-primary',
  about:
    'Every replica accepts updates and propagates them asynchronously; registers, counters and carts eventually converge.',
  source:
    'Terry et al., "Managing Update Conflicts in Bayou", 1995; DeCandia et al., "Dynamo", 2007; Shapiro et al., "Conflict-free Replicated Data Types", 2011',
  node: Replica,
  nodes: 5,
  heldRoles: ['primary'],
  options: multiPrimaryOptions,
  responseQuorum: () => 1,
  receives: { Push: true, Digest: true, News: true, Request: true },
  timers: { Gossip: true },
  period: ({ gossip }) => (gossip as Distribution).min,
  marks: {
    conflict: 'a node merged two concurrent versions of an object',
    'caught-up-by-gossip': 'a node received missed updates through gossip',
    'client-sent-on': 'a node redirected a client because it lacked updates that the client had seen',
    'duplicate-suppressed': 'a retried update had already been applied',
    'tombstones-collected': 'a node discarded tombstones that all replicas had seen',
  },
  disk: ['objects', 'vector', 'latest', 'arriving'],
  properties: [
    acknowledgedIsDurable,
    versionVectorAccuracy,
    promptDelivery,
    boundedResponseTime,
    causal,
    converges,
    mergeLaws,
    crdtSemantics,
    writesFollowReads,
    readYourWrites,
    monotonicReads,
  ],
  promises: promisesOf,
  liveness: [progress, caughtUp],
  convergesOn: (world, node) => world.statusOf(node),
  losses: (world) => new LostUpdates(world),
  metrics: [spread],
  isHeartbeat: ({ type }) => type === 'Digest',
  idleMessages: ({ gossip }, nodes) => {
    const { min, mean } = gossip as MultiPrimaryOptions['gossip'];
    return (nodes * 1_000_000) / (min > 0 ? min : mean);
  },
  // Each replica gossips with one peer at a time, so an update needs several rounds to reach them all.
  recoversWithinUs: ({ gossip }) => 6 * (gossip as Distribution).mean,
  survives: crashRecovery,
  picture: multiPrimaryPicture,
  bugs: multiPrimaryBugs,
  workloads: [cartWorkload, 'register', 'counter', stockWorkload],
  unsupportedOperations: ['cas'],
  datesRequests: true,
});
