import { progress } from '../../../core/checkers/liveness/progress.js';
import type { Request } from '../../../core/models/client.js';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.js';
import { crashRecovery } from '../../../core/protocol/crash-recovery.js';
import type { Surroundings } from '../../../core/protocol/definition.js';
import { commitMarks } from '../shared/marks.js';
import type { TwoPhaseMessage } from '../shared/messages.js';
import { commitTiming } from '../shared/options.js';
import { commitPicture } from '../shared/picture.js';
import { abortValidity } from '../shared/properties/abort-validity.js';
import { agreement } from '../shared/properties/agreement.js';
import { appliedIsCommitted } from '../shared/properties/applied-is-committed.js';
import { commitValidity } from '../shared/properties/commit-validity.js';
import { lockedUntilDecided } from '../shared/properties/locked-until-decided.js';
import { preparedIsDurable } from '../shared/properties/prepared-is-durable.js';
import { serializable } from '../shared/properties/serializable.js';
import { stability } from '../shared/properties/stability.js';
import { blockingTermination } from '../shared/properties/termination.js';
import { commitExplainers } from '../shared/reasons.js';
import { commitSites } from '../shared/sites.js';
import { twoPhaseBugs } from './bugs.js';
import { TwoPhaseCoordinator } from './coordinator.js';
import { type TwoPhaseOptions, twoPhaseOptions } from './options.js';
import { TwoPhaseParticipant } from './participant.js';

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
