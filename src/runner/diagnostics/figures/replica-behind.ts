import { CATCH_UP_TIME } from '../../../metrics/availability/catch-up.js';
import { span } from '../../../text/quantities.js';
import type { Finding, Rule, Totals } from '../rule.js';

interface Found extends Finding<'replica-behind'> {
  readonly longestUs: number;
}

/** The other replicas may serve every client, so a run can pass although one replica never catches up. */
export const replicaBehind: Rule<Found> = {
  kinds: {
    'replica-behind': {
      says: ['a replica had not caught up'],
      when: 'A run ends before a replica has caught up, more than the outage threshold after the end of a fault.',
      severity: 'note',
    },
  },
  start: () => ({ finish }),
  word: ({ longestUs }) => ({
    message: `a replica had not caught up when a run ended, ${span(longestUs)} after the end of a fault`,
    remedy: `To require that it does, set a bound on ${CATCH_UP_TIME}`,
  }),
};

function finish({ scenario, scope, seeds, expectations, evidence }: Totals): readonly Found[] {
  if (scope === 'part' || seeds.passed < seeds.run || expectations.some(({ verdict }) => verdict === 'fail')) return [];
  const longestUs = evidence.samples.observedPartsOf(CATCH_UP_TIME).counted().values.at(-1) ?? 0;
  // A fault that ends just before the run does leaves no time to catch up.
  return longestUs <= scenario.expect.outageThresholdUs ? [] : [{ kind: 'replica-behind', longestUs }];
}
