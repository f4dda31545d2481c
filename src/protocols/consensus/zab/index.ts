import { conservation } from '../../../core/checkers/conservation.ts';
import { electionSafety } from '../../../core/checkers/election-safety.ts';
import { exactlyOnce } from '../../../core/checkers/exactly-once.ts';
import { linearizable } from '../../../core/checkers/linearizable.ts';
import { converged } from '../../../core/checkers/liveness/converged.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import { orderedSequentialConsistency } from '../../../core/checkers/ordered-sequential-consistency.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import { serviceNeedsTime } from '../../../core/protocol/process-options.ts';
import type { Message } from '../../../core/sim/message.ts';
import { zabBugs } from './bugs.ts';
import type { Ping, Pong, ZabMessage } from './messages.ts';
import { type ZabOptions, zabOptions, zabTiming } from './options.ts';
import { zabPicture } from './picture.ts';
import { agreement } from './properties/agreement.ts';
import { committedIsDurable } from './properties/committed-is-durable.ts';
import { epochHistoryComplete } from './properties/epoch-history-complete.ts';
import { epochIsNew } from './properties/epoch-is-new.ts';
import { epochPromiseKept } from './properties/epoch-promise-kept.ts';
import { integrity } from './properties/integrity.ts';
import { mostRecentHistory } from './properties/most-recent-history.ts';
import { primaryIntegrity } from './properties/primary-integrity.ts';
import { primaryOrder } from './properties/primary-order.ts';
import { totalOrder } from './properties/total-order.ts';
import { Zab, type ZabTimer } from './zab.ts';

const zabProperties = [
  integrity,
  totalOrder,
  agreement,
  primaryOrder,
  primaryIntegrity,
  committedIsDurable,
  epochIsNew,
  epochPromiseKept,
  epochHistoryComplete,
  mostRecentHistory,
  electionSafety,
  linearizable,
  orderedSequentialConsistency,
  exactlyOnce,
];

/** Local reads can be stale, so they are not linearizable. Each client's reads are still monotonic. */
const promisesOf = (options: Readonly<Record<string, unknown>>): readonly string[] => {
  const promised = [...zabProperties, conservation];
  const isLocal = (options as Pick<ZabOptions, 'reads'>).reads === 'local';
  return promised.filter((property) => !isLocal || property !== linearizable).map(({ name }) => name);
};

/** Warns about option values that are valid, and useful for teaching, but probably unintended. */
function warningsFor(options: Readonly<Record<string, unknown>>): readonly string[] {
  const { tickTime, syncLimit } = options as Pick<ZabOptions, 'tickTime' | 'syncLimit'>;
  if (tickTime < syncLimit) return [];
  return ["'tickTime' is not shorter than 'syncLimit', so followers will abandon their leader between pings"];
}

export const zab = defineBuiltInProtocol<ZabMessage | Request, ZabTimer>({
  name: 'zab',
  about:
    'ZooKeeper atomic broadcast. The leader of each epoch synchronises a quorum with its history and then broadcasts updates in order.',
  source:
    'Junqueira, Reed & Serafini, "Zab: High-performance broadcast for primary-backup systems", 2011, as implemented in ZooKeeper (Zab 1.0)',
  node: Zab,
  nodes: 5,
  heldRoles: ['looking', 'follower', 'prospect', 'leader'],
  leaderRole: 'leader',
  options: zabOptions,
  timing: zabTiming,
  // These imitate ZooKeeper, and its preset sets them.
  notFuzzed: ['electionBackoff', 'closeOnStepDown', 'leaderWaitsForDisk'],
  receives: {
    Notification: true,
    FollowerInfo: true,
    LeaderInfo: true,
    AckEpoch: true,
    NewLeader: true,
    AckNewLeader: true,
    Propose: true,
    Ack: true,
    Commit: true,
    Ping: true,
    Pong: true,
    Forward: true,
    Sync: true,
    Synced: true,
    Request: true,
  },
  timers: { Shout: true, Finalize: true, Retry: true, Patience: true, Tick: true },
  period: ({ tickTime }) => tickTime as number,
  needsTime: serviceNeedsTime,
  idleMessages: ({ tickTime }, nodes) => (2 * (nodes - 1) * 1_000_000) / (tickTime as number),
  isHeartbeat: (message: Message, type = message.type) =>
    (type === 'Ping' || type === 'Pong') && (message as Ping | Pong).confirm === 0,
  elections: { candidate: 'prospect', announcement: { type: 'Commit', term: 'epoch' } },
  marks: {
    'quorum-lost': 'a leader or prospective leader stepped down after losing contact with a quorum',
    'later-epoch-accepted': 'a leader stepped down because a follower had accepted a later epoch',
    'follower-ahead': 'a prospective leader stepped down because a follower had a more recent history',
    'history-truncated': 'a follower dropped transactions that were not in the history of the new epoch',
    'snapshot-sent': 'a leader sent a snapshot to a lagging follower',
    'snapshot-installed': 'a follower installed a snapshot',
    'read-waited': 'a server had to catch up before serving a read',
    'retry-answered': 'a leader responded to a retry from its session table, without a new transaction',
    'duplicate-suppressed': 'a command that was broadcast twice was applied only once',
  },
  disk: ['acceptedEpoch', 'currentEpoch', 'history', 'snapshot'],
  replicatedLog: 'history',
  nodeFields: ['leader', 'client'],
  properties: zabProperties,
  promises: promisesOf,
  liveness: [progress, converged],
  warnings: warningsFor,
  picture: zabPicture,
  bugs: zabBugs,
  survives: crashRecovery,
  progressDespite: () => ['minority-down', 'link-cut', 'one-way-cut'],
  workloads: ['register', 'kv', 'counter', 'log', 'lock', 'bank'],
});
