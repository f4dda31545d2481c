import { defineMetrics, ifAny, type MeasuredRun } from '../metric.js';
import { lengthOf } from './stalls.js';

/** Service metrics of a whole run. */
export const availability = defineMetrics(
  {
    availability: {
      unit: 'share',
      about:
        "The fraction of a run's finished operations that got a response, even an abort. Blocked clients send few operations, so use available-time to detect outages.",
      moreIsBetter: true,
      words: ['success', 'errors'],
    },
    'available-time': {
      unit: 'share',
      about: "The fraction of a run's time outside outages, or 0 if no operation was answered.",
      revision: 3,
      moreIsBetter: true,
      words: ['available', 'uptime'],
    },
    'abort-rate': {
      unit: 'share',
      mainFigure: { rank: 6, statistic: 'mean' },
      about: "The fraction of a run's finished transactions that were aborted.",
      words: ['abort', 'aborts', 'aborted'],
      appliesTo: ({ transactions }) => transactions !== undefined,
    },
    throughput: {
      unit: '1/s',
      about: 'The number of operations that all clients together completed per second in a run.',
      moreIsBetter: true,
      words: ['throughput', 'answers', 'qps', 'rps', 'ops'],
      isDetail: true,
    },
  },
  () => ({
    samples: (run) => {
      const { service } = run;
      if (!service.hasOperations) return {};
      return {
        availability: ifAny(service.availability()),
        'available-time': [availableTime(run)],
        'abort-rate': ifAny(abortRate(run)),
        throughput: [service.throughput()],
      };
    },
  }),
);

function availableTime({ service, outages, endUs }: MeasuredRun): number {
  if (service.usefulAnswers.length === 0) return 0;
  return 1 - outages.periods.reduce((sum, period) => sum + lengthOf(period), 0) / endUs;
}

function abortRate({ service: { operations, answered, usefulAnswers } }: MeasuredRun): number | null {
  const finished = operations.filter(({ outcome }) => outcome !== null).length;
  return finished === 0 ? null : (answered.length - usefulAnswers.length) / finished;
}
