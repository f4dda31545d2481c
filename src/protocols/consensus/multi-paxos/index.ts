import { exactlyOnce } from '../../../core/checkers/exactly-once.ts';
import { linearizable } from '../../../core/checkers/linearizable.ts';
import { progress } from '../../../core/checkers/liveness/progress.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { fixedTimeoutWarnings } from '../../../core/protocol/fixed-timeout.ts';
import { serviceNeedsTime } from '../../../core/protocol/process-options.ts';
import type { Message } from '../../../core/sim/message.ts';
import { agreement } from '../shared/properties/agreement.ts';
import { learnOnlyChosen } from '../shared/properties/learn-only-chosen.ts';
import { oneValuePerBallot } from '../shared/properties/one-value-per-ballot.ts';
import { oneVote } from '../shared/properties/one-vote.ts';
import { promiseKept } from '../shared/properties/promise-kept.ts';
import { proposalIsSafe } from '../shared/properties/proposal-is-safe.ts';
import { validity } from '../shared/properties/validity.ts';
import { quorumOptions, quorumWarnings, usesMajorities } from '../shared/quorums.ts';
import { multiPaxosBugs } from './bugs.ts';
import { multiPaxosExamples } from './examples.ts';
import { type MultiPaxosMessage, receives } from './messages.ts';
import { MultiPaxos } from './multi-paxos.ts';
import { type MultiPaxosOptions, multiPaxosOptions, multiPaxosTiming } from './options.ts';
import { multiPaxosPicture } from './picture.ts';
import { holesFilled } from './properties/holes-filled.ts';
import { noHolesApplied } from './properties/no-holes-applied.ts';
import { voteRetention } from './properties/vote-retention.ts';
import { multiPaxosExplainers } from './reasons.ts';

/** Warns about option values that are valid, and useful for teaching, but probably unintended. */
function warningsFor(options: Readonly<Record<string, unknown>>, { nodes }: Surroundings): readonly string[] {
  const { leaderTimeout, heartbeat } = options as Pick<MultiPaxosOptions, 'leaderTimeout' | 'heartbeat'>;
  const fixed = fixedTimeoutWarnings('leaderTimeout', leaderTimeout, nodes);
  if (heartbeat < leaderTimeout.min || leaderTimeout.max === Number.POSITIVE_INFINITY) return fixed;
  return [
    ...fixed,
    "'heartbeat' is not shorter than 'leaderTimeout', so replicas will start new ballots between heartbeats",
  ];
}

export const multiPaxos = defineBuiltInProtocol<MultiPaxosMessage | Request, 'Leader' | 'Heartbeat'>({
  name: 'multi-paxos',
  about:
    'A replicated state machine with one Paxos instance per slot. A stable leader runs phase 1 once and phase 2 for each command.',
  source: 'Lamport, "Paxos Made Simple", 2001, section 3; Lamport, "The Part-Time Parliament", 1998',
  node: MultiPaxos,
  nodes: 5,
  heldRoles: ['follower', 'candidate', 'leader'],
  leaderRole: 'leader',
  ticksFromElection: true,
  options: multiPaxosOptions,
  timing: multiPaxosTiming,
  notFuzzed: Object.keys(quorumOptions),
  receives,
  timers: { Leader: true, Heartbeat: true },
  needsTime: serviceNeedsTime,
  idleMessages: ({ heartbeat }, nodes) => (2 * (nodes - 1) * 1_000_000) / (heartbeat as number),
  isHeartbeat: ({ type }: Message) => type === 'Heartbeat' || type === 'HeartbeatReply',
  marks: {
    'leader-stepped-down': 'a leader stepped down',
    'quorum-lost': 'a leader stepped down after losing contact with a majority',
    preempted: 'a candidate or leader was rejected because an acceptor had promised a higher ballot',
    'prepare-disregarded': 'a replica ignored a Prepare because the current leader was still active',
    'vote-refused': 'a replica refused to vote for a proposal',
    'value-adopted': 'a new leader proposed a value that was reported in phase 1',
    'hole-filled': 'a new leader proposed a no-op for a slot with no reported votes',
    'learned-past-hole': 'a replica learned the value of a slot before learning all earlier slots',
    'catching-up': 'a replica requested missing slots from the leader',
    'snapshot-installed': 'a replica installed a snapshot because the slots it was missing had been compacted',
    'retry-answered': 'a leader responded to a retry from its session table, without using a new slot',
    'duplicate-suppressed': 'a command that was chosen in two slots was applied only once',
  },
  disk: ['promised', 'accepted', 'round', 'log', 'snapshot'],
  replicatedLog: 'log',
  acceptedMap: 'accepted',
  nodeFields: ['node', 'candidate', 'leader'],
  properties: [
    validity,
    oneValuePerBallot,
    oneVote,
    promiseKept({ promisesOwn: true }),
    proposalIsSafe,
    agreement,
    learnOnlyChosen,
    noHolesApplied,
    voteRetention,
    holesFilled,
    linearizable,
    exactlyOnce,
  ],
  liveness: [progress],
  warnings: (options, surroundings) => [
    ...warningsFor(options, surroundings),
    ...quorumWarnings(options, surroundings),
  ],
  survives: crashRecovery,
  progressDespite: (options) => (usesMajorities(options) ? ['minority-down', 'link-cut', 'one-way-cut'] : []),
  ballots: { role: 'candidate', messages: ['Prepare', 'Promise', 'Accept', 'Accepted', 'Rejected'] },
  picture: { ...multiPaxosPicture, explainers: multiPaxosExplainers },
  examples: multiPaxosExamples,
  bugs: multiPaxosBugs,
  workloads: ['register', 'kv', 'counter', 'log', 'lock', 'bank', 'txn'],
});
