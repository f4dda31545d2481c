import type { TraceLaw } from '../law.ts';
import { faultsThat } from '../model/flights.ts';
import { describe } from '../model/messages.ts';
import { touches } from '../model/periods.ts';
import { ROUNDING_US } from '../model/quantities.ts';

export const delayLaws: readonly TraceLaw[] = [
  {
    name: 'never-early',
    statement: 'No message or copy arrives sooner than the queue, the rate and the least delay of its link allow.',
    covers: ['network.latency', 'network.bandwidth', 'link.delay', 'link.rate', 'message'],
    check({ flights }, claim) {
      for (const flight of flights) {
        const dueUs = flight.earliest.deliveryUs;
        for (const delivery of flight.deliveries) {
          claim(delivery.timeUs >= dueUs - ROUNDING_US, delivery, () => `${describe(flight)} arrived before ${dueUs}`);
        }
      }
    },
  },
  {
    name: 'never-late',
    statement: 'A message that is not lost or held is delivered as soon as its link and its receiver allow.',
    covers: ['network.latency', 'network.bandwidth', 'link.delay', 'link.rate', 'link.jitter', 'link.reorder'],
    check({ flights, endUs }, claim) {
      for (const flight of flights) {
        const { link, sent, deliveries, drops, latest } = flight;
        if (faultsThat('hold', flight).length > 0) continue;
        // The trace records some drops at the time when the message would have arrived, which may be after the run.
        const failures = [...link.receiver.outages, ...link.sender.powerCuts];
        const mayBeLost = drops.length > 0 || failures.some((each) => touches(each, sent.timeUs, latest.deliveryUs));
        if (deliveries.length === 0 && mayBeLost) continue;
        const timeUs = deliveries[0]?.timeUs ?? endUs;
        claim(
          timeUs <= latest.deliveryUs + ROUNDING_US,
          { timeUs },
          () => `${describe(flight)} was due by ${latest.deliveryUs}`,
        );
      }
    },
  },
];
