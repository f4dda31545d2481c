import type { Operation } from '../../../core/models/model.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Observation } from '../../../core/sim/listening/observation.ts';
import type { BoundedSearch } from './bounded-search.ts';

/** Lists what the nodes have observed in any run of a search. */
export function observationsOf({ system, monitor, search }: BoundedSearch): readonly Observation[] {
  if (search.states === 0) return [];
  return [monitor.start(), ...system.transitions].flatMap(({ observations }) => observations);
}

/** Lists the commands that have ended with one of these outcomes in some run, in the order of the plan. */
export function answeredCommands(
  { clients: { commands = [] } }: Scenario,
  search: BoundedSearch,
  outcomes: readonly ('ok' | 'fail')[],
): readonly Operation[] {
  const ends = observationsOf(search).filter(({ kind }) => outcomes.some((outcome) => outcome === kind));
  const names = new Set(
    ends.map((each) => 'sequence' in each && 'process' in each && `${each.process} ${each.sequence}`),
  );
  return commands.flatMap((own, process) => own.filter((_, at) => names.has(`${process} ${at + 1}`)));
}
