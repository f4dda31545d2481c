// The first level of a search, in which one client sends every operation of the workload in turn.

import type { Operation } from '../../models/client.js';
import type { Scenario } from '../../scenario/scenario.js';
import { commandsInTurn } from '../../workloads/explored-commands.js';
import { Exploration } from './exploration.js';
import type { Coverage } from './result.js';
import type { Question } from './search/search-goal.js';

/** Returns the search of that level, or null if the user has chosen the commands or searches for a goal. */
export function explorationInTurn(scenario: Scenario, { goal, by, most }: Question): Exploration | null {
  const { explore, clients, steps } = scenario;
  const isChosen = explore === undefined || explore.written?.includes('commands') || steps !== undefined;
  if (isChosen || goal !== null || clients.workload === null) return null;
  const commands: readonly Operation[] = commandsInTurn(clients.workload, clients.mix);
  // These runs are long, so a bound on steps would end them before their reads.
  const question: Question = { by: 'deviations', most: by === 'steps' ? 0 : most, goal };
  return commands.length === 0 ? null : new Exploration(scenario, question, undefined, commands);
}

/** The budgets for timers may keep a protocol from answering the later commands. */
export function coverageInTurn(exploration: Exploration): NonNullable<Coverage['inTurn']> {
  const { covered, isComplete } = exploration.coverage;
  return { commands: exploration.answered('ok', 'fail'), covered, isComplete };
}
