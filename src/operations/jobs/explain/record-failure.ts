import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { TraceWindow } from '../../../core/runner/recording/trace-window.ts';
import { runSeedInterruptibly, type SeedRun } from '../../../core/runner/run.ts';
import type { FirstFailure } from '../../../core/runner/sweep/evidence.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { checkingOnly } from '../checking-only.ts';

/** Runs a failing seed again, and records the events that lead up to its violation. */
export function* recordFailure(
  scenario: Scenario,
  { seed, violation }: FirstFailure,
  strict: boolean,
): Interruptible<SeedRun> {
  const recordFrom = (fromUs: Required<TraceWindow>['fromUs']) =>
    runSeedInterruptibly(checkingOnly(scenario, violation), seed, {
      strict,
      // A metric matters only if it has thrown the exception.
      withoutMetrics: violation.property !== 'exception',
      record: { fromUs, untilUs: violation.atUs },
      // The first run has shown that the stall lasts, and the explanation needs only its beginning.
      horizonAtUs: violation.kind === 'liveness' ? violation.atUs : undefined,
    });
  // A real program costs far more than its recording, so it must not risk a second rerun.
  const run = yield* recordFrom(capabilitiesOf(scenario.protocol).runsExecutables ? 0 : 'estimated');
  const missingFromUs = run.record?.missingFromUs;
  return missingFromUs === undefined ? run : yield* recordFrom(missingFromUs);
}
