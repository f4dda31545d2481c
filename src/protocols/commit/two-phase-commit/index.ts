import { progress } from '../../../core/checkers/liveness/progress.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import { crashRecovery } from '../../../core/protocol/crash-recovery.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { commitMarks } from '../shared/marks.ts';
import type { TwoPhaseMessage } from '../shared/messages.ts';
import { commitTiming } from '../shared/options.ts';
import { commitPicture } from '../shared/picture.ts';
import { abortValidity } from '../shared/properties/abort-validity.ts';
import { agreement } from '../shared/properties/agreement.ts';
import { appliedIsCommitted } from '../shared/properties/applied-is-committed.ts';
import { commitValidity } from '../shared/properties/commit-validity.ts';
import { lockedUntilDecided } from '../shared/properties/locked-until-decided.ts';
import { preparedIsDurable } from '../shared/properties/prepared-is-durable.ts';
import { serializable } from '../shared/properties/serializable.ts';
import { stability } from '../shared/properties/stability.ts';
import { blockingTermination } from '../shared/properties/termination.ts';
import { commitExplainers } from '../shared/reasons.ts';
import { commitSites } from '../shared/sites.ts';
import { twoPhaseBugs } from './bugs.ts';
import { TwoPhaseCoordinator } from './coordinator.ts';
import { type TwoPhaseOptions, twoPhaseOptions } from './options.ts';
import { TwoPhaseParticipant } from './participant.ts';

/** Warns about option values that are valid but probably unintended. */
function ineffectiveOptions({ initiator, onePhase }: Readonly<Record<string, unknown>>): readonly string[] {
  if (!onePhase || initiator !== 'participant') return [];
  return [
    "'onePhase' has no effect with 'initiator: participant', because the initiating participant votes without receiving Prepare",
  ];
}

function warningsFor(options: Readonly<Record<string, unknown>>, { latency }: Surroundings): readonly string[] {
  const { decisionTimeout } = options as Omit<TwoPhaseOptions, 'model'>;
  const warnings: string[] = [];
  if (decisionTimeout < 2 * latency.minUs) {
    warnings.push(
      "'decisionTimeout' is shorter than the fastest round trip on this network, so messages will be resent before a reply can arrive",
    );
  }
  return warnings;
}

export const twoPhaseCommit = defineBuiltInProtocol<
  TwoPhaseMessage | Request,
  'Vote' | 'Lock' | 'Prepare' | 'Decision'
>({
  name: 'two-phase-commit',
  about:
    'Atomic commit of distributed transactions: the participants vote and the coordinator decides. The protocol stays safe under crashes and ' +
    'partitions, but a participant that voted yes blocks until it learns the decision.',
  source:
    'Gray, "Notes on Data Base Operating Systems", 1978; Mohan, Lindsay & Obermarck, "Transaction Management in the R* Distributed ' +
    'Database Management System", 1986; Bernstein, Hadzilacos & Goodman, "Concurrency Control and Recovery in Database Systems", 1987, ' +
    'chapter 7; Gray & Lamport, "Consensus on Transaction Commit", 2006',
  node: { coordinator: TwoPhaseCoordinator, participant: TwoPhaseParticipant },
  ...commitSites,
  options: twoPhaseOptions,
  timing: commitTiming,
  warnings: warningsFor,
  ineffectiveOptions,
  receives: {
    Execute: true,
    Executed: true,
    Prepare: true,
    Vote: true,
    Decision: true,
    DecisionAck: true,
    DecisionRequest: true,
    Request: true,
  },
  // A coordinator that abandons a decision leaves its participants in doubt by design.
  notFuzzed: ['decisionRetries', 'decision-abandoned'],
  marks: {
    ...commitMarks,
    'both-in-doubt': 'an in-doubt participant received a request for the outcome from another in-doubt participant',
    'resolved-by-peer': 'an in-doubt participant learned the outcome from another participant',
    'read-only-vote': 'a read-only participant left the protocol after voting',
    'one-phase': 'a coordinator delegated the decision to the only participant',
    'decision-abandoned':
      'a coordinator used up `decisionRetries` before every participant had acknowledged its decision',
  },
  properties: [
    agreement,
    commitValidity,
    abortValidity,
    stability,
    preparedIsDurable,
    appliedIsCommitted,
    lockedUntilDecided,
    serializable,
  ],
  liveness: [progress, blockingTermination],
  leastCluster: {
    about:
      'Two-phase commit needs its coordinator. If a participant is lost, the transactions that involve it abort, and the others go on.',
    lack: 'no coordinator reaches a participant',
    from: 'coordinator',
    to: 'participant',
    enough: () => 1,
  },
  transactions: {
    messages: ['Prepare', 'Vote', 'Decision'],
    acknowledgements: ['DecisionAck'],
  },
  survives: crashRecovery,
  picture: { ...commitPicture, explainers: commitExplainers },
  bugs: twoPhaseBugs,
  workloads: ['bank', 'txn'],
});
