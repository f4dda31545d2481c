import { expect, it } from 'vitest';
import type { ReportedScenario } from '../../../src/report/results/reported-scenario.ts';
import { seriesOf } from '../../../src/tools/compare/series.ts';
import { range, reported, waits } from './reports.ts';

/** The first seeds have one sample, and the others have the samples `rest`. */
const inFirst = (seeds: number, value = 1, rest: null[] = []) => waits((seed) => (seed <= seeds ? [value] : rest));
const full = (fields: Partial<ReportedScenario> = {}) => waits(() => [1], fields);
const revised = { metricRevisions: { wait: 2 } };
const NEW = 'Record a new baseline';
const MORE = 'Record the baseline and the new report with more seeds';

it.each<[string, ReportedScenario, ReportedScenario, string, string | null]>([
  ['was revised', full(), full(revised), 'definitions differ', NEW],
  ['has no samples since its revision', full(), waits(() => [], revised), 'definitions differ', NEW],
  ['has another unit', full(), full({ units: { wait: 'count' } }), 'definitions differ', NEW],
  ['has no direction', full({ moreIsBetter: {} }), full({ moreIsBetter: {} }), 'neither report', NEW],
  ['is new in this release', reported({ version: '0.1.0' }), full(), 'from splitbrain 0.1.0', null],
  ['an old release knew', reported({ version: '0.1.0', ...revised }), full(revised), 'in the baseline', NEW],
  ['is new in this scenario', reported(), full(), 'in the baseline', NEW],
  ['was rare', inFirst(9), full(), 'in the baseline', MORE],
  ['is rare and has changed', inFirst(9), inFirst(9, 2), 'in both reports', MORE],
  ['is rare and the same', inFirst(9), inFirst(9), 'in both reports', null],
  ['is rare and censored', inFirst(9), waits((seed) => (seed === 1 ? [null] : [])), 'in both reports', MORE],
  ['occurred only in other seeds', inFirst(1), waits(() => [], {}, range(10, 2)), 'in both reports', MORE],
  ['is now censored', full(), inFirst(9, 1, [null]), 'in the new report', null],
])('skips a metric that %s', (_, before, after, reason, remedy) => {
  expect(seriesOf(before, after).skipped).toEqual([
    { names: ['wait'], reason: expect.stringContaining(reason), remedy },
  ]);
});

it.each([
  [10, 9],
  [1, 0],
])('misses a metric that had samples in %i seeds, and now has them in %i', (before, after) => {
  expect(seriesOf(inFirst(before), inFirst(after))).toEqual({
    series: [],
    skipped: [],
    rare: [],
    unmeasured: ['wait'],
  });
});

it.each([
  ['ten equal runs', range(11), 0, null],
  ['nine equal runs', range(10, 2), 0, NEW],
  ['one changed run', range(10), 5, NEW],
])('needs no new baseline only if the runs are known to be the same: %s', (_, seeds, changed, remedy) => {
  const units = { wait: 'ms' } as const;
  const before = reported({ units }, () => ({ hash: 'a' }));
  const after = reported({ units, ...revised }, (seed) => ({ hash: seed === changed ? 'b' : 'a' }), seeds);
  expect(seriesOf(before, after).skipped).toMatchObject([{ remedy }]);
});

it('groups skipped metrics that have the same reason and remedy', () => {
  const fields = { units: { a: 'ms', b: 'ms', c: 'ms', d: 'ms' }, moreIsBetter: { c: false, d: false } } as const;
  const after = reported(fields, (seed) => ({ samples: { c: seed === 1 ? [1] : [] } }));
  expect(seriesOf(reported(fields), after).skipped.map(({ names }) => names)).toEqual([['a', 'b'], ['c'], ['d']]);
});

it('takes the mean of the samples of a seed, and the fraction that is censored', () => {
  const { series } = seriesOf(
    full({ version: '0.1.0' }),
    waits(() => [1, 2, null, 6]),
  );
  expect(series.map(({ name, after }) => [name, after.get(1)])).toEqual([
    ['wait', 3],
    ['wait.not-reached', 0.25],
  ]);
});

it('does not compare a metric that only explains another', () => {
  const each = <const T>(value: T) => ({ throughput: value, 'throughput.during-fault': value });
  const report = reported({ units: each('ms'), moreIsBetter: each(false) }, () => ({ samples: each([1]) }));
  expect(seriesOf(report, report).series.map(({ name }) => name)).toEqual(['throughput']);
});

it('counts failing seeds and known findings, which an older report names by their property', () => {
  const causes = [
    { property: 'other', cause: 'another' },
    { property: 'exception', cause: 'boom' },
  ];
  const before = reported({}, (seed) => ({ findings: seed === 1 ? ['other', 'exception'] : ['other'] }));
  const after = reported({}, (seed) =>
    seed === 2 ? { known: ['boom'], findings: ['boom'], causes, violated: ['other'] } : {},
  );
  const only = (affected: number) => new Map(range(10).map((seed) => [seed, Number(seed === affected)]));
  expect(seriesOf(before, after).series).toEqual([
    { name: 'failing-seeds', unit: 'share', moreIsBetter: false, before: only(0), after: only(2) },
    { name: 'known-seeds.boom', unit: 'share', moreIsBetter: false, before: only(1), after: only(2) },
  ]);
});
