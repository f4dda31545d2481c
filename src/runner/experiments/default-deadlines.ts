// With timeouts of seconds, a default deadline lies after the default end of the run. Longer phases would change the run
// of every seed, so only the seeds that need the rest of the deadline are continued for it.

import { progress } from '../../checkers/liveness/progress.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import { instant } from '../../text/quantities.js';
import { isExpected } from '../checks/findings.js';
import type { RecordedViolation } from '../checks/violations.js';
import type { ObservedRun } from '../result-of-run.js';
import type { Interruptible } from '../turns.js';
import { outcomeAfter } from './conditions.js';
import type { Continuation } from './continuation.js';
import { pursue } from './goal.js';
import { retry } from './retries.js';

interface Miss {
  readonly violation: RecordedViolation;
  /** The position of the expectation in `expect.eventually`. */
  readonly index: number;
  readonly graceUs: Microseconds;
}

/** Returns the violations of a run if all of them may be due to its early end. Otherwise, the list is empty. */
export function missedEarly({ scenario, observers }: Pick<ObservedRun, 'scenario' | 'observers'>): readonly Miss[] {
  const { expect } = scenario;
  const misses = observers.judge.violations
    .filter((violation) => !isExpected(violation, expect))
    .map((violation) => {
      const index = expect.eventually.findIndex(({ property }) => property === violation.property);
      const isOnlyEntry = index === expect.eventually.findLastIndex(({ property }) => property === violation.property);
      return { violation, index, graceUs: isOnlyEntry ? (expect.eventually[index]?.graceUs ?? 0) : 0 };
    });
  return misses.every(({ graceUs }) => graceUs > 0) ? misses : [];
}

/** Withdraws the violations if every property comes to hold by its deadline. */
export function* awaitDefaultDeadlines(run: Continuation): Interruptible<void> {
  // More time cannot make up for faults that the protocol does not tolerate.
  if (run.tolerance === 'exceeded') return;
  const misses = missedEarly(run);
  for (const miss of misses) if (!(yield* holdsInTime(run, miss))) return;
  const { judge } = run.observers;
  const properties = [...new Set(misses.map(({ violation }) => violation.property))];
  judge.withdraw(properties);
  const message =
    `the run ended before the system had recovered. It was continued, and had recovered by ` +
    `${instant(run.simulation.now())}. To measure that recovery, increase 'run.settle'`;
  judge.report({ kind: 'needed-more-time', property: properties[0]!, message });
}

function* holdsInTime(run: Continuation, { violation, index, graceUs }: Miss): Interruptible<boolean> {
  const leftUs = Math.max(0, run.endUs + graceUs - run.simulation.now());
  if (violation.property !== progress.name) return (yield* outcomeAfter(run, index, leftUs)).kind === 'met';
  const { history, liveness } = run.observers;
  const isWaiting = (client: NodeId): boolean =>
    !history.endedSince(run.endUs + 1).some((each) => each.client === client && run.outageRule.isAnswer(each));
  const retryWaiting = (): void => {
    for (const client of run.canRetry ? violation.nodes.filter(isWaiting) : []) {
      const { f, key } = history.findLast((each) => each.client === client)!;
      retry(run, client, { f, key, server: undefined });
    }
  };
  const hasResumed = yield* pursue(
    run,
    { isReached: () => !violation.nodes.some(isWaiting), retry: retryWaiting },
    leftUs,
  );
  if (hasResumed) liveness.outcomes[index]!.push(run.simulation.now() - run.scenario.run.forUs);
  return hasResumed;
}
