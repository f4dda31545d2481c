import { electionSafety } from '../../../core/checkers/election-safety.ts';
import { exactlyOnce } from '../../../core/checkers/exactly-once.ts';
import { linearizable } from '../../../core/checkers/linearizable.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import { stateMachineSafety } from '../../../core/checkers/state-machine-safety.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { fixedTimeoutWarnings } from '../../../core/protocol/fixed-timeout.ts';
import { serviceNeedsTime } from '../../../core/protocol/process-options.ts';
import { majorityOf } from '../../../core/protocol/quorum.ts';
import type { Reconfigure } from '../../../core/sim/membership.ts';
import type { Message } from '../../../core/sim/message.ts';
import { raftBugs } from './bugs/index.ts';
import { raftExamples } from './examples.ts';
import { largeSnapshotWarnings, recoveryWithSnapshotUs } from './large-snapshots.ts';
import type { AppendEntries, RaftMessage } from './messages.ts';
import { type RaftOptions, raftOptions, raftTiming } from './options.ts';
import { raftPicture } from './picture.ts';
import { committedIsDurable } from './properties/committed-is-durable.ts';
import { electedByMajority } from './properties/elected-by-majority.ts';
import { latestConfiguration } from './properties/latest-configuration.ts';
import { leaderAppendOnly } from './properties/leader-append-only.ts';
import { leaderCompleteness } from './properties/leader-completeness.ts';
import { leaseExclusive } from './properties/lease-exclusive.ts';
import { logMatching } from './properties/log-matching.ts';
import { oneChangeAtATime } from './properties/one-change-at-a-time.ts';
import { voteDurability } from './properties/vote-durability.ts';
import { Raft, type RaftTimer } from './raft.ts';
import { raftExplainers } from './reasons/index.ts';

/** Warns about option values that are valid, and useful for teaching, but probably unintended. */
function warningsFor(options: Readonly<Record<string, unknown>>, { nodes }: Surroundings): readonly string[] {
  const { electionTimeout, heartbeat } = options as Pick<RaftOptions, 'electionTimeout' | 'heartbeat'>;
  const fixed = fixedTimeoutWarnings('electionTimeout', electionTimeout, nodes);
  if (heartbeat < electionTimeout.min || electionTimeout.max === Number.POSITIVE_INFINITY) return fixed;
  return [
    ...fixed,
    "'heartbeat' is not shorter than 'electionTimeout', so followers will start elections between heartbeats",
  ];
}

function whyTimeIsNeeded(options: Readonly<Record<string, unknown>>): ReturnType<typeof serviceNeedsTime> {
  if (options.reads === 'lease') return 'leases rely on bounded clock drift';
  if (options.snapshotInstall) return "'snapshotInstall' relies on a clock";
  if (options.heartbeatsWaitForDisk === false) return "'heartbeatsWaitForDisk: false' relies on a clock";
  if (options.leaderSync === 'parallel') return "'leaderSync: parallel' relies on a clock";
  if (options.quorumCheck === 'lease') return "'quorumCheck: lease' relies on a clock";
  return serviceNeedsTime(options);
}

