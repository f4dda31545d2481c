// The rows of the grid: a protocol and a liveness property, with correct controls and with defects that last for ever.
// All times are in the milliseconds of the unscaled scenario.

import type { Fields } from '../model/scenario.ts';
import { both, type Defect, ignores, ignoresAborts, suspectsLiveNode, trustsCrashedNode } from './defects.ts';

export interface Variant {
  readonly defect?: Defect;
  readonly bug?: string;
  /** Options that are durations. */
  readonly times?: Readonly<Record<string, number>>;
  /** True for a network with rare, long delays. */
  readonly hasTail?: boolean;
}

export interface Subject {
  readonly protocol: string;
  readonly property: string;
  /** True if the protocol does not check the property unless a scenario lists it. */
  readonly isOptional?: boolean;
  /** The node that crashes and restarts. */
  readonly crash: string;
  /** A node that crashes for good. */
  readonly gone?: string;
  /** A node that joins the cluster. */
  readonly added?: string;
  readonly nodes?: number;
  /** The requests per second of the only client, if there is one. */
  readonly rate?: number;
  readonly clients?: Fields;
  readonly options?: Fields;
  /** The correct variants, besides the one that changes nothing. */
  readonly controls?: Readonly<Record<string, Variant>>;
  readonly defects: Readonly<Record<string, Variant>>;
}

const CRASH_MS = 300;
const SOON_AFTER_SETTLE_MS = 1200;

const DETECTOR = { protocol: 'heartbeat', crash: 'n1', nodes: 4, controls: { 'rare, long delays': { hasTail: true } } };
const COMMIT = { protocol: 'two-phase-commit', crash: 'participant1', rate: 20, options: { voteYes: '70%' } };

function serves(protocol: string): Subject {
  const defects = {
    'ignores requests from the crash on': { defect: ignores(['onRequest'], { fromMs: CRASH_MS }) },
    'ignores requests after it has recovered': { defect: ignores(['onRequest'], { fromMs: SOON_AFTER_SETTLE_MS }) },
  };
  return { protocol, property: 'progress', crash: 'n2', rate: 5, defects };
}

/** The defect begins with the crash, so a window that has ended before does not see it. */
function spreads(protocol: string, property: string, handlers: string[], nodes: number[], more = {}): Subject {
  const defects = { 'a node ignores updates': { defect: ignores(handlers, { nodes, fromMs: CRASH_MS }) } };
  return { protocol, property, crash: 'n1', rate: 10, defects, ...more };
}

const RAFT_FOLLOWS = ['onAppendEntries', 'onElectionTimeout'];
const GOSSIP = ['onPush', 'onNews'];

export const SUBJECTS: readonly Subject[] = [
  {
    ...DETECTOR,
    property: 'eventual-strong-accuracy',
    defects: {
      'suspects a live node in every period': { defect: suspectsLiveNode(1) },
      'suspects a live node in one period of three': { defect: suspectsLiveNode(3) },
      'timeout-too-short': { bug: 'timeout-too-short' },
      'a timeout below the period': { times: { timeout: 90 } },
      'a margin below the jitter': { times: { timeout: 101 } },
    },
  },
  {
    ...DETECTOR,
    property: 'strong-completeness',
    gone: 'n4',
    defects: {
      'trusts a crashed node in every period': { defect: trustsCrashedNode(1) },
      'trusts a crashed node in one period of three': { defect: trustsCrashedNode(3) },
    },
  },

  {
    ...COMMIT,
    property: 'ac5-termination',
    defects: {
      'ignores aborts after a restart': { defect: ignoresAborts(1) },
      'ignores one abort of three': { defect: ignoresAborts(3) },
    },
  },
  {
    ...COMMIT,
    property: 'transactions-decided',
    isOptional: true,
    defects: { 'waits for ever': { defect: ignores(['onVote', 'onVoteTimeout'], { fromMs: CRASH_MS }) } },
  },

  serves('raft'),
  {
    protocol: 'raft',
    property: 'members-changed',
    isOptional: true,
    crash: 'n2',
    added: 'n4',
    nodes: 3,
    defects: { 'ignores the request': { defect: ignores(['onReconfigure']) } },
  },
  {
    protocol: 'raft',
    property: 'leader',
    isOptional: true,
    crash: 'all',
    nodes: 3,
    defects: {
      'never campaigns after the crash': { defect: ignores(['onElectionTimeout'], { fromMs: CRASH_MS }) },
      'leads a fifth of the time': { defect: ignores(['onAppendEntriesReply']), times: { quorumTimeout: 50 } },
    },
  },
  {
    protocol: 'paxos',
    property: 'all-decided',
    crash: 'n4',
    defects: { 'a restarted node never learns': { defect: ignores(['onDecided'], { nodes: [3], fromMs: CRASH_MS }) } },
  },
  {
    protocol: 'paxos',
    property: 'some-decided',
    isOptional: true,
    crash: 'n4',
    defects: {
      'no vote counts': { defect: both(ignores(['onAccepted']), ignores(['onProposeTimeout'], { fromMs: 1000 })) },
    },
  },

  {
    ...spreads('raft', 'converged', RAFT_FOLLOWS, [0], { nodes: 3, isOptional: true }),
    defects: {
      'a node ignores updates': { defect: ignores(RAFT_FOLLOWS, { nodes: [0] }) },
      'a node stops after it has caught up': {
        defect: ignores(RAFT_FOLLOWS, { nodes: [0], fromMs: SOON_AFTER_SETTLE_MS }),
      },
    },
  },
  spreads('multi-primary', 'converged', GOSSIP, [1], { isOptional: true, clients: { until: 'settle' } }),
  spreads('multi-primary', 'caught-up', GOSSIP, [1]),
  {
    ...serves('multi-primary'),
    property: 'reads-converge',
    isOptional: true,
    rate: 10,
    // A client that repeats a write until the horizon would never read.
    clients: { workload: 'register', keys: 1, finalReads: true, retry: { attempts: 3 } },
  },
  spreads('hash-ring', 'fully-replicated', ['onStore', 'onCopy', 'onFetched'], [1, 3, 5]),
  spreads('checkpointing', 'payments-arrive', ['onPayment'], [1]),
  spreads('quorum-replication', 'handed-over', ['onHandOff'], [0], {
    nodes: 5,
    rate: 50,
    options: { sloppy: true, writeBack: false, write: 3 },
  }),
  spreads('quorum-replication', 'repaired', ['onStore'], [1], {
    crash: 'n2',
    rate: 50,
    clients: { keys: 10, mix: { read: 2, write: 1 } },
    options: { writeBack: false },
  }),
];
