import { share } from '../../../base/text/quantities.ts';
import { ABORTS, THROUGHPUT_NAME } from '../../../metrics/availability/availability.ts';
import { GOODPUT } from '../../../metrics/availability/goodput-recovery.ts';
import type { Rule, Totals } from '../rule.ts';
import { type Doubt, doubtsIn } from './bounds.ts';

interface Found extends Doubt {
  readonly kind: 'bound-misleads' | 'figure-misleads';
  readonly abortRate: number;
}

/** A system that aborts at once answers more requests than one that commits. */
export const hiddenAborts: Rule<Found> = {
  start: () => ({ finish: (totals) => doubtsIn(totals.scope, () => find(totals)) }),
  word: ({ abortRate }) => ({
    message: `throughput meets its bound only because it counts aborts, which are ${share(abortRate)} of the responses`,
    remedy: 'Set a bound on goodput',
  }),
};

function find({ scenario, evidence: { samples } }: Totals): readonly Found[] {
  const bounds = scenario.expect.metrics.filter(({ atMost, atLeast }) => atMost !== null || atLeast !== null);
  if (bounds.some(({ metric }) => metric === GOODPUT || metric === ABORTS)) return [];
  const atLeast = bounds.find(({ metric }) => metric === THROUGHPUT_NAME)?.atLeast ?? 0;
  const throughput = samples.of(THROUGHPUT_NAME).statistics('1/s').mean ?? 0;
  const abortRate = samples.of(ABORTS).statistics('share').mean ?? 0;
  return throughput < atLeast || throughput * (1 - abortRate) >= atLeast ? [] : [{ kind: 'bound-misleads', abortRate }];
}
