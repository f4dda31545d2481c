import type { Microseconds } from '../../sim/message.ts';
import { defineMetrics, type MeasuredRun, periodSample } from '../metric.ts';

export const START_UP_TIME = 'start-up-time';

export const startUp = defineMetrics(
  {
    [START_UP_TIME]: {
      unit: 'ms',
      about:
        'Per run: time until the first answer, without the wait for a late first request. The measures of downtime start at that answer, or at an earlier fault.',
      revision: 2,
      words: ['startup', 'boot'],
      isDetail: true,
    },
  },
  () => ({
    samples(run) {
      if (!run.service.hasOperations) return {};
      const answeredUs = run.service.firstAnswerTo(0);
      const period = { fromUs: 0, untilUs: answeredUs ?? run.endUs, excludedUs: unaskedAtStart(run) };
      return { [START_UP_TIME]: [periodSample(period, null, answeredUs !== null)] };
    },
  }),
);

/** The time from the first leader to the first request, if that request comes more than an outage threshold later and is served. */
export function unaskedAtStart({ service, timeline }: MeasuredRun): Microseconds {
  const { outageThresholdUs } = service.rule;
  const askedUs = service.operations[0]?.invokedUs ?? 0;
  const answeredUs = service.firstAnswerTo(0);
  const idleUs = askedUs - (timeline.terms[0]?.fromUs ?? 0);
  const isServed = answeredUs !== null && answeredUs - askedUs <= outageThresholdUs;
  return isServed && idleUs > outageThresholdUs ? idleUs : 0;
}
