import type { TraceLaw } from '../law.ts';
import { earliestSchedule, type Flight, latestSchedule } from '../model/flights.ts';
import type { Link } from '../model/link.ts';
import type { Machine } from '../model/machine.ts';
import { actsAt, isBetween, touches } from '../model/periods.ts';
import { ROUNDING_US } from '../model/quantities.ts';
import type { Run } from '../model/run.ts';
import type { Row } from '../model/trace.ts';

/** An event at which a host may send a reset, with the bounds on the arrival of that reset. */
interface Cause {
  readonly row: Row;
  readonly earliestUs: number;
  readonly latestUs: number;
}

export const resetLaws: readonly TraceLaw[] = [
  {
    name: 'reset-needs-power',
    statement: 'Only a host that has power and no process sends a reset.',
    covers: ['crash'],
    check({ traffic }, claim) {
      for (const [link, flights] of traffic) {
        const causes = causesOf(link, flights);
        for (const reset of resetsOn(link)) {
          claim(
            causes.some((cause) => mayBePending(cause, reset)),
            reset,
            () => `nothing explains the reset ${link.name}`,
          );
        }
      }
    },
  },
  {
    name: 'reset-uses-link',
    statement: 'A reset waits for the queue and the least delay of its link, and a cut or total loss stops it.',
    covers: ['kill', 'link.delay', 'link.rate'],
    check({ traffic }, claim) {
      for (const [link, flights] of traffic) {
        const causes = causesOf(link, flights);
        for (const reset of resetsOn(link)) {
          const pending = causes.filter((cause) => mayBePending(cause, reset));
          if (pending.length === 0) continue;
          const isCarried = pending.some(({ row, earliestUs }) => carries(link, row) && earliestUs <= reset.timeUs);
          claim(isCarried, reset, () => `the reset ${link.name} bypassed its link`);
        }
      }
    },
  },
  {
    name: 'reset-keeps-order',
    statement: 'On a FIFO link, a reset never arrives after a message that was sent later.',
    covers: ['network.fifo'],
    check({ traffic }, claim) {
      for (const [link, flights] of traffic) {
        if (!link.isFifo) continue;
        for (const reset of resetsOn(link)) {
          const last = flights.findLast(({ deliveries }) => deliveries.some(({ place }) => place < reset.place));
          if (last === undefined) continue;
          const hasEndedSince = link.sender.outages.some((outage) => isBetween(outage, last.sent, reset));
          claim(hasEndedSince, reset, () => `the reset ${link.name} follows a message of the next process`);
        }
      }
    },
  },
  {
    name: 'host-sends-resets',
    statement: 'After a `kill` or a `stop`, a host with power closes its connections and refuses each message.',
    covers: ['kill', 'stop'],
    check(run, claim) {
      const { traffic, servers, endUs } = run;
      for (const [link, flights] of traffic) {
        const { sender, receiver } = link;
        if (!servers.includes(receiver)) continue;
        const lossy = link.degradations.filter(({ entry }) => 'loss' in entry || 'corrupt' in entry);
        const obstacles = [...link.cuts, ...lossy, ...sender.powerCuts, ...receiver.outages, ...receiver.stops];
        for (const cause of causesOf(link, flights)) {
          const { row, latestUs } = cause;

          const isRefusal = row.kind === 'crash' || hasReachedHost(row, run);
          const mayBeLost = latestUs >= endUs || obstacles.some((each) => touches(each, row.timeUs, latestUs));
          if (!keepsPortsClosed(sender, cause) || !isRefusal || mayBeLost) continue;
          claim(
            resetsOn(link).some((reset) => mayBePending(cause, reset)),
            row,
            () => `no reset ${link.name} arrived`,
          );
        }
      }
    },
  },
];

function resetsOn({ sender, receiver }: Link): Row[] {
  return receiver.rows('probe:reset').filter(({ event }) => event.peer === sender.name);
}

function causesOf(link: Link, flights: readonly Flight[]): Cause[] {
  return link.resetCauses.map((row) => {
    const earlier = flights.filter(({ sent }) => sent.place < row.place);
    return {
      row,
      earliestUs: earliestSchedule(link, earlier, row).deliveryUs - ROUNDING_US,
      latestUs: latestSchedule(link, earlier, row).deliveryUs + ROUNDING_US,
    };
  });
}

function mayBePending({ row, latestUs }: Cause, reset: Row): boolean {
  return row.place < reset.place && reset.timeUs <= latestUs;
}

function carries(link: Link, row: Row): boolean {
  return !link.isCutAt(row) && link.chanceAt(row, 'loss', 'corrupt') < 1;
}

/** A stop closes nothing if a crash or a disk failure ends the process first. */
function keepsPortsClosed(host: Machine, { row, latestUs }: Cause): boolean {
  const stops = host.stops.filter((stop) => {
    const end = host.next(stop, 'crash');
    return !host.hasProcessAt(stop) || (end !== undefined && host.closesConnectionsAt(end));
  });
  return [...host.kills, ...stops].some((fault) => actsAt(fault, row) && fault.endUs > latestUs);
}

/** The trace gives the reason `down` even if the link has corrupted or lost the message. */
function hasReachedHost(drop: Row, { flights }: Run): boolean {
  const { link, sent } = flights.find(({ drops }) => drops.includes(drop))!;
  const isInterrupted = [...link.cuts, ...link.sender.powerCuts].some((each) =>
    touches(each, sent.timeUs, drop.timeUs),
  );
  return drop.event.reason === 'down' && link.chanceAt(sent, 'corrupt') === 0 && !isInterrupted;
}
