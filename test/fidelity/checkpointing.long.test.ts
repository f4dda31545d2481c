import { expect, it } from 'vitest';
import { splitbrain } from '../cli/binary.ts';
import { sized } from '../size.ts';

/** The full size runs long enough to find the optimum to within 2%. */
const full = sized(false, true);

/** Returns the fraction of time lost for each checkpoint interval, given in seconds. */
function overheads(intervals: readonly number[], ...settings: readonly string[]): readonly number[] {
  const matrix = `matrix={ protocol.interval: [${intervals.map((seconds) => `${seconds}s`).join(', ')}] }`;
  const set = [matrix, ...settings].flatMap((setting) => ['--set', setting]);
  const file = 'scenarios/planning/checkpoint-interval.yaml';
  const { code, stdout, stderr } = splitbrain(['run', file, '--quiet', '--reporter', 'json', ...set]);
  expect(code, stderr).toBe(0);
  const { scenarios } = JSON.parse(stdout) as { scenarios: { metrics: { overhead: { mean: number } } }[] };
  return scenarios.map(({ metrics }) => metrics.overhead.mean);
}

/** Fits a + b/x + cx to the points by least squares and returns the x of its minimum. */
function lowest(xs: readonly number[], ys: readonly number[]): number {
  const rows = xs.map((x) => [1, 1 / x, x]);
  const sums = [0, 1, 2].map((i) => [
    ...[0, 1, 2].map((j) => rows.reduce((sum, row) => sum + row[i]! * row[j]!, 0)),
    rows.reduce((sum, row, index) => sum + row[i]! * ys[index]!, 0),
  ]);
  for (let pivot = 0; pivot < 3; pivot += 1) {
    for (let other = 0; other < 3; other += 1) {
      if (other === pivot) continue;
      const factor = sums[other]![pivot]! / sums[pivot]![pivot]!;
      sums[other] = sums[other]!.map((value, column) => value - factor * sums[pivot]![column]!);
    }
  }
  const [, b, c] = sums.map((row, index) => row[3]! / row[index]!) as [number, number, number];
  return Math.sqrt(b / c);
}

it("has the least overhead at Young's interval if failures are rare", () => {
  const [save, failureEvery] = [60, 24 * 3600];
  const young = Math.sqrt(2 * save * failureEvery);
  expect(young).toBeCloseTo(3220, 0);
  // The intervals bracket the optimum and grow by a factor of 1.5.
  const intervals = [1430, 2150, 3220, 4830, 7250];
  const measured = overheads(intervals, 'protocol.load=0', `run.seeds=1..${full ? 60 : 6}`);
  expect(Math.abs(lowest(intervals, measured) / young - 1)).toBeLessThan(full ? 0.05 : 0.1);
  expect(Math.abs(measured[2]! / Math.sqrt((2 * save) / failureEvery) - 1)).toBeLessThan(full ? 0.05 : 0.1);
}, 600_000);

/**
 * Daly's Figures 3 to 5 use M = 24 h, 6 h and 15 min with δ = 5 min and R = 10 min. The last has its optimum at 9.1
 * min.
 */
it("matches Daly's overhead if failures leave little time to save a checkpoint", () => {
  const [save, load, failureEvery] = [5, 10, 15];
  const intervals = [4, 9, 20];
  const measured = overheads(
    intervals.map((minutes) => 60 * minutes),
    ...[`protocol.save=${save}m`, `protocol.load=${load}m`, `nemesis.0.every=${failureEvery}m`],
    ...['clients.rate=60/h', 'clients.timeout=1m', 'run.for=250h', `run.seeds=1..${full ? 60 : 1}`],
  );
  // Failures are memoryless, which gives the expected time to finish a recovery or an interval with its checkpoint.
  const expected = intervals.map((work) => {
    const took = failureEvery * Math.exp(load / failureEvery) * Math.expm1((work + save) / failureEvery);
    return 1 - work / took;
  });
  measured.forEach((overhead, index) => {
    expect(Math.abs(overhead - expected[index]!)).toBeLessThan(full ? 0.005 : 0.02);
  });
  expect(Math.min(...measured)).toBe(measured[1]);
}, 600_000);
