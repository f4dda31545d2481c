import { expect, it } from 'vitest';
import type { ReportedScenario } from '../../../src/report/results/reported-scenario.ts';
import { compareScenarios } from '../../../src/tools/compare/compare.ts';
import { withAccept } from '../../../src/tools/compare/node/index.ts';
import { range, reported, waits } from './reports.ts';

/** Twenty seeds, of which only the first have a sample. */
const rare = (values: readonly (number | null)[], fields: Partial<ReportedScenario> = {}) =>
  waits((seed) => values.slice(seed - 1, seed), fields, range(20));
const times = (count: number, value: number) => rare(range(count).map(() => value));
const small = (seeds: number, hash = 'a', wait = 1) =>
  reported({ units: { wait: 'ms' } }, () => ({ hash, samples: { wait: [wait] } }), range(seeds));
const rate = { units: { wait: '1/s' }, moreIsBetter: { wait: true } } as const;
const compared = (before: ReportedScenario | null, after: ReportedScenario, tolerance = 0.1) =>
  compareScenarios(before ? [before] : [], [after], () => tolerance);

it.each([
  ['is within the tolerance', times(3, 100), times(3, 110)],
  ['is better', times(3, 100), times(3, 50)],
  ['now occurs in more than ten seeds', times(8, 100), times(11, 102)],
  ['now occurs in fewer than ten seeds', times(11, 100), times(8, 102)],
])('names a rare metric that %s', (_, before, after) => {
  expect(compared(before, after).scenarios).toMatchObject([
    { verdict: 'pass', remarks: [{ severity: 'note', message: expect.stringContaining('tolerance: wait') }] },
  ]);
});

it.each([
  ['has a worse mean', rare([10, 100]), rare([50, 100])],
  ['has a worse extreme', rare([100, 100]), rare([50, 150])],
  ['has a lower minimum, if more is better', rare([100, 100], rate), rare([50, 150], rate)],
  ['is worse apart from the dictated time', rare([1000], { dictated: { wait: 0.9 } }), rare([1050])],
  ['has an unfinished sample', rare([100, 100]), rare([100, 100, null])],
  ['occurs twice as often', times(3, 100), times(6, 100)],
  [
    'occurs twice in each of the same seeds',
    times(3, 100),
    waits((seed) => (seed <= 3 ? [100, 100] : []), {}, range(20)),
  ],
  ['occurs half as often', times(18, 100), times(9, 100)],
  ['vanishes', times(1, 100), rare([])],
  ['appears', rare([]), times(1, 100)],
])('stops at a rare metric that %s', (_, before, after) => {
  expect(compared(before, after).verdict).toBe('inconclusive');
});

it.each([
  [1, 10_400, 'pass'],
  [1, 10_600, 'inconclusive'],
  [2, 10_320, 'pass'],
  [2, 10_400, 'inconclusive'],
])('after a fault of 10 s, %i rare waits that grow from 10.3 s to %i ms give %s', (count, after, verdict) => {
  const name = 'redundancy-time';
  const fields = { units: { [name]: 'ms' }, moreIsBetter: { [name]: false } } as const;
  const reportOf = (wait: number) =>
    reported(
      fields,
      (seed) => ({
        samples: { [name]: [10, ...Array(count).fill(wait)].slice(seed - 1, seed) },
        faultLengths: () => [10_000],
      }),
      range(20),
    );
  expect(compared(reportOf(10_300), reportOf(after)).verdict).toBe(verdict);
});

it('applies the chosen tolerance to a rare metric', () => {
  expect(compared(times(3, 100), times(3, 102), 0.01).verdict).toBe('inconclusive');
});

it.each([
  ['identical runs', small(1), small(1), 'pass', undefined],
  ['no baseline', null, small(1), 'pass', undefined],
  ['another trace', small(1), small(1, 'b'), 'inconclusive', 'renew'],
  ['another value', small(1), small(1, 'a', 2), 'inconclusive', 'renew'],
  ['fewer seeds than before', small(10), small(3), 'inconclusive', undefined],
])('judges a scenario with few seeds and %s', (_, before, after, verdict, accept) => {
  const comparison = withAccept(compared(before, after), 'renew', 'baseline.json');
  expect([comparison.verdict, comparison.accept]).toEqual([verdict, accept]);
});

it('says only of the metrics that they are the same, because the extra time can change a verdict but not a trace hash', () => {
  const [scenario] = compared(small(1), { ...small(1), verdict: 'fail' }).scenarios;
  expect(scenario!.remarks.map(({ message }) => message)).toEqual([
    'new failure',
    expect.stringMatching(/, but each seed has the same metrics$/),
  ]);
});

it('does not offer a renewal that would leave another scenario with too few seeds', () => {
  const other = (seeds: number) => ({ ...small(seeds), name: 'other' });
  const acceptWith = (seeds: number) =>
    withAccept(
      compareScenarios([small(1), other(10)], [small(1, 'b'), other(seeds)], () => 0.1),
      'renew',
      'baseline.json',
    ).accept;
  expect([acceptWith(10), acceptWith(3)]).toEqual(['renew', undefined]);
});
