// Decides what the hunt of a configuration takes from the expectations of the scenarios that share it.
import { findLiveness } from '../../../core/checkers/liveness/registry.ts';
import type { Fact } from '../../../core/runner/facts/facts.ts';
import { hasPermanentFault } from '../../../core/runner/liveness/permanent-faults.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { EventuallyExpectation, Scenario } from '../../../core/scenario/scenario.ts';
import { hasDeadline, hasDefaultLimit } from '../../../core/scenario/sections/eventually.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { labelOf } from '../../../report/label.ts';
import { inUs } from '../generate/random-options.ts';

/** A scenario with a permanent fault declares `mayStop` for that fault, which the hunt removes. */
export function dropsMayStop(scenario: Scenario): boolean {
  return scenario.expect.mayStop !== undefined && hasPermanentFault(scenario);
}

/** Returns every liveness property that one of the scenarios lists, and every mark that one forbids everywhere. */
export function sharedExpectations(sources: readonly Subject[]): Document {
  const eventually = sources.flatMap(({ scenario }) =>
    scenario.expect.eventually.filter(({ position }) => position !== null).map((each) => entryFor(each, scenario)),
  );
  const never = forbiddenEverywhere(sources);
  return { ...(eventually.length > 0 && { eventually }), ...(never.length > 0 && { never }) };
}

function entryFor(expectation: EventuallyExpectation, { protocol }: Scenario): Document {
  const { property, withinUs, after } = expectation;
  const entry = { [property]: findLiveness(property, protocol)!.value ?? true };
  if (!hasDeadline(expectation)) return { ...entry, within: 'forever' };
  return {
    ...entry,
    ...(!hasDefaultLimit(expectation) && { within: inUs(withinUs) }),
    after: after.kind === 'fault' ? after.verb : after.kind,
  };
}

function forbiddenEverywhere(sources: readonly Subject[]): readonly string[] {
  const entries = sources.flatMap(({ scenario }) => scenario.expect.never);
  return [...new Set(entries.filter(({ scope }) => scope === 'every-scenario').map(({ mark }) => mark))];
}

/** Says which expectations the hunt has not enforced. */
export function droppedExpectations(sources: readonly Subject[], reached: ReadonlySet<string>): readonly Fact[] {
  const scenarios = sources.map(({ scenario }) => scenario);
  const enforced = forbiddenEverywhere(sources);
  const ambiguous = scenarios.flatMap((scenario) =>
    scenario.expect.never
      .filter(({ mark, scope }) => scope === undefined && reached.has(mark) && !enforced.includes(mark))
      .map(({ mark }) => ({ mark, label: labelOf(scenario) })),
  );
  const marks = [...Map.groupBy(ambiguous, ({ mark }) => mark)].map(
    ([mark, entries]): Fact => ({
      // The mark may describe only its own scenario, so it must not fail a gate that denies warnings.
      kind: 'expectation-omitted',
      check: `never ${mark}`,
      message: `the hunt reached the mark '${mark}', which is forbidden by the scenario ${entries.map(({ label }) => label).join(', ')}`,
      remedy:
        `If no fault may cause it, write { mark: ${mark}, in: every-scenario } under 'never'. ` +
        `Otherwise, write { mark: ${mark}, in: this-scenario }`,
    }),
  );
  const stops = scenarios.filter(dropsMayStop).map(
    (scenario): Fact => ({
      kind: 'expectation-omitted',
      message: `the 'mayStop' of ${labelOf(scenario)} was removed together with its permanent faults`,
    }),
  );
  return [...marks, ...stops];
}
