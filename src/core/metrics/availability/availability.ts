import { type ClientOperation, isAnswered } from '../../workloads/history-recorder.ts';
import { defineMetrics, ifAny, type MeasuredRun, type MetricDefinition, type Sample } from '../metric.ts';
import { clipped, type Period, totalOf } from '../timeline/periods.ts';
import { countBetween, faultRateMetrics, faultRateSamples, type RateBetween } from './fault-rates.ts';
import { invokedIn } from './invoked-in.ts';
import { observedPartsOf } from './unobserved.ts';

export const ABORTS = 'abort-rate';
export const AVAILABILITY = 'availability';
export const AVAILABLE_TIME = 'available-time';
/** The rates that a count of answered and failed requests also shows. */
export const RATES_OF_REQUESTS: readonly string[] = ['throughput', ABORTS];

const ABORT_RATE: MetricDefinition = {
  unit: 'share',
  per: 'transaction',
  mainFigure: { rank: 3.5, statistic: 'mean' },
  about:
    'The fraction of the transactions between the start-up and the settle phase that were aborted. A refusal, as of an overdraft, does not count.',
  revision: 2,
  words: ['abort', 'aborts', 'aborted'],
  isDetail: (measured) => Boolean(measured['abort-rate.during-fault']?.count),
  appliesTo: ({ transactions }) => transactions !== undefined,
};

const THROUGHPUT: MetricDefinition = {
  unit: '1/s',
  per: 'cluster',
  furtherFigure: { rank: 10, statistic: 'mean' },
  about:
    'The number of operations that all clients together completed per second, between the start-up and the settle phase.',
  moreIsBetter: true,
  words: ['throughput', 'answers', 'qps', 'rps', 'ops'],
  isDetail: true,
};

export const THROUGHPUT_NAME = 'throughput';

export const availability = defineMetrics(
  {
    [AVAILABILITY]: {
      unit: 'share',
      about:
        'The fraction of the operations between the start-up and the settle phase that got a response, even an abort. Blocked clients send few operations, so use available-time to detect outages.',
      moreIsBetter: true,
      revision: 2,
      words: ['success', 'errors'],
    },
    [AVAILABLE_TIME]: {
      unit: 'share',
      about:
        'The fraction of the time after start-up that is outside outages, or 0 if no operation was answered. A wait is an outage only if it exceeds `expect.outageThreshold`.',
      revision: 6,
      moreIsBetter: true,
      words: ['available', 'uptime'],
      mainFigure: { rank: 5, statistic: 'mean' },
    },
    [ABORTS]: { ...ABORT_RATE, revision: 3 },
    ...faultRateMetrics(ABORTS, ABORT_RATE),
    [THROUGHPUT_NAME]: { ...THROUGHPUT, revision: 2 },
    ...faultRateMetrics('throughput', THROUGHPUT),
  },
  ({ protocol }) => ({
    samples: (run) => {
      const { service, window } = run;
      const isAbort = (operation: ClientOperation) => isAnswered(operation) && !service.rule.isAnswer(operation);
      if (!service.hasOperations) return {};
      return {
        [AVAILABILITY]: ifAny(window.fractionOf(isAnswered)),
        [AVAILABLE_TIME]: [availableTimeSample(run)],
        [ABORTS]: protocol.transactions ? ifAny(window.fractionOf(isAbort)) : [],
        throughput: [window.rateOf(isAnswered)],
        ...faultRateSamples('throughput', run, throughputBetween(run), endOfStartUp(run)),
        ...(protocol.transactions && faultRateSamples(ABORTS, run, abortRateBetween(run))),
      };
    },
  }),
);

function availableTimeSample(run: MeasuredRun): Sample | number {
  const value = availableTime(run);
  const bestCase = availableTime(run, observedPartsOf(run.outages.periods, run));
  return bestCase > value ? { value, fault: null, bestCase } : value;
}

/** The fraction of the time from the end of the start-up to `untilUs` that lies outside some outages. */
export function availableTime(
  run: MeasuredRun,
  outages: readonly Period[] = run.outages.periods,
  untilUs = run.endUs,
): number {
  const fromUs = run.disturbances.measuredFromUs;
  if (run.service.usefulAnswers.length === 0) return 0;
  return untilUs <= fromUs ? 1 : 1 - totalOf(clipped(outages, fromUs, untilUs)) / (untilUs - fromUs);
}

/** Operations that waited for the start-up finish in a burst, which is no part of the rate without faults. */
function throughputBetween({ service: { operations, answers } }: MeasuredRun): RateBetween {
  return (fromUs, untilUs, isFault) => {
    const count = isFault
      ? countBetween(answers, fromUs, untilUs)
      : invokedIn({ fromUs, untilUs }, operations).filter((each) => isAnswered(each) && each.endedUs! < untilUs).length;
    return [count, (untilUs - fromUs) / 1_000_000];
  };
}

/** The time by which the operations that waited for the first answer have finished. */
function endOfStartUp({ service: { operations, answers } }: MeasuredRun): number {
  const waited = invokedIn({ fromUs: 0, untilUs: answers[0] ?? 0 }, operations).filter(isAnswered);
  // A client that has fallen behind its schedule invokes its next operation at the very time of the answer.
  return waited.reduce((lastUs, { endedUs }) => Math.max(lastUs, endedUs! + 1), 0);
}

function abortRateBetween({ service: { operations, answers, usefulAnswers } }: MeasuredRun): RateBetween {
  const finished = operations.flatMap(({ endedUs }) => endedUs ?? []).sort((a, b) => a - b);
  const committed = usefulAnswers.map(({ endedUs }) => endedUs!);
  return (fromUs, untilUs) => {
    const count = (times: readonly number[]) => countBetween(times, fromUs, untilUs);
    return [count(answers) - count(committed), count(finished)];
  };
}
