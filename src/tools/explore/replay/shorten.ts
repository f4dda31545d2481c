import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { scheduledScenario } from '../explored-scenario.ts';
import { SchedulePlayer } from './play.ts';
import type { ScheduledStep } from './schedule.ts';

/** The maximum number of steps that are played to shorten one schedule. */
const MOST_STEPS = 400_000;

/**
 * Removes ever smaller ranges of steps while the schedule still fails, as in delta debugging (Zeller & Hildebrandt
 * 2002). The ranges are tried from last to first, because later steps depend on earlier ones.
 */
export function* shortened(written: Scenario, schedule: Schedule): Interruptible<Schedule> {
  const scenario = scheduledScenario(written, schedule);
  let { steps } = schedule;
  let played = 0;
  const attempt = (fewer: readonly ScheduledStep[]) => {
    played += fewer.length;
    steps = failingPart(scenario, { ...schedule, steps: fewer }) ?? steps;
  };
  for (let before = Number.POSITIVE_INFINITY; steps.length < before;) {
    before = steps.length;
    for (let size = steps.length >> 1; size > 0; size >>= 1) {
      for (let at = steps.length - size; at >= 0 && played < MOST_STEPS; at = Math.min(at, steps.length) - size) {
        attempt(steps.toSpliced(at, size));
        yield 'events';
      }
    }
  }
  return { ...schedule, steps };
}

/**
 * Plays a schedule and skips any step that is no longer possible. Returns the steps that were played up to the
 * violation, or null if no violation occurred.
 */
function failingPart(scenario: Scenario, schedule: Schedule): readonly ScheduledStep[] | null {
  const player = new SchedulePlayer(scenario, schedule, { steps: schedule.steps.length, record: false });
  const taken: ScheduledStep[] = [];
  player.start();
  for (const step of schedule.steps) {
    if (player.hasFailed) break;
    if (!player.canTake(step)) continue;
    player.take(step);
    taken.push(step);
  }
  player.finish();
  return player.hasFailed ? taken : null;
}