export const raft = defineBuiltInProtocol<RaftMessage | Reconfigure | Request, RaftTimer>({
  name: 'raft',
  about: 'Leader-based consensus on a replicated log, with randomised election timeouts and majority replication.',
  source:
    'Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014; Ongaro, "Consensus: Bridging Theory and Practice", 2014',
  node: Raft,
  nodes: 5,
  heldRoles: ['follower', 'candidate', 'leader', 'idle'],
  leaderRole: 'leader',
  ticksFromElection: true,
  options: raftOptions,
  timing: raftTiming,
  receives: {
    RequestVote: true,
    RequestVoteReply: true,
    PreVote: true,
    PreVoteReply: true,
    AppendEntries: true,
    AppendEntriesReply: true,
    InstallSnapshot: true,
    InstallSnapshotReply: true,
    TimeoutNow: true,
    Reconfigure: true,
    Request: true,
  },
  timers: { Election: true, Heartbeat: true, Quorum: true, Transfer: true, CatchUp: true },
  // By default, model checking covers two competing elections. The remaining timers are explored only on request.
  exploredTimers: { Heartbeat: 1, Quorum: 0, Transfer: 0, CatchUp: 0 },
  needsTime: whyTimeIsNeeded,
  notFuzzed: [
    // A hunt gives all nodes the same options, and a cluster of witnesses has no leader.
    'witness',
    // These imitate particular products, and the presets set them.
    ...['quorumCheck', 'leaderSync', 'earlyElection'],
    // A limited log may by design keep a follower from ever catching up.
    ...['trailingEntries', 'snapshot-outdated'],
  ],
  idleMessages: ({ heartbeat }, nodes) => (2 * (nodes - 1) * 1_000_000) / (heartbeat as number),
  isHeartbeat: (message: Message, type = message.type) =>
    type === 'AppendEntries' && (message as AppendEntries).entries.length === 0,
  elections: { candidate: 'candidate', announcement: { type: 'AppendEntries', term: 'term' }, handover: 'TimeoutNow' },
  marks: {
    'split-vote': 'a candidate timed out without a majority',
    'leader-stepped-down': 'a leader stepped down',
    'vote-disregarded': 'a server ignored a vote request because it had recently heard from a leader',
    'quorum-lost': 'a leader stepped down after losing contact with a majority',
    'leadership-handed-over': 'a leader sent TimeoutNow to transfer leadership to another server',
    'transfer-aborted': 'a leader aborted a leadership transfer that had not completed within an election timeout',
    'configuration-appended': 'a leader started a membership change',
    'configuration-rolled-back': 'a server truncated an uncommitted configuration and reverted to the previous one',
    'server-caught-up': 'a new server caught up with the leader and was added to the cluster',
    'catch-up-given-up': 'a new server did not catch up in time and was not added',
    'leader-removed': 'a leader stepped down because its own removal was committed',
    'lease-read': 'a leader served a read under its lease, without contacting the followers',
    'snapshot-taken': 'a server compacted the applied part of its log into a snapshot',
    'snapshot-installed': 'a lagging follower installed a snapshot from the leader',
    'snapshot-outdated':
      'a follower installed a snapshot, but `trailingEntries` had not retained the entries that follow it',
    'log-mismatch': 'a follower rejected AppendEntries because its log did not contain the preceding entry',
    'log-truncated': "a follower deleted entries that conflicted with the leader's log",
    'earlier-term-committed': 'a leader committed entries from earlier terms',
    'retry-answered': 'a leader responded to a retry from its session table, without appending a new entry',
    'duplicate-suppressed': 'a command that appeared twice in the log was applied only once',
  },
  disk: ['currentTerm', 'votedFor', 'log', 'snapshot'],
  replicatedLog: 'log',
  examples: raftExamples,
  picture: { ...raftPicture, explainers: raftExplainers },
  nodeFields: ['votedFor', 'leader', 'members', 'learners'],
  properties: [
    electionSafety,
    leaderAppendOnly,
    logMatching,
    leaderCompleteness,
    stateMachineSafety,
    committedIsDurable,
    voteDurability,
    electedByMajority,
    latestConfiguration,
    oneChangeAtATime,
    leaseExclusive,
    linearizable,
    exactlyOnce,
  ],
  liveness: [progress],
  warnings: (options, surroundings) => [
    ...warningsFor(options, surroundings),
    ...largeSnapshotWarnings(options as unknown as RaftOptions),
  ],
  slowestRecoveryUs: (nodes, cluster) => recoveryWithSnapshotUs(nodes as unknown as readonly RaftOptions[], cluster),
  survives: [...crashRecovery, 'reconfigure'],
  driftBound: ({ reads }) => (reads === 'lease' ? 'clockDrift' : null),
  // Unless both PreVote and CheckQuorum are enabled, a partly connected server can hold on to leadership or keep
  // disrupting the leader.
  progressDespite: ({ preVote, checkQuorum }) =>
    preVote && checkQuorum ? ['minority-down', 'link-cut', 'one-way-cut'] : ['minority-down'],
  leastCluster: {
    about:
      'Raft tolerates the loss of a minority of its members. With preVote and checkQuorum, it also tolerates one cut link, or a server that receives nothing.',
    lack: 'no server reaches a majority',
    enough: majorityOf,
  },
  cooperates: ['reconfigure'],
  membershipChanges: ['add', 'remove', 'transfer', 'addLearner'],
  bugs: raftBugs,
  workloads: ['register', 'kv', 'counter', 'log', 'lock', 'bank', 'txn'],
});
