import { figure } from '../../../base/text/quantities.ts';
import { AVAILABILITY, AVAILABLE_TIME } from '../../../metrics/availability/availability.ts';
import { LONGEST_OUTAGE, UNAVAILABILITY } from '../../../metrics/availability/outage-metrics.ts';
import type { Rule, Totals } from '../rule.ts';
import { type Doubt, doubtsIn } from './bounds.ts';

const MEASURING_TIME = [AVAILABLE_TIME, LONGEST_OUTAGE, UNAVAILABILITY];

interface Found extends Doubt {
  readonly kind: 'bound-misleads' | 'figure-misleads';
  readonly availableTime: number;
  readonly atLeast: number;
}

/** Blocked clients send almost nothing, so few operations fail during an outage. */
export const hiddenOutage: Rule<Found> = {
  start: () => ({ finish: (totals) => doubtsIn(totals.scope, () => find(totals)) }),
  word: ({ availableTime, atLeast }) => ({
    message: `availability counts operations and hides an outage: the service was up for only ${figure(availableTime, 'share', [{ atLeast }])} of the time`,
    remedy: 'Set a bound on available-time',
  }),
};

function find({ scenario, evidence: { samples } }: Totals): readonly Found[] {
  const bounds = scenario.expect.metrics;
  if (bounds.some(({ metric }) => MEASURING_TIME.includes(metric))) return [];
  const atLeast = bounds.find(({ metric }) => metric === AVAILABILITY)?.atLeast ?? 0;
  const availability = samples.of(AVAILABILITY).statistics('share').mean ?? 0;
  const availableTime = samples.of(AVAILABLE_TIME).statistics('share').mean ?? 1;
  return availability < atLeast || availableTime >= atLeast ? [] : [{ kind: 'bound-misleads', availableTime, atLeast }];
}
