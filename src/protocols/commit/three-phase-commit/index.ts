import { progress } from '../../../core/checkers/liveness/progress.ts';
import type { Request } from '../../../core/models/client.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { commitMarks } from '../shared/marks.ts';
import type { ThreePhaseMessage } from '../shared/messages.ts';
import { type CommitOptions, commitOptions, commitTiming } from '../shared/options.ts';
import { threePhasePicture } from '../shared/picture.ts';
import { abortValidity } from '../shared/properties/abort-validity.ts';
import { agreement } from '../shared/properties/agreement.ts';
import { appliedIsCommitted } from '../shared/properties/applied-is-committed.ts';
import { commitValidity } from '../shared/properties/commit-validity.ts';
import { lockedUntilDecided } from '../shared/properties/locked-until-decided.ts';
import { preparedIsDurable } from '../shared/properties/prepared-is-durable.ts';
import { serializable } from '../shared/properties/serializable.ts';
import { stability } from '../shared/properties/stability.ts';
import { nonBlockingTermination } from '../shared/properties/termination.ts';
import { commitSites } from '../shared/sites.ts';
import { threePhaseBugs } from './bugs.ts';
import { ThreePhaseCoordinator } from './coordinator.ts';
import { noneUncertain } from './none-uncertain.ts';
import { ThreePhaseParticipant } from './participant.ts';
import { threePhaseExplainers } from './reasons.ts';

/** Warns if the scenario's network or disks break the timing and reliability assumptions of the protocol. */
function warningsFor(
  options: Readonly<Record<string, unknown>>,
  { latency, isLossy, sync }: Surroundings,
): readonly string[] {
  const { decisionTimeout } = options as Omit<CommitOptions, 'model'>;
  const warnings: string[] = [];
  if (isLossy) warnings.push('this network loses messages, but agreement is guaranteed only without message loss');
  // Both the request and the reply may have to wait for two disk syncs: the sync already in progress, and the sync of
  // their own log record.
  if (2 * latency.maxUs + 4 * sync.max >= decisionTimeout) {
    warnings.push(
      "'decisionTimeout' does not exceed the slowest round trip in this scenario, including two disk syncs at each end, so a slow " +
        'node may be presumed crashed and agreement is not guaranteed',
    );
  }
  return warnings;
}

export const threePhaseCommit = defineBuiltInProtocol<
  ThreePhaseMessage | Request,
  'Vote' | 'Lock' | 'Prepare' | 'Decision'
>({
  name: 'three-phase-commit',
  about:
    'Non-blocking atomic commit. An extra phase lets the surviving participants decide after the coordinator crashes. ' +
    'The protocol tolerates only crashes and is unsafe under network partitions.',
  source:
    'Skeen, "Nonblocking Commit Protocols", 1981; Bernstein, Hadzilacos & Goodman, "Concurrency Control and Recovery in Database ' +
    'Systems", 1987, section 7.5; Babaoğlu & Toueg, "Non-Blocking Atomic Commitment", 1993',
  node: { coordinator: ThreePhaseCoordinator, participant: ThreePhaseParticipant },
  ...commitSites,
  options: commitOptions,
  timing: commitTiming,
  warnings: warningsFor,
  receives: {
    Execute: true,
    Executed: true,
    Prepare: true,
    Vote: true,
    PreCommit: true,
    PreCommitAck: true,
    PreAbort: true,
    PreAbortAck: true,
    Decision: true,
    DecisionAck: true,
    DecisionRequest: true,
    State: true,
    Request: true,
  },
  marks: {
    ...commitMarks,
    'committed-without-all-acks':
      'a coordinator committed although a participant had not acknowledged its PreCommit in time',
    'decided-without-coordinator': 'a coordinator learned the outcome of its own transaction from the participants',
    'terminated-by-commit': 'the termination protocol chose commit because a participant had pre-committed',
    'terminated-by-abort':
      'the termination protocol chose abort because all participants that took part were uncertain',
    'total-failure-resolved':
      'all participants had restarted, and the termination protocol chose an outcome once every site had responded',
  },
  properties: [
    agreement,
    commitValidity,
    abortValidity,
    stability,
    preparedIsDurable,
    noneUncertain,
    appliedIsCommitted,
    lockedUntilDecided,
    serializable,
  ],
  liveness: [progress, nonBlockingTermination],
  transactions: {
    messages: ['Prepare', 'Vote', 'PreCommit', 'PreCommitAck', 'PreAbort', 'PreAbortAck', 'Decision'],
    acknowledgements: ['DecisionAck'],
  },
  survives: ['crash', 'restart', 'heal'],
  picture: { ...threePhasePicture, explainers: threePhaseExplainers },
  bugs: threePhaseBugs,
  workloads: ['bank', 'txn'],
});
