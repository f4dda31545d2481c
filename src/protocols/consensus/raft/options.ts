import type { Fields, ValuesOf } from '../../../core/options/fields.ts';
import {
  disconnectOption,
  heartbeatDiskOption,
  priorityOption,
  serviceTimeOption,
} from '../../../core/protocol/process-options.ts';
import type { ReplicatedOptions } from '../../../core/protocol/state-machine.ts';
import type { Timing } from '../../../core/protocol/timing.ts';

const textbook = {
  kind: 'flag',
  default: false,
  about:
    'follow Figure 2 exactly: a new leader appends no no-op, nextIndex steps back by one for each rejected probe, and ' +
    '`preVote` and `checkQuorum` are off unless they are set',
  implies: { preVote: false, checkQuorum: false },
} as const;

export const raftOptions = {
  electionTimeout: {
    kind: 'durations',
    default: '150..300ms',
    positive: true,
    about:
      'how long a follower waits without hearing from a leader before it starts an election (section 5.2); a new value is sampled for each wait, and ' +
      'unbounded distributions are clamped to their 0.1st and 99.9th percentiles',
    delaysRecovery: true,
    limitsRoundTrip: true,
  },
  heartbeat: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: '50ms',
    positive: true,
    about: 'interval at which an idle leader sends AppendEntries to its followers',
  },
  preVote: {
    kind: 'flag',
    default: true,
    about: 'check that an election can be won before incrementing the term (thesis, section 9.6)',
  },
  checkQuorum: {
    kind: 'flag',
    default: true,
    about:
      'make a leader step down after an election timeout without contact with a majority, and make servers ignore vote requests ' +
      'while they have a live leader (section 6; thesis, sections 6.2 and 4.2.3)',
  },
  quorumTimeout: {
    kind: 'duration',
    mayDelayRecovery: true,
    default: null,
    positive: true,
    about:
      "interval between a leader's quorum checks, and the time limit of a leadership transfer; the default is the longest election timeout",
  },
  quorumCheck: {
    kind: 'choice',
    of: ['periodic', 'lease'],
    default: 'periodic',
    about:
      'when a leader steps down: either at a check that comes once per `quorumTimeout`, or (as in hashicorp/raft) as soon as it has not ' +
      'heard from a majority for that long',
  },
  reads: {
    kind: 'choice',
    of: ['log', 'read-index', 'lease'],
    default: 'log',
    about:
      'how linearizable reads are served: through the log, at a read index confirmed by a majority, or under a leader lease; ' +
      'leases require checkQuorum and bounded clock drift (thesis, section 6.4)',
  },
  clockDrift: {
    kind: 'drift',
    default: '1%',
    atLeast: 0,
    about: 'assumed bound on clock drift; leases are shortened accordingly (thesis, section 6.4.1)',
    onlyWith: { reads: ['lease'] },
  },
  pipeline: {
    kind: 'flag',
    default: false,
    about: 'send new entries without waiting for the reply to the previous AppendEntries (thesis, section 10.2.2)',
  },
  maxInflight: {
    kind: 'count',
    default: 16,
    atLeast: 1,
    about: 'maximum number of unacknowledged AppendEntries requests per follower when pipelining',
    onlyWith: { pipeline: [true] },
  },
  snapshotEvery: {
    kind: 'count',
    default: null,
    atLeast: 1,
    about: 'number of applied entries after which a server takes a snapshot and compacts its log (section 7)',
  },
  snapshotChunk: {
    kind: 'count',
    default: 4096,
    atLeast: 1,
    about:
      'maximum size of the snapshot chunk in one InstallSnapshot message, in characters or, with `snapshotSize`, in bytes',
  },
  snapshotSize: {
    kind: 'size',
    default: null,
    about: 'size of a snapshot on the network; by default, it is the length of the simulated state',
  },
  snapshotInstall: {
    kind: 'duration',
    default: null,
    about: 'time that a follower needs to install a snapshot after it has received the last chunk',
  },
  trailingEntries: {
    kind: 'count',
    default: null,
    atLeast: 0,
    about:
      'number of entries that a server retains before a new snapshot; by default, a leader retains all that its reachable followers need',
  },
  handOver: {
    kind: 'flag',
    default: true,
    about:
      'make a removed leader transfer leadership to a server that has its whole log, so that the cluster does not wait ' +
      'for an election timeout (thesis, section 3.10)',
  },
  catchUpRounds: {
    kind: 'count',
    default: 10,
    atLeast: 0,
    about:
      'maximum number of catch-up rounds for a new server; the server is added as soon as a round takes less than an ' +
      'election timeout (thesis, section 4.2.1); with 0, only a learner must catch up, and any other server votes at once',
  },
  batch: {
    kind: 'count',
    default: 64,
    atLeast: 1,
    about: 'maximum number of entries in one AppendEntries message',
  },
  leaderCheck: {
    kind: 'choice',
    of: ['on-timeout', 'periodic'],
    default: 'on-timeout',
    about:
      'how a follower detects a silent leader: either each heartbeat restarts the election timer, or (as in hashicorp/raft) the follower checks for contact ' +
      'once per election timeout and refuses to vote until such a check fails',
  },
  leaderSync: {
    kind: 'choice',
    of: ['first', 'parallel'],
    default: 'first',
    about:
      'when a leader syncs new entries: either before it sends them, or (as in etcd) while its followers do, in a loop that sends nothing ' +
      'else and counts no time until the sync ends',
  },
  earlyElection: {
    kind: 'flag',
    default: false,
    about:
      "as in etcd, shorten a server's first election timeout by the shortest timeout less two heartbeats; this has no effect with leases",
  },
  transferOnStop: {
    kind: 'flag',
    default: true,
    about: 'make a leader transfer leadership when a `stop` fault ends it',
  },
  priority: priorityOption,
  witness: {
    kind: 'flag',
    default: false,
    about: 'make a server vote and acknowledge entries, but never lead; set it for single nodes under `options`',
  },
  textbook,
  ...heartbeatDiskOption,
  ...disconnectOption,
  ...serviceTimeOption,
} as const satisfies Fields;

export type RaftOptions = ValuesOf<typeof raftOptions> & ReplicatedOptions;

export const raftTiming: Timing<keyof typeof raftOptions> = {
  suitedRoundTripUs: 75_000,
  timeouts: ['electionTimeout', 'quorumTimeout'],
  intervals: ['heartbeat'],
};
