import { describe, expect, it } from 'vitest';
import { goodputRecovery } from '../../../src/core/metrics/availability/goodput-recovery.ts';
import type { MeasuredEpisode } from '../../../src/core/metrics/measured-episode.ts';
import type { MetricsContext } from '../../../src/core/metrics/metric.ts';
import type { ClientOperation } from '../../../src/core/workloads/history-recorder.ts';
import { episode, measuredRun, operation, serviceOf } from './runs.ts';

const second = 1_000_000;
const END = 20 * second;

/** A hundred operations per second with the given latency, between two times in seconds. */
function answered(from: number, to: number, latencyUs = 10_000): readonly ClientOperation[] {
  return Array.from({ length: (to - from) * 100 }, (_, index) => {
    const invokedUs = from * second + index * 10_000;
    return operation('ok', { invokedUs, endedUs: invokedUs + latencyUs });
  });
}

const fault = episode({ startUs: 5 * second, endUs: 7 * second });

function measured(operations: readonly ClientOperation[], episodes: readonly MeasuredEpisode[] = [fault]) {
  const run = measuredRun(serviceOf(operations, END), episodes, { attemptUs: 100_000 });
  return goodputRecovery.create({} as MetricsContext).samples(run);
}

describe('goodput recovery time', () => {
  it('is zero if service is healthy when the fault ends', () => {
    expect(measured(answered(0, 20))['goodput-recovery-time']).toMatchObject([{ value: 0 }]);
  });

  it('lasts until responses are timely again', () => {
    const late = answered(5, 11, 200_000);
    const { 'goodput-recovery-time': samples, goodput } = measured([...answered(0, 5), ...late, ...answered(11, 20)]);
    expect(samples).toMatchObject([{ value: 4 * second + 10_000 }]);
    expect(goodput).toEqual([expect.closeTo(70, 1)]);
  });

  it('ends with the last relapse', () => {
    const operations = [...answered(0, 8), ...answered(12, 20)];
    expect(measured(operations)['goodput-recovery-time']).toMatchObject([{ value: 5 * second + 10_000 }]);
  });

  it('is censored if goodput never recovers', () => {
    const censored = { value: null, fault: null, observedUs: 9_990_000 };
    expect(measured([...answered(0, 5), ...answered(5, 20, 200_000)])['goodput-recovery-time']).toMatchObject([
      censored,
    ]);
    expect(measured([...answered(0, 14), ...answered(14, 20, 200_000)])['goodput-recovery-time']).toMatchObject([
      censored,
    ]);
  });

  it('has no sample without a finished fault, or with too few operations before or after it', () => {
    expect(measured(answered(0, 20), [])['goodput-recovery-time']).toEqual([]);
    expect(
      measured(answered(0, 20), [fault, episode({ startUs: 6 * second, endUs: null })])['goodput-recovery-time'],
    ).toEqual([]);
    expect(measured(answered(3, 20))['goodput-recovery-time']).toEqual([]);
    expect(measured(answered(0, 9))['goodput-recovery-time']).toEqual([]);
  });
});
