import type { Interruptible } from '../../../core/runner/turns.ts';
import type { BoundedSearch, Method } from '../search/bounded-search.ts';
import type { BudgetLevel } from '../search/budget-levels.ts';
import { answeredCommands } from '../search/observations.ts';
import { hasSettledAll, needsRelaxing } from './open-outcomes.ts';
import { bestPart, findingOf, type Progress } from './progress.ts';
import { SAMPLES, withReplays } from './sampled-replays.ts';
import type { Setup } from './setup.ts';

/** The maximum number of states for a preliminary level. */
const PRELIMINARY_STATES: Readonly<Record<Method, number>> = { snapshots: 150_000, 're-execution': 2000 };
/** The number of states for each command in turn, until all are answered, and then for the full budgets. */
const IN_TURN_STATES: Readonly<Record<Method, number>> = { snapshots: 4000, 're-execution': 500 };

/** Runs the main search at each level of budgets, smallest first, until one has a finding. */
export function* searchLevels(
  setup: Setup,
  before: Progress,
  keep: (interim: Progress) => void,
): Interruptible<Progress> {
  const { main } = before;
  let progress = before;
  for (const level of setup.levels) {
    if (level.isRelaxed && !needsRelaxing(setup, main)) break;
    if (level !== main.level) main.begin(level);
    progress = yield* searchLevel(setup, progress, keep);
    if (findingOf(progress) !== null) break;
    progress = { ...progress, part: bestPart(progress) };
    if (level.isTimely && main.search.isComplete)
      progress = { ...progress, timelyOutcomes: [...main.search.outcomes.keys()] };
    keep(progress);
  }
  return progress;
}

/** Searches the current level, and replays sampled paths whenever the number of states has doubled. */
function* searchLevel(setup: Setup, before: Progress, keep: (interim: Progress) => void): Interruptible<Progress> {
  const { main } = before;
  let progress = before;
  let validatedAt = 0;
  for (const turn of main.runUpTo(mostStatesOf(setup, main))) {
    if (hasSettledAll(setup, main) || hasServedInTurn(setup, main)) break;
    progress = { ...progress, isValidated: false };
    if (main.search.states > 2 * validatedAt) {
      validatedAt = main.search.states;
      progress = withReplays(setup, progress, SAMPLES.during);
    }
    if (findingOf(progress) !== null) return progress;
    keep(progress);
    yield turn;
  }
  return { ...withReplays(setup, progress, SAMPLES.atEnd), isValidated: true };
}

function isPreliminary({ runs, isByDeviations }: BudgetLevel): boolean {
  return runs !== null || isByDeviations === true;
}

function mostStatesOf({ inTurn }: Setup, { level, method }: BoundedSearch): number {
  if (isPreliminary(level)) return PRELIMINARY_STATES[method];
  return inTurn === undefined ? Number.POSITIVE_INFINITY : IN_TURN_STATES[method];
}

/** Whether the preliminary level for commands in turn has seen the last response, or is unlikely to. */
function hasServedInTurn({ inTurn, scenario }: Setup, main: BoundedSearch): boolean {
  if (inTurn === undefined || !isPreliminary(main.level)) return false;
  const answered = answeredCommands(scenario, main, ['ok', 'fail']).length;
  return answered === inTurn.length || main.search.states > (answered + 1) * IN_TURN_STATES[main.method];
}
