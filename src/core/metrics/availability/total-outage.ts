import { defineMetrics, type MeasuredRun, periodSample, type Sample } from '../metric.ts';
import { lengthOf, type Period, totalOf } from '../timeline/periods.ts';
import { ofIncident } from './outage-metrics.ts';
import { observedPartsOf, withBestCase } from './unobserved.ts';

export const TOTAL_OUTAGE = 'total-outage';
export const TOTAL_OUTAGE_PER_FAULT = 'total-outage.per-fault';

export const totalOutage = defineMetrics(
  {
    [TOTAL_OUTAGE]: {
      unit: 'ms',
      about: 'Per run: the sum of its outages, which is the time that available-time loses.',
      revision: 2,
      words: ['total', 'sum'],
      isDetail: true,
      outages: ({ client }) => client === null,
    },
    [TOTAL_OUTAGE_PER_FAULT]: {
      unit: 'ms',
      about: 'Per fault: the sum of its outages.',
      revision: 3,
      isDetail: true,
    },
  },
  () => ({
    samples: (run) => {
      const { service, outages, incidents } = run;
      if (!service.hasOperations) return {};
      return {
        [TOTAL_OUTAGE]: [sumOf(outages.periods, null, outages.longest !== null, run)],
        [TOTAL_OUTAGE_PER_FAULT]: incidents.map((incident) => {
          const { outages: own, mainFault, unfinished } = incident;
          return ofIncident(incident, run, sumOf(own, mainFault.id, unfinished !== 'outage', run));
        }),
      };
    },
  }),
);

/** The sample's period reaches from the first outage to the last, and excludes the time in between. */
function sumOf(outages: readonly Period[], fault: number | null, isFinished: boolean, run: MeasuredRun): Sample {
  if (outages.length === 0) return { value: 0, fault };
  const whole = { fromUs: outages[0]!.fromUs, untilUs: outages.at(-1)!.untilUs };
  const period = run.service.untilAnswer({ ...whole, excludedUs: lengthOf(whole) - totalOf(outages) });
  return withBestCase(periodSample(period, fault, isFinished), totalOf(observedPartsOf(outages, run)));
}
