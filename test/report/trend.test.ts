import { expect, it } from 'vitest';
import { type TrendPoint, trendTable } from '../../src/report/terminal/trend.ts';

const point = (label: string, p99: number | null): TrendPoint => ({
  label,
  seeds: { run: 20, failed: label === 'c' ? 3 : 0 },
  statistics:
    p99 === null ? null : { unit: 'ms', count: 20, censored: 0, min: 1, mean: 2, p50: 100, p90: p99, p99, max: p99 },
});

it('shows failures, figures and zero-based bars, even with missing or infinite values', () => {
  const endless = point('c', Number.POSITIVE_INFINITY);
  const lowerLimits = { min: 1, mean: 2, p50: 100, p90: 300, p99: 300, max: 300 };
  const censored = { ...endless, statistics: { ...endless.statistics!, censored: 3, lowerLimits } };
  const points = [point('a', 200), point('b', null), censored, point('d', 100)];
  expect(trendTable('lock', 'recovery-time', points).split('\n')).toEqual([
    'lock  recovery-time',
    '     failed     p50              p99',
    `  a    0/20  100 ms           200 ms  ${'█'.repeat(40)}`,
    '  b    0/20       –                –',
    `  c    3/20  100 ms  at least 300 ms  ${'█'.repeat(40)}`,
    `  d    0/20  100 ms           100 ms  ${'█'.repeat(20)}`,
  ]);
});

it('tells apart two values that a bound may separate', () => {
  const text = trendTable('lock', 'recovery-time', [point('a', 109.8), point('b', 110.2)]);
  expect(text).toMatch(/ 109\.8 ms .*\n.* 110\.2 ms /);
});

it('distinguishes a slow drift from the noise of single sweeps', () => {
  const trend = (values: readonly number[]) =>
    trendTable(
      'lock',
      'recovery-time',
      values.map((value, index) => point(`sweep ${index}`, value)),
    );
  expect(trend([300, 420, 310, 330, 340, 450])).toContain('310 ms in the first 3 sweeps, 340 ms in the last 3 (+10 %)');
  expect(trend([300, 900, 300, 300, 300, 900])).toContain('(0 %)');
  expect(trend([300, 420, 310])).not.toContain('median');
});

it('shows the lowest sample if higher is better', () => {
  const statistics = {
    unit: 'share',
    count: 9,
    censored: 0,
    min: 0.5,
    mean: 0.8,
    p50: 0.8,
    p90: 0.9,
    p99: 1,
    max: 1,
  } as const;
  const table = trendTable('a', 'available-time', [{ label: 'c1', seeds: { run: 9, failed: 0 }, statistics }], 'min');
  expect(table).toMatch(/p50 +min\n.* 50(\.0)? %/);
});
