// A trace for each constant of argument.ts. Step n occurs at n seconds, and the violation names the last step.
import { expect, it } from 'vitest';
import type { FaultEpisode, TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { argumentOf } from '../../../src/report/counterexample/short/argument.ts';
import { type Case, caseOf } from '../../../src/report/counterexample/short/case.ts';

const SECOND = 1_000_000;
const write = (index: number) => ({ kind: 'cell', name: 'x', value: index });
const election = (index: number) => ({ kind: 'role', role: 'leader', epoch: index });
const crash = () => ({ kind: 'crash', lostWrites: 0 });

function traceOf(length: number, rowAt: (index: number) => { readonly kind: string }): readonly TraceRow[] {
  return Array.from({ length }, (_, index) => ({
    timeUs: (index + 1) * SECOND,
    node: `n${index + 1}`,
    ...rowAt(index + 1),
  }));
}

function reasonsFor(rows: readonly TraceRow[], importance: 'notable' | 'breach', action = 'acts'): Case['reasons'] {
  return new Map(
    rows.map((row, index) => [row, { kind: `rule-${index}`, action: `${action} ${index}`, because: null, importance }]),
  );
}

/** @param distanceOf the distance of a step from the violation: 0 if it is named, and null if it is no cause */
function shownSteps(
  trace: readonly TraceRow[],
  distanceOf: (step: number) => number | null,
  known: Partial<Case> = {},
) {
  const facts = caseOf(trace, 'leader', Number.POSITIVE_INFINITY);
  const relevant = facts.steps.toReversed().flatMap((step) => {
    const distance = step === facts.steps.at(-1) ? 0 : distanceOf(step.index + 1);
    return distance === null ? [] : { step, distance, focus: [trace[step.index]!], isNamed: distance === 0 };
  });
  return argumentOf({ ...facts, relevant, ...known }).map(({ timeUs }) => timeUs / SECOND);
}

const writes = traceOf(50, write);
const reasons = reasonsFor(writes, 'notable');

it('an argument fills one screen, or more if no reason names the mistake', () => {
  expect(shownSteps(writes, () => 1, { reasons })).toHaveLength(20);
  expect(shownSteps(writes, () => 1)).toHaveLength(32);
});

it('a row that wraps counts as two lines', () => {
  const long = reasonsFor(writes, 'notable', 'acts '.repeat(10));
  expect(shownSteps(writes, () => 1, { reasons: long })).toHaveLength(10);
});

it('distant causes are shown only to fill up a short argument', () => {
  expect(shownSteps(writes, (step) => (step > 45 ? 2 : 3), { reasons })).toEqual([46, 47, 48, 49, 50]);
  expect(shownSteps(writes, () => 3, { reasons })).toHaveLength(3);
  expect(shownSteps(writes, () => 3)).toHaveLength(6);
});

it('only the latest kinds of breach are shown', () => {
  expect(shownSteps(writes, () => null, { reasons: reasonsFor(writes.slice(0, 5), 'breach') })).toEqual([4, 5, 50]);
});

it('only the latest elections between two named events are shown', () => {
  const trace = traceOf(12, (step) => (step === 1 || step === 12 ? write(step) : election(step)));
  expect(shownSteps(trace, (step) => (step === 1 ? 0 : null))).toEqual([1, 10, 11, 12]);
});

it('many needed faults do not displace the election', () => {
  const trace = traceOf(50, (step) => (step === 1 ? election(step) : step === 50 ? write(step) : crash()));
  const needed = trace.slice(1, -1).map(({ node, timeUs }, id): FaultEpisode => {
    return { id, entry: 'nemesis', verb: 'crash', nodes: [node!], startUs: timeUs, endUs: null, waitedUs: 0 };
  });
  const shown = shownSteps(trace, () => null, { needed });
  expect(shown).toEqual(expect.arrayContaining([1, 47, 48, 49, 50]));
  expect(shown).not.toContain(2);
});
