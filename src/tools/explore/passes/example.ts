import { STEPS } from '../../../core/runner/steps/example-error.ts';
import { failedSteps } from '../errors.ts';
import { cutsOf, viewsOf } from '../goals/state-goal.ts';
import { SchedulePlayer } from '../replay/play.ts';
import { AN_OUTCOME } from '../search/search-goal.ts';
import type { Progress } from './progress.ts';
import type { Setup } from './setup.ts';

/**
 * Plays the `given` and `steps` of a worked example, which may violate a property before the search begins.
 * @throws Unexplorable if a step is impossible
 */
export function playExample({ scenario, question, earlier }: Setup, progress: Progress): Progress {
  if (scenario.steps === undefined) return progress;
  const player = new SchedulePlayer(scenario, { clocks: 'stepped' }, { steps: 0, record: false });
  if (question.goal === AN_OUTCOME) player.onEvent = () => earlier.record(scenario, player);
  player.start();
  const [violation] = player.violations;
  if (violation !== undefined) return { ...progress, cuts: cutsOf(player), engineFinding: { ...violation, path: [] } };
  const stuck = player.run.observers.checker.facts.find(({ property }) => property === STEPS);
  if (stuck !== undefined) throw failedSteps(stuck.message);
  return { ...progress, start: viewsOf(scenario, player), cuts: cutsOf(player) };
}
