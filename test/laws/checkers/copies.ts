import type { TraceLaw } from '../law.ts';
import { faultsThat } from '../model/flights.ts';
import { describe } from '../model/messages.ts';

export const copyLaws: readonly TraceLaw[] = [
  {
    name: 'copy-has-a-cause',
    statement:
      'A message arrives more than once only if a fault or a setting duplicates it, and never on a connection.',
    covers: ['network.duplicate', 'link.duplicate'],
    check({ flights }, claim) {
      for (const flight of flights.filter(({ deliveries }) => deliveries.length > 1)) {
        const { link, sent, deliveries } = flight;
        const causes = Math.ceil(link.chanceAt(sent, 'duplicate')) + faultsThat('duplicate', flight).length;
        const isExplained = !link.isConnection && deliveries.length <= 1 + causes;
        claim(isExplained, sent, () => `${describe(flight)} arrived ${deliveries.length} times`);
      }
    },
  },
  {
    name: 'duplicate-arrives-twice',
    statement: 'A duplicated message arrives twice, unless a copy is lost.',
    covers: ['link.duplicate', 'message'],
    check({ flights, settleUs }, claim) {
      for (const flight of flights) {
        const { link, sent, deliveries, drops, latest } = flight;
        const isDuplicated = link.chanceAt(sent, 'duplicate') === 1 || faultsThat('duplicate', flight).length > 0;
        if (!isDuplicated || link.isConnection || latest.deliveryUs > settleUs) continue;
        claim(deliveries.length !== 1 || drops.length > 0, sent, () => `${describe(flight)} arrived once`);
      }
    },
  },
];
