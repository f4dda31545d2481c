import type { Interruptible } from '../runner/turns.js';
import type { Scenario } from '../scenario/scenario.js';
import { randomStream } from '../sim/random/random.js';
import { exploredScenario } from './explored-scenario.js';
import type { Schedule } from './replay/schedule.js';
import { RandomWalk } from './search/random-walk.js';

/** Setting up a run costs about as much as this many steps. */
const SETUP_STEPS = 20;
/** After this many violations that do not repeat, the runs depend on something other than their schedules. */
const MOST_UNCONFIRMED = 20;

/**
 * Takes random walks within a scenario's `explore` budgets, and returns a short schedule that fails. Null proves nothing.
 *
 * @param options.steps the total length of the walks
 * @param fails plays a schedule
 */
export function* sampleSchedules(
  written: Scenario,
  { seed, steps }: { readonly seed: string; readonly steps: number },
  fails: (schedule: Schedule) => boolean,
): Interruptible<Schedule | null> {
  const plan = written.explore!;
  const scenario = exploredScenario(written, plan);
  for (let walks = 0, taken = 0, unconfirmed = 0; taken < steps && unconfirmed < MOST_UNCONFIRMED; walks += 1) {
    if (walks % 100 === 0) yield 'events';
    const walkOf = (isRecorded: boolean) =>
      new RandomWalk(scenario, plan, randomStream(seed, `walk ${walks}`), isRecorded);
    const walk = walkOf(false);
    if (walk.run()) {
      const recorded = walkOf(true);
      recorded.run();
      const schedule = [recorded.schedule(true), recorded.schedule(false)].find(fails);
      if (schedule !== undefined) return shortened(schedule, fails);
      unconfirmed += 1;
    }
    taken += SETUP_STEPS + walk.length;
  }
  return null;
}

/**
 * Removes steps while the schedule still fails. The last step goes first, because later steps depend on earlier ones.
 * Some steps, such as a write and its sync, can only be removed together.
 */
function shortened(schedule: Schedule, fails: (schedule: Schedule) => boolean): Schedule {
  let { steps } = schedule;
  for (let before = Number.POSITIVE_INFINITY; steps.length < before; ) {
    before = steps.length;
    for (let at = steps.length - 1; at >= 0; at -= 1) {
      for (const count of [1, 2, 3]) {
        const fewer = steps.toSpliced(at, count);
        if (!fails({ ...schedule, steps: fewer })) continue;
        steps = fewer;
        break;
      }
    }
  }
  return { ...schedule, steps };
}
