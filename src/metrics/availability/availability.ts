import { defineMetrics, ifAny, type MeasuredRun } from '../metric.js';
import { lengthOf } from './waits.js';

/** Service metrics of a whole run. */
export const availability = defineMetrics(
  {
    availability: {
      unit: 'share',
      about: "The fraction of a run's finished operations that received a response.",
      moreIsBetter: true,
      words: ['success', 'errors'],
    },
    'available-time': {
      unit: 'share',
      about:
        "The fraction of a run's time during which there was no outage. Time without requests counts as available.",
      revision: 2,
      moreIsBetter: true,
      words: ['available', 'uptime'],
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
        throughput: [service.throughput()],
      };
    },
  }),
);

function availableTime({ service, outages, endUs }: MeasuredRun): number {
  if (service.answers.length === 0) return 0;
  return 1 - outages.downtime.periods.reduce((sum, period) => sum + lengthOf(period), 0) / endUs;
}
