import { type FactKind, severityOf } from '../../verdicts/table.js';
import type { Tolerance } from '../liveness/lasting-faults.js';

/** What the experiments know about something that never works again. */
export interface StopEvidence {
  readonly isDeclared: boolean;
  readonly tolerance: Tolerance;
  /** False for `within: forever`, which asks only whether the faults have left any damage. */
  readonly hasDeadline: boolean;
  readonly worksWithoutFaults: boolean;
  readonly isRejected?: boolean;
  readonly hasNeverWorked?: boolean;
  /** Other servers hide the stop from the clients, or the clients have not tried often enough to confirm it. */
  readonly isUnconfirmed?: boolean;
  /** The scenario lists the property, and a whole service has stopped, such as all updates. */
  readonly isDemanded?: boolean;
  /** The property, if nobody has declared it. */
  readonly implied?: string | null;
}

/** Chooses the row of the verdict table for something that never works again. The first case that applies decides. */
export function kindOfStop(stop: StopEvidence): FactKind {
  if (stop.isDeclared || stop.tolerance === 'exceeded') return 'may-stop';
  if (!stop.hasDeadline && !stop.worksWithoutFaults) return 'same-in-control';
  if (stop.isUnconfirmed || stop.implied) return 'undeclared-stop';
  if (stop.isRejected || (stop.hasNeverWorked && !stop.worksWithoutFaults)) return 'always-rejected';
  // A lasting fault does not explain what also stops without it.
  if (stop.tolerance === 'tolerated' || !stop.worksWithoutFaults || stop.isDemanded) return 'stopped-working';
  return 'undeclared-stop';
}

/** Whether a stop is only a note, so that waiting longer could not change the verdict. */
export function isExcused(stop: StopEvidence): boolean {
  return severityOf(kindOfStop(stop)) === 'note';
}
