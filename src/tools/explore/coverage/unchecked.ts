import { isUpdate } from '../../../core/models/model.ts';
import { needsHistory } from '../../../core/runner/checks/check-traits.ts';
import { hasCommands } from '../../../core/workloads/workload.ts';
import { gapsWithoutFinalReads } from '../final-reads.ts';
import { ignoredFaults, outOfScope, unwalkedProperties } from '../out-of-scope.ts';
import type { Progress } from '../passes/progress.ts';
import type { Setup } from '../passes/setup.ts';
import { Observers } from '../properties/property-listeners.ts';
import type { BoundedSearch } from '../search/bounded-search.ts';
import { answeredCommands, observationsOf } from '../search/observations.ts';
import { READS_HISTORY } from '../state/client-histories.ts';
import type { EvidenceGaps } from './evidence.ts';

const NEEDS_LATE_TIMER =
  'only runs with a late timer or skewed clocks violated it, as they do with a correct lease. To count those runs, set explore.pauses to 1';

/** Lists the expectations and faults of the scenario that the search did not check, each with a reason. */
export function gapsInScenario(setup: Setup, progress: Progress, evidence: EvidenceGaps): readonly string[] {
  const { original, scenario, plan, question } = setup;
  if (question.goal !== null) return ignoredFaults(original, plan, question.goal);
  return [
    ...evidence.unchecked,
    ...emptyHistory(setup, progress.main),
    ...(hasCommands(plan) ? gapsWithoutFinalReads(scenario) : []),
    ...undecidedProperties(progress),
    ...timeDependentProperties(setup),
    ...[...setup.violatedWhenLate].map((property) => `${property}: ${NEEDS_LATE_TIMER}`),
    ...unreachedMarks(setup, progress.main),
    ...outOfScope(original, plan),
    ...(question.walks === undefined ? [] : unwalkedProperties(original)),
  ];
}

/** A history without a successful operation satisfies every consistency model. */
function emptyHistory({ original, scenario, plan, question }: Setup, main: BoundedSearch): readonly string[] {
  const { level, search } = main;
  // A limit on the number of steps is meant to cut runs short, and the report's headline states that limit.
  const areRunsWhole = level.runs === null && (search.isComplete || (question.by !== 'steps' && search.covered >= 0));
  if (!areRunsWhole || !hasCommands(plan) || !needsHistory(original)) return [];
  if (!observationsOf(main).some(({ kind }) => kind === 'ok'))
    return ['the client history: no client operation succeeded in any run'];
  const { model } = scenario.clients.workload!;
  const updates = plan.commands.flat().filter((command) => isUpdate(model, command));
  if (!model.mayAbort || updates.length === 0) return [];
  const hasUpdated = answeredCommands(scenario, main, ['ok']).some((command) => updates.includes(command));
  return hasUpdated ? [] : ['the client history: no update succeeded in any run'];
}

function undecidedProperties({ main: { monitor }, undecided, isCrossChecked }: Progress): readonly string[] {
  // A repeated search replaces the reasons of the main search, except those that a property gave while it listened.
  const live = monitor instanceof Observers ? monitor.undecidedLive : [];
  return [...new Map([...monitor.undecided, ...undecided, ...live])]
    .filter(([, why]) => !(why === READS_HISTORY && isCrossChecked))
    .map(([property, why]) => `${property}: ${why}`);
}

function timeDependentProperties({ timeUses }: Setup): readonly string[] {
  return [...timeUses].map(
    ([property, method]) => `${property}: it depends on world.${method}(), which is not explored`,
  );
}

function unreachedMarks({ original }: Setup, main: BoundedSearch): readonly string[] {
  const unreached = original.expect.sometimes
    .map(({ mark }) => mark)
    .filter((mark) => !observationsOf(main).some((each) => each.kind === 'mark' && each.name === mark));
  return unreached.length === 0 ? [] : [`expect.sometimes (${unreached.join(', ')}): not reached`];
}
