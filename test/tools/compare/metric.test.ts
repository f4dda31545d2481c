import { describe, expect, it } from 'vitest';
import { dictatedFraction } from '../../../src/report/baseline/dictated-time.ts';
import { compareMetric, isTestable } from '../../../src/tools/compare/compare-metric.ts';
import type { Series } from '../../../src/tools/compare/series.ts';
import { chanceOfOnlyNew, slowSeeds } from '../../../src/tools/compare/slow-seeds.ts';
import { parseTolerance } from '../../../src/tools/compare/tolerance.ts';
import { range, reported } from './reports.ts';

const bySeed = (values: number[], first = 1) => new Map(values.map((value, index) => [first + index, value]));

function series(before: number[], after: number[], fields: Partial<Series> = {}): Series {
  return { name: 'x', unit: 'count', moreIsBetter: false, before: bySeed(before), after: bySeed(after), ...fields };
}

const compared = (values: Series, tests = 1) => compareMetric(values, { tests, tolerance: 0.1, replayOf: String });

describe('the comparison of a metric', () => {
  it('never says that a fraction may have grown by more than 100 %', () => {
    const { change } = compared(series(Array(15).fill(0), [0, ...Array(14).fill(1)], { unit: 'share' }));
    expect(change.high).toBe(1);
    expect(change.low).toBeLessThan(change.estimate);
  });

  it.each<[number, number, Partial<Series>, string]>([
    [100, 100, {}, 'unchanged'],
    [100, 99, {}, 'better'],
    [100, 110, {}, 'worse'],
    [100, 111, {}, 'regression'],
    [-100, -90, {}, 'worse'],
    [0, 0.01, {}, 'regression'],
    [100, 101, { moreIsBetter: true }, 'better'],
    [100, 90, { moreIsBetter: true }, 'worse'],
    [100, 89, { moreIsBetter: true }, 'regression'],
    [0.8, 0.78, { unit: 'share', moreIsBetter: true }, 'worse'],
    [0.8, 0.779, { unit: 'share', moreIsBetter: true }, 'regression'],
    [0.8, 0.88, { unit: 'share' }, 'worse'],
    [100, 102, { dictated: 0.8 }, 'worse'],
    [100, 103, { dictated: 0.8 }, 'regression'],
  ])('from %d to %d with %j is %s', (before, after, fields, expected) => {
    const { outcome, worstSeed, change } = compared(series([before, before], [after, after], fields));
    expect(outcome).toBe(expected);
    expect(worstSeed !== null).toBe(['worse', 'regression'].includes(expected));
    expect(change.estimate).toBeCloseTo(before === 0 ? after : (after - before) / Math.abs(before));
  });

  it.each([
    ['ms', 2, 'geometric', 4, 1],
    ['ms', 0, 'arithmetic', 4, 1.5],
    ['count', 2, 'arithmetic', 5, 1],
  ] as const)('in %s with the lowest value %d uses the %s mean', (unit, lowest, mean, before, change) => {
    expect(compared(series([lowest, 8], [4, 16], { unit }))).toMatchObject({
      mean,
      before: expect.closeTo(before),
      change: { estimate: expect.closeTo(change) },
    });
  });

  // The differences have mean 10 and standard error 1. With one degree of freedom, t has the Cauchy distribution.
  it.each([1, 4, 100])('is corrected for %i tests', (tests) => {
    const { pValue, change } = compared(series([100, 100], [109, 111]), tests);
    expect(pValue).toBeCloseTo(Math.min(1, (tests * 2 * Math.atan(1 / 10)) / Math.PI));
    expect(change.high).toBeCloseTo((10 + 1 / Math.tan((Math.PI * 0.005) / tests)) / 100);
  });

  it('does not pair different seeds', () => {
    expect(compared(series([10, 50], [], { after: bySeed([11, 51], 3) }))).toMatchObject({
      isPaired: false,
      outcome: 'unchanged',
    });
  });

  it('pairs values by seed, whatever their order', () => {
    const after = new Map([...bySeed([11, 51])].reverse());
    expect(compared(series([10, 50], [], { after }))).toMatchObject({ isPaired: true, outcome: 'worse' });
  });

  it.each<[string, number[], Partial<Series>, object]>([
    ['rose most', [1001, 1005, 1006, 1007], {}, { seed: 2, before: 2, after: 1005, replay: '2' }],
    ['fell most', [-1000, -1000, -1000, -990], { moreIsBetter: true }, { seed: 3 }],
    ['is highest, without pairs', [1001, 1005, 1006], {}, { seed: 3, before: null }],
  ])('names the first seed that %s', (_, after, fields, expected) => {
    expect(compared(series([1, 2, 3, 4], after, fields)).worstSeed).toMatchObject(expected);
  });

  it('counts both reports in the same bins', () => {
    const { from, to, before, after } = compared(series([90.5, 90.5, 90.5], [10, 10])).histogram;
    const binOf = (value: number) => Math.floor(((value - from) / (to - from)) * before.length);
    expect([after[binOf(10)], before[binOf(10)], after.at(-1), before.at(-1)]).toEqual([2, 0, 0, 3]);
    expect(to).toBeGreaterThanOrEqual(90.5);
    expect(compared(series([5, 5], [5, 5])).histogram).toMatchObject({ from: 5, to: 5 });
  });

  it.each([
    [[1, 2], [1, 2], 1, false],
    [[1, 2], [1, 3], 1, true],
    [[1, 2], [1, 2, 2], 1, true],
    [[1, 1], [1, 1], 2, false],
    [[1, 2], [1, 2], 2, true],
  ])('of %j with %j from seed %i counts as a test: %s', (before, after, first, expected) => {
    expect(isTestable(series(before, [], { after: bySeed(after, first) }))).toBe(expected);
  });
});

