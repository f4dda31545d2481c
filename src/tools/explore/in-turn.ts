// The first level of a search, in which one client sends every operation of the workload in turn.

import type { Operation } from '../../core/models/model.ts';
import type { Interruptible } from '../../core/runner/turns.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { commandsInTurn } from '../../core/workloads/explored-commands.ts';
import { Exploration } from './exploration.ts';
import type { Coverage, Standing } from './result.ts';
import type { Question } from './search/search-goal.ts';
import { Unexplorable } from './unexplorable.ts';

/** A search that has ended the exploration, or else the coverage that the main search adds to its own. */
export type InTurn = { readonly decisive: Exploration } | Pick<Coverage, 'inTurn'>;

/**
 * @param violatedWhenLate receives the properties that only runs with a late timer have violated
 * @param onStanding is told before each turn how far this search has come
 */
export function* searchInTurn(
  scenario: Scenario,
  { goal, by, most }: Question,
  violatedWhenLate: Set<string>,
  onStanding: (standing: Standing) => void,
): Interruptible<InTurn> {
  const commands = goal === null ? commandsOf(scenario) : [];
  if (commands.length === 0) return {};
  // These runs are long, so a bound on steps would end them before their reads.
  const question: Question = { by: 'deviations', most: by === 'steps' ? 0 : most, goal };
  const exploration = new Exploration(scenario, question, undefined, commands);
  const addLateViolations = () => {
    for (const property of exploration.violatedWhenLate) violatedWhenLate.add(property);
  };
  try {
    for (const turn of exploration.run()) {
      addLateViolations();
      onStanding(exploration.standing);
      yield turn;
    }
  } catch (error) {
    // The main search may still find a bug before it meets the same problem.
    if (error instanceof Unexplorable) return {};
    throw error;
  }
  const { found, unconfirmed, coverage } = exploration.result();
  addLateViolations();
  if (found !== null || unconfirmed !== null) return { decisive: exploration };
  // The budgets for timers may keep a protocol from answering the later commands.
  const answered = exploration.answered;
  return { inTurn: { commands: answered, covered: coverage.covered, isComplete: coverage.isComplete } };
}

/** There are none if the user has chosen the requests. */
function commandsOf({ explore, clients: { workload, mix }, steps }: Scenario): readonly Operation[] {
  const isChosen = explore === undefined || explore.written?.includes('commands') || steps !== undefined;
  return isChosen || workload === null ? [] : commandsInTurn(workload, mix);
}
