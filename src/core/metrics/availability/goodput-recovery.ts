import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import { defineMetrics, type MeasuredRun, periodSample, type Samples } from '../metric.ts';

export const GOODPUT = 'goodput';
const RECOVERY_TIME = 'goodput-recovery-time';

/**
 * Service is healthy while its goodput is at least `share` of the baseline. Goodput is measured over the time that
 * `answers` responses normally take.
 */
const HEALTHY = { share: 0.75, answers: 300 };

export const goodputRecovery = defineMetrics(
  {
    [GOODPUT]: {
      mainFigure: { rank: 5.5, statistic: 'mean' },
      unit: '1/s',
      per: 'cluster',
      about:
        'The rate of successful operations between the start-up and the settle phase, counting only operations that completed within one client timeout.',
      moreIsBetter: true,
      revision: 2,
      words: ['goodput', 'in-time', 'useful'],
      isDetail: true,
    },
    [RECOVERY_TIME]: {
      unit: 'ms',
      about:
        'The time from the end of the last fault until goodput returns to at least 75 % of its level before the first fault and stays there. Each run gives at most one sample.',
      words: ['metastable', 'lingering', 'well-again'],
      isDetail: true,
    },
  },
  () => ({
    samples: (run) => {
      if (!run.service.hasOperations) return {};
      const isInTime = ({ outcome, invokedUs, endedUs }: ClientOperation) =>
        outcome === 'ok' && endedUs! - invokedUs <= run.attemptUs;
      const answers = run.service.answered.filter(isInTime).map(({ endedUs }) => endedUs!);
      return { [GOODPUT]: [run.window.rateOf(isInTime)], [RECOVERY_TIME]: recoveryOf(run, answers) };
    },
  }),
);

/**
 * There is no sample if too few operations precede the first fault to give a baseline, or too few follow the last
 * fault.
 */
function recoveryOf({ episodes, service }: MeasuredRun, answers: readonly Microseconds[]): Samples {
  const firstFaultUs = Math.min(...episodes.map(({ startUs }) => startUs));
  const overUs = Math.max(...episodes.map(({ endUs }) => endUs ?? Number.POSITIVE_INFINITY));
  const before = answers.findIndex((answerUs) => answerUs >= firstFaultUs);
  if (before < HEALTHY.answers) return [];
  const usualUs = ((answers[before - 1]! - answers[0]!) / (before - 1)) * HEALTHY.answers;
  const askedUntilUs = service.askedUntil;
  if (askedUntilUs - overUs < usualUs) return [];
  const enough = HEALTHY.answers * HEALTHY.share;
  let next = answers.findIndex((answerUs) => answerUs >= overUs);
  let healthyUs = overUs;
  for (let fromUs = overUs; ; fromUs = answers[next]!, next += 1) {
    const untilUs = next === -1 ? undefined : answers[next + enough - 1];
    if (untilUs === undefined) {
      if (askedUntilUs - fromUs <= usualUs) return [periodSample({ fromUs: overUs, untilUs: healthyUs }, null)];
      // The service may have become healthy during the last window, which is too short to show it.
      return [periodSample({ fromUs: overUs, untilUs: askedUntilUs, excludedUs: Math.ceil(usualUs) }, null, false)];
    }
    if (untilUs - fromUs > usualUs) healthyUs = answers[next]!;
  }
}
