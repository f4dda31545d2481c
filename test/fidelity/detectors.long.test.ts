import { describe, expect, it } from 'vitest';
import { sized } from '../size.ts';
import { type Figures, metricsOf } from './cost.ts';

const NFD_S = 'scenarios/heartbeat/nfd-s.yaml';
const FIRST_DETECTION = 'scenarios/swim/first-detection.yaml';

/** The full size runs long enough for the tolerances to be at least three standard deviations. */
const full = sized(false, true);

/** Chen, Toueg & Aguilera 2002: η = 1 s, p_L = 0.01, delays exponential with mean 0.02 s. */
describe('NFD-S', () => {
  const rare = full
    ? // 1,560 pairs for 45 minutes give 1,170 hours of observation and about 42,000 false positives.
      ['nodes=40', 'run.for=45m', 'run.settle=25m', 'run.seeds=1..1']
    : // 380 pairs for 17 minutes give 107 hours and about 3,800 false positives. A few last a whole period, which makes the mean noisy.
      ['nodes=20', 'run.for=17m', 'run.settle=25m', 'run.seeds=1..1'];

  it.each([
    // 4 × 90 pairs for 10 minutes give 60 hours of observation and about 19,500 false positives.
    { shift: '50ms', more: [], recurrence: 11_070, duration: 125.2, within: 0.05, accuracy: 0.98869 },
    { shift: '1s', more: rare, recurrence: 101_000, duration: 30.1, within: full ? 0.05 : 0.15, accuracy: 0.9997 },
  ])('with shift $shift matches the published rate and duration of false positives', (row) => {
    const measured = metricsOf(NFD_S, `protocol.shift=${row.shift}`, ...row.more);
    const [recurrences, durations] = [measured['mistake-recurrence']!, measured['mistake-duration']!];
    const accuracy = measured['query-accuracy']!.mean;
    expect(recurrences.count).toBeGreaterThan(3000);
    expect(recurrences.censored).toBe(0);
    expectWithin(recurrences.mean, row.recurrence, 0.05);
    expectWithin(durations.mean, row.duration, row.within);
    expect(Math.abs(accuracy - row.accuracy)).toBeLessThan(0.001);
    // P_A = 1 − E(T_M)/E(T_MR) (their Theorem 1), computed from independently measured values.
    expect(Math.abs(1 - durations.mean / recurrences.mean - accuracy)).toBeLessThan(0.001);
  });

  it.each(['50ms', '400ms'])('with shift %s always detects a crash within the period plus the shift', (shift) => {
    const bound = 1000 + Number.parseInt(shift, 10);
    const { 'detection-time': detection } = metricsOf(
      'scenarios/heartbeat/detection-bound.yaml',
      `protocol.shift=${shift}`,
      `expect.eventually.0.within=${bound}ms`,
      `expect.metrics.detection-time.atMost=${bound}ms`,
    );
    expect(detection).toMatchObject({ count: 200, censored: 0 });
    expect(detection!.max).toBeLessThanOrEqual(bound);
  });
});

/** Das, Gupta & Motivala 2002, section 3.1, with one crash per run. */
describe('SWIM', () => {
  // The standard error of the mean is 0.95% for 4,000 runs and 1.9% for 1,000.
  const [runs, within] = full ? [4000, 0.03] : [1000, 0.06];

  it.each(sized([8], [8, 32]))('with %i members detects a crash after the published number of periods', (n) => {
    const periods = 1 / (1 - (1 - 1 / (n - 1)) ** (n - 1));
    const { 'detection-time': detection } = metricsOf(
      FIRST_DETECTION,
      `nodes=${n}`,
      `run.seeds=1..${runs}`,
      'run.for=11s',
      'faults.0.at=1s',
    );
    expect(detection).toMatchObject({ count: runs, censored: 0, min: 1000 });
    expectWithin(detection!.mean, periods * 1000, within);
  });

  it.each(sized([8, 32], [8, 32, 100]))('with %i members sends two messages per member per period', (n) => {
    const { 'message-rate': rate } = metricsOf(
      FIRST_DETECTION,
      `nodes=${n}`,
      'run.seeds=1..1',
      'run.for=200s',
      'run.settle=10s',
      'faults.0.at=199s',
      'expect.eventually.0.within=9s',
      'expect.metrics.detection-time.mean.atLeast=0',
      'expect.metrics.detection-time.mean.atMost=10s',
    );
    expectWithin(rate!.mean, 2, 0.02);
  });
});

/** Hayashibara et al. 2004, section 4.2: mean and deviation of the intervals are 1000 and 100 ms. */
describe('φ accrual', () => {
  // Each case gives the number of standard deviations at which the normal tail probability is 10^-threshold.
  it.each([
    { threshold: 1, deviations: 1.2816 },
    { threshold: 3, deviations: 3.0902 },
    { threshold: 8, deviations: 5.612 },
  ])('with threshold $threshold suspects at the corresponding normal quantile', ({ threshold, deviations }) => {
    const expected = 1000 + 100 * deviations;
    const { 'detection-time': detection } = metricsOf(
      'scenarios/phi-accrual/threshold.yaml',
      `protocol.threshold=${threshold}`,
      `expect.metrics.detection-time.atLeast=${Math.floor(expected)}ms`,
      `expect.metrics.detection-time.atMost=${Math.ceil(expected)}ms`,
    );
    expect(detection!.count).toBe(2);
    expect(detection!.min).toBeCloseTo(expected, 1);
    expect(detection!.max).toBe(detection!.min);
  });

  // Section 4.1: the false-positive probability is about 10% with threshold 1 and 1% with 2. Ten heartbeats arrive per
  // second.
  it.each([
    { threshold: 0.5, within: 0.03 },
    { threshold: 1, within: 0.05 },
    { threshold: 2, within: 0.1 },
  ])('with threshold $threshold has the predicted false-positive rate', ({ threshold, within }) => {
    const { 'mistake-rate': rate } = metricsOf(
      'test/fidelity/phi-accrual-mistakes.yaml',
      `protocol.threshold=${threshold}`,
    );
    expectWithin(rate!.mean, 10 * 10 ** -threshold, within);
  });
});

function expectWithin(actual: Figures['mean'], published: number, share: number): void {
  expect(Math.abs(actual / published - 1), `${actual} against ${published}`).toBeLessThan(share);
}
