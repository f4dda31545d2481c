// The expected values are calculated by hand from the rules of docs/reference/metrics.md.
import { describe, expect, it } from 'vitest';
import { availability } from '../../../../src/core/metrics/availability/availability.ts';
import { settlePhaseOmission } from '../../../../src/core/metrics/availability/fault-phase.ts';
import { faultRateMetrics, faultRateSamples } from '../../../../src/core/metrics/availability/fault-rates.ts';
import { goodputRecovery } from '../../../../src/core/metrics/availability/goodput-recovery.ts';
import type { MeasuredRun } from '../../../../src/core/metrics/metric.ts';
import { operation } from '../runs.ts';
import { fault, runOf, samplesOf } from './measured.ts';

const transactional = { transactions: {} };
const perSecond = (count: number, lengthUs: number) => expect.closeTo((count * 1e6) / lengthUs);

describe('the rates of a run', () => {
  const run = () =>
    runOf('0-49, 10-99, 49-120, 100-150, 160-200 fail, 210-450, 220-230 fail, 240-250 info, 700-, 850-860', [
      fault(200, 400),
    ]);

  it('count aborts as responses, and leave out the start-up and the settle phase', () => {
    expect(samplesOf(availability, run(), transactional)).toMatchObject({
      availability: [5 / 7],
      'abort-rate': [2 / 7],
      'abort-rate.during-fault': [{ value: 2 / 3 }],
      // The time before the fault has too few responses.
      'abort-rate.without-faults': [],
      throughput: [perSecond(5, 800 - 49)],
      'throughput.during-fault': [{ value: perSecond(2, 200) }],
      'throughput.without-faults': [],
    });
  });

  it('include aborts only for a protocol with transactions', () => {
    const samples = samplesOf(availability, run());
    expect([samples['abort-rate'], samples['abort-rate.during-fault']]).toEqual([[], undefined]);
    expect(availability.metrics['abort-rate']!.appliesTo!({} as never)).toBe(false);
  });

  it.each([
    ['0-0, 100-350, 500-750', { 'available-time': [0.5] }],
    ['990-', { 'available-time': [0], availability: [], 'abort-rate': [] }],
  ])('with %s are %j', (operations, expected) => {
    expect(samplesOf(availability, runOf(operations), transactional)).toMatchObject(expected);
  });

  it('are not measured without operations', () => {
    expect([samplesOf(availability, runOf('')), samplesOf(goodputRecovery, runOf(''))]).toEqual([{}, {}]);
  });
});

it.each([
  [[], []],
  [[fault(101, 200)], [[100, 101]]],
  [[fault(900, 950)], [[100, 800]]],
  [[fault(100, 400), fault(150, 200)], [[600, 800]]],
  [[fault(100, 900)], []],
])('the time without faults precedes the first one, or is the second half after the last (%#)', (faults, expected) => {
  const calm: number[][] = [];
  const between = (fromUs: number, untilUs: number, isFault: boolean) => {
    if (!isFault) calm.push([fromUs, untilUs]);
    return [0, 0] as const;
  };
  faultRateSamples('x', runOf('', faults), between, 100);
  expect(calm).toEqual(expected);
});

it.each([{}, { per: 'cluster', moreIsBetter: true }])(
  'the parts of a rate with %j inherit its definition',
  (fields) => {
    const part = faultRateMetrics('x', { unit: '1/s', about: '', ...fields })['x.during-fault'];
    expect(part).toMatchObject({ moreIsBetter: false, isDetail: true, isBreakdown: true, ...fields });
    expect(part.appliesTo!({} as never)).toBe(true);
  },
);

describe('available-time before the settle phase', () => {
  const measure = (run: MeasuredRun) => settlePhaseOmission.measure(run, {} as never, {} as never);

  it('is measured if that phase ends a fault', () => {
    const run = runOf('0-10 fail, 10-20 info, 20-70, 80-90, 100-151, 200-400, 790-800, 800-810, 850-', [fault(0, 800)]);
    expect(measure(run)).toEqual([0.75]);
  });

  it('is not measured otherwise', () => {
    expect(measure(runOf('0-10', [fault(0, 799)]))).toEqual([]);
    expect(measure(runOf('0-10', [fault(0, 0)], { settleStartUs: 0 }))).toEqual([]);
  });
});

describe('goodput', () => {
  it('counts the successes within one timeout', () => {
    expect(samplesOf(goodputRecovery, runOf('0-10, 10-60, 100-151, 200-210 fail')).goodput).toEqual([
      perSecond(1, 790),
    ]);
  });

  // With one answer per microsecond, 225 answers must come within 300.
  const steady = (fromUs: number, length: number) =>
    Array.from({ length }, (_, n) => operation('ok', { invokedUs: fromUs + n, endedUs: fromUs + n }));
  const unanswered = (invokedUs: number) => [operation(null, { invokedUs })];

  it.each([
    ['a baseline of 299 answers', 399, steady(1000, 400), []],
    ['an immediate recovery', 400, steady(1000, 301), [0]],
    ['too short a rest', 400, steady(1000, 300), []],
    ['a tolerable gap', 400, steady(1076, 400), [0]],
    ['an answer at the very end of the fault', 400, [...steady(1000, 1), ...steady(1078, 400)], [78]],
    ['a longer gap', 400, steady(1077, 400), [77]],
    ['a silence of the usual length', 400, unanswered(1300), [0]],
    ['a longer silence', 400, unanswered(1350), [{ value: null, observedUs: 50 }]],
  ])('has the right goodput-recovery-time with %s', (_, startUs, later, expected) => {
    const run = runOf([...steady(100, 301), ...later], [fault(startUs, 500), fault(900, 1000)], { endUs: 2000 });
    const samples = expected.map((each) => (typeof each === 'number' ? { value: each } : each));
    expect(samplesOf(goodputRecovery, run)['goodput-recovery-time']).toMatchObject(samples);
  });
});
