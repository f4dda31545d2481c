import { expect, it } from 'vitest';
import { allKinds } from '../../../../src/core/runner/diagnostics/registry.ts';
import { WAIVERS } from '../../../../src/core/verdicts/table.ts';

const OF_HUNTS = ['hardly-served', 'faults-omitted', 'expectation-omitted', 'intended-in-probe', 'known-points'];
const OF_COMPARISONS = [
  ...['not-in-baseline', 'slower-seed', 'worse-seed', 'failed-before', 'no-longer-fails'],
  ...['scenario-changed', 'comparison-skipped'],
];

const printed = Object.entries(allKinds)
  .filter(([, { severity, isDetail }]) => (severity === 'warning' || severity === 'note') && !isDetail)
  .map(([kind]) => kind);

it('the default report of a sweep has at most 31 kinds of warning and note', () => {
  const others = [...OF_HUNTS, ...OF_COMPARISONS];
  expect(printed).toEqual(expect.arrayContaining(others));
  expect(printed.filter((kind) => !others.includes(kind)).length).toBeLessThanOrEqual(31);
});

it('the default report omits no warning, and no note that waives a check', () => {
  const omitted = Object.entries(allKinds).filter(([, { isDetail }]) => isDetail);
  expect(
    omitted.filter(([kind, { severity }]) => severity !== 'note' || WAIVERS.some((each) => each === kind)),
  ).toEqual([]);
});
