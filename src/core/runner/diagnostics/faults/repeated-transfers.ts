import { plural } from '../../../base/text/quantities.ts';
import { isTransfer } from '../../../faults/traits.ts';
import type { Finding, Rule } from '../rule.ts';

interface Found extends Finding<'transfer-repeated'> {
  readonly path: string;
  readonly mostRequests: number;
}

/** A leader refuses clients during each attempt at a transfer, so the retries can cause most of an outage. */
export const repeatedTransfers: Rule<Found> = {
  kinds: {
    'transfer-repeated': {
      says: ['requested its transfer up to'],
      when: 'A leadership transfer did not take effect at once, so its request was sent again.',
      severity: 'note',
      isDetail: true,
    },
  },
  start({ faults }) {
    const mostRetries = new Map(faults.filter(isTransfer).map(({ path }) => [path, 0]));
    return {
      add(run) {
        for (const { entry, retries = 0 } of run.faults)
          if (retries > (mostRetries.get(entry) ?? Number.POSITIVE_INFINITY)) mostRetries.set(entry, retries);
      },
      finish: () =>
        [...mostRetries]
          .filter(([, retries]) => retries > 0)
          .map(([path, retries]) => ({ kind: 'transfer-repeated', path, mostRequests: retries + 1 })),
    };
  },
  word: ({ path, mostRequests }) => ({
    message: `${path} requested its transfer up to ${plural(mostRequests, 'time', 'times')}, and the leader may refuse clients during each attempt`,
    remedy: "To request it only once, add 'once: true'",
  }),
};