it.each<[string, (number | null)[][], number]>([
  ['redundancy-time', [[200]], 0.5],
  ['redundancy-time', [[90]], 80 / 90],
  ['redundancy-time', [[80]], 0.25],
  ['redundancy-time', [[100, null, 300]], 0.5],
  ['redundancy-time', [[200], [], [400]], 0.375],
  ['redundancy-time', [[200], [17]], 0.25],
  ['redundancy-time', [[100], [100], [100], [17]], 0.75],
  ['redundancy-time', [[15], [17]], 0],
  ['redundancy-time', [[]], 0],
  ['throughput', [[200]], 0],
])('faults of 20 and 100 ms dictate, of a %s with the samples %j, the fraction %d', (metric, seeds, expected) => {
  const runOf = (seed: number) => ({ samples: { [metric]: seeds[seed - 1]! }, faultLengths: () => [20, 100] });
  expect(dictatedFraction(metric, reported({}, runOf, range(seeds.length)))).toBe(expected);
});

it.each([
  [10_000, 10_000.3, 'worse'],
  [9_900, 9_905, 'worse'],
  [9_900, 9_950, 'regression'],
  [10_000, 10_010, 'regression'],
  [10_300, 10_600, 'regression'],
])('after a fault of 10 s, a change from %d ms to %d ms has the outcome %s', (before, after, outcome) => {
  const runOf = () => ({ samples: { 'recovery-time': [before] }, faultLengths: () => [10_000] });
  const dictated = dictatedFraction('recovery-time', reported({}, runOf, range(10)));
  const values = series(Array(10).fill(before), Array(10).fill(after), { unit: 'ms', dictated });
  expect(compared(values).outcome).toBe(outcome);
});

it.each([3, 10, 200])('the chance of 3 of 4 new seeds and none of %i old ones is the highest for any rate', (old) => {
  const chances = range(999)
    .map((n) => n / 1000)
    .map((p) => (1 - p) ** old * (4 * p ** 3 * (1 - p) + p ** 4));
  expect(chanceOfOnlyNew(3, old, 4) / Math.max(...chances)).toBeCloseTo(1);
});

// The chance is 0.25 ** 4 for one scenario, which is 0.4 %.
it.each([
  [1, 'regression'],
  [2, undefined],
])('four of four slow seeds in one of %i scenarios are judged as %s', (tests, outcome) => {
  const metrics = [{ name: 'x', unit: 'ms', value: 9, worstBefore: 1, ratio: 9 }] as const;
  const worse = range(4).map((seed) => ({ seed, metrics }));
  const times = series([1, 1, 1, 1], [9, 9, 9, 9], { unit: 'ms' });
  expect(slowSeeds(times, worse, { tests, tolerance: 0.1, replayOf: String })?.outcome).toBe(outcome);
});

describe('a tolerance', () => {
  it.each([
    [[], 'wait', 0.1],
    [['2.5%'], 'wait.leader', 0.025],
    [['wait=5%', '1%'], 'wait.leader.slow-seeds', 0.05],
    [['wait.slow-seeds=5%'], 'wait', 0.1],
    [['wait.not-reached=0'], 'wait.not-reached', 0],
  ])('of %j allows %s to change by %d', (texts, metric, expected) => {
    expect(parseTolerance(texts, ['wait'])(metric)).toBe(expected);
  });

  it.each([
    ['10', 'For example'],
    ['waid=5%', "Did you mean 'wait'?"],
    ['something=5%', 'See splitbrain list metrics.'],
  ])('of %s is rejected with a hint', (text, hint) => {
    expect(() => parseTolerance([text], ['wait'])).toThrow(
      expect.objectContaining({ hint: expect.stringContaining(hint) }),
    );
  });
});
