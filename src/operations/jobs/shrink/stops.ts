// A stop that is only a warning or a note violates no property. Shrinking treats it as a violation of liveness.

import { factsOf, isStop, type SeedFact } from '../../../core/runner/facts/seed-facts.ts';
import type { RunResult, RunViolation } from '../../../core/runner/scenario-result.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { severityOf } from '../../../core/verdicts/table.ts';
import type { StopName } from '../../../report/results/shrinking.ts';

/** Returns the stops of a run, or none if the run fails, because the failure may be their cause. */
export function stopsOf(result: RunResult): readonly SeedFact[] {
  if (result.facts === undefined || result.verdict === 'fail') return [];
  return factsOf(result).filter(isStop);
}

/** The stop that is worth shrinking in a run without a violation, if the caller names none. */
export function warnedStopOf(result: RunResult): StopName | undefined {
  const stop = stopsOf(result).find(({ kind }) => severityOf(kind) === 'warning');
  return stop && { kind: stop.kind, property: stop.property };
}

/** Returns the stops of a run that have this name, in the form of violations. */
export function stopsAsViolations(result: RunResult, { nodes }: Scenario, stop: StopName): readonly RunViolation[] {
  const matching = stopsOf(result).filter(({ kind, property }) => kind === stop.kind && property === stop.property);
  return matching.map(({ property, message, extent }) => ({
    property,
    kind: 'liveness',
    expected: false,
    atUs: result.virtualTimeUs,
    nodes: [],
    message,
    extent,
    status: Object.fromEntries(nodes.map(({ name }) => [name, {}])),
  }));
}
