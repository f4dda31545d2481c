// A client that keeps retrying a lost key misses the deadline of `progress`, although everything else may work.
import { progress } from '../../checkers/liveness/progress.js';
import { isExpected } from '../checks/findings.js';
import type { RecordedViolation } from '../checks/violations.js';
import type { Continuation } from './continuation.js';
import { extentOf, type OperationGroup } from './operation-groups.js';
import type { Question } from './question.js';

/** Withdraws a missed deadline that a lasting fault may explain, so that the experiments can find out what has stopped. */
export function setAsideMissedDeadline(run: Continuation): RecordedViolation | null {
  const { judge } = run.observers;
  const [missed, ...others] = judge.violations.filter((each) => !isExpected(each, run.scenario.expect));
  if (missed?.property !== progress.name || others.length > 0 || run.tolerance !== 'unknown') return null;
  judge.withdraw([progress.name]);
  return missed;
}

/** Restores the violation, unless splitbrain chose the deadline and the report already says which keys are lost. */
export function judgeMissedDeadline(
  run: Continuation,
  missed: RecordedViolation,
  { isListed }: Question,
  stopped: readonly OperationGroup[],
): void {
  const { judge } = run.observers;
  const hasLostOnlyKeys = stopped.length > 0 && stopped.every((group) => extentOf(group) === 'key');
  if (hasLostOnlyKeys && !isListed) return;
  judge.withdraw([progress.name]);
  const remedy = run.excuses.suggest(stopped.map(({ excuse }) => excuse));
  judge.violations.push(remedy === null ? missed : { ...missed, message: `${missed.message} ${remedy}` });
}
