import type { TraceLaw } from '../law.ts';
import { neighbours } from '../model/collections.ts';
import { type Flight, faultsThat } from '../model/flights.ts';
import { describe } from '../model/messages.ts';
import { isBetween } from '../model/periods.ts';
import { follows } from './sends.ts';

export const orderLaws: readonly TraceLaw[] = [
  {
    name: 'fifo-keeps-order',
    statement: 'A FIFO link delivers messages in the order of sending, except for one that `message: hold` removes.',
    covers: ['network.fifo', 'network.links.fifo'],
    check({ traffic }, claim) {
      for (const flights of traffic.values()) {
        for (const [earlier, later] of neighbours(flights.filter(isOrdered))) {
          const delivery = later.deliveries[0]!;
          claim(earlier.deliveries[0]!.place < delivery.place, delivery, () => `${describe(earlier)} was overtaken`);
        }
      }
    },
  },
  {
    name: 'fifo-ends-with-process',
    statement: 'A message on a FIFO link never reaches a later process than the one to which it was sent.',
    covers: ['network.fifo'],
    check({ flights }, claim) {
      for (const flight of flights.filter(isOrdered)) {
        const delivery = flight.deliveries.at(-1)!;
        const hasCrashed = flight.link.receiver.outages.some((outage) => isBetween(outage, flight.sent, delivery));
        claim(!hasCrashed, delivery, () => `${describe(flight)} reached a later process`);
      }
    },
  },
  {
    name: 'message-stays-on-its-connection',
    statement: 'A message is lost if its sender learns of a disconnection while the message waits for a sync.',
    check({ flights }, claim) {
      for (const flight of flights.filter(outlivesConnection))
        claim(flight.deliveries.length === 0, flight.sent, () => `${describe(flight)} arrived`);
    },
  },
  {
    name: 'no-silent-gap',
    statement: 'After a loss on a connection, the receiver learns of the disconnection before it gets another message.',
    check({ traffic, servers }, claim) {
      for (const [{ isConnection, sender, receiver }, all] of traffic) {
        if (!isConnection || !servers.includes(receiver)) continue;
        const flights = all.filter((flight) => !outlivesConnection(flight));
        const disconnections = receiver.rows('probe:disconnect').filter(({ event }) => event.peer === sender.name);
        const notices = [...disconnections, ...receiver.outages];
        for (const [earlier, later] of neighbours(flights.filter(isOrdered))) {
          if (flights.indexOf(later) === flights.indexOf(earlier) + 1) continue;
          const isNoticed = notices.some((notice) => isBetween(notice, earlier.deliveries[0]!, later.deliveries[0]!));
          claim(isNoticed, later.deliveries[0]!, () => `${describe(later)} follows a loss`);
        }
      }
    },
  },
];

/** True for a delivered message whose link promises an order. `hold` has no effect on a connection. */
function isOrdered(flight: Flight): boolean {
  const { link, deliveries } = flight;
  return link.isFifo && deliveries.length > 0 && (link.isConnection || faultsThat('hold', flight).length === 0);
}

function outlivesConnection({ link: { isConnection, sender, receiver }, sent }: Flight): boolean {
  if (!isConnection || sent.event.message.type !== 'Saved') return false;
  const write = sender.rows('probe:write').find((row) => follows(sent, row))!;
  return sender.rows('probe:disconnect').some((row) => row.event.peer === receiver.name && isBetween(row, write, sent));
}
