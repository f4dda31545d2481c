import { type Fault, messageDelayOf } from './faults.ts';
import type { Link } from './link.ts';
import type { Message } from './messages.ts';
import { firstOutside, isBetween } from './periods.ts';
import { sum } from './quantities.ts';
import type { Moment } from './trace.ts';

interface Schedule {
  /** When the first byte and the last byte leave the sender. */
  readonly startUs: number;
  readonly departureUs: number;
  /** When the last byte reaches the receiver's machine. */
  readonly arrivalUs: number;
  readonly deliveryUs: number;
}

/** A message with the bounds that its link puts on it. */
export interface Flight extends Message {
  readonly link: Link;
  /** The size, or 0 if the link is not limited or the message never entered its queue. */
  readonly bytes: number;
  /** Assumes that only the delivered messages occupy the link. */
  readonly earliest: Schedule;
  /** Assumes that lost messages occupy the link too. */
  readonly latest: Schedule;
}

/** Computes the bounds of one link's messages, which must be in the order of sending. */
export function flightsOf(link: Link, messages: readonly Message[]): Flight[] {
  const flights: Flight[] = [];
  for (const message of messages) {
    const { sent, deliveries, drops, faults } = message;
    const isRejected = drops[0]?.timeUs === sent.timeUs && drops[0].event.reason !== 'loss';
    const bytes = link.isLimitedAt(sent) && !isRejected ? JSON.stringify(sent.event.message).length : 0;
    const earliest = earliestSchedule(link, flights, sent, bytes, faults);
    const latest = latestSchedule(link, flights, sent, bytes, faults);
    flights.push({ sent, deliveries, drops, faults, link, bytes, earliest, latest });
  }
  return flights;
}

export function earliestSchedule(
  link: Link,
  earlier: readonly Flight[],
  sent: Moment,
  bytes = 0,
  faults: readonly Fault[] = [],
): Schedule {
  const ahead = earlier.findLast(({ deliveries }) => deliveries.length > 0);
  const startUs = Math.max(sent.timeUs, ahead?.earliest.departureUs ?? 0);
  const departureUs = link.speed.finish(startUs, bytes);
  const arrivalUs = departureUs + link.delayAt(sent).least + delayOf(faults, 'send');
  // A fault at `deliver` delays only one of two copies.
  const heldUs = link.chanceAt(sent, 'duplicate') > 0 ? 0 : delayOf(faults, 'deliver');
  return { startUs, departureUs, arrivalUs, deliveryUs: arrivalUs + heldUs };
}

export function latestSchedule(
  link: Link,
  earlier: readonly Flight[],
  sent: Moment,
  bytes = 0,
  faults: readonly Fault[] = [],
): Schedule {
  const startUs = Math.max(sent.timeUs, busyUntil(earlier.at(-1), sent));
  const departureUs = Math.ceil(link.speed.finish(startUs, bytes));
  const ownArrivalUs = departureUs + link.delayAt(sent).most + delayOf(faults, 'send');
  const ahead = link.isFifo ? earlier.findLast((flight) => holdsUp(flight, sent))?.latest : undefined;
  const resetsUs = link.isFifo ? latestResets(link, earlier, sent) : [];
  const arrivalUs = Math.max(ownArrivalUs, ahead?.arrivalUs ?? 0, ...resetsUs);
  const { waits } = link.receiver;
  const turnUs = firstOutside(waits, Math.max(arrivalUs, ahead?.deliveryUs ?? 0));
  return { startUs, departureUs, arrivalUs, deliveryUs: firstOutside(waits, turnUs + delayOf(faults, 'deliver')) };
}

/** The `message` faults of a flight that have this action. */
export function faultsThat(action: 'drop' | 'duplicate' | 'hold', { faults }: Flight): Fault[] {
  return faults.filter(({ entry }) => entry.message === action);
}

/** The sender's power cuts after a message was sent. What a node sends at the instant of its crash may have left. */
export function laterPowerCuts({ link, sent }: Flight): Fault[] {
  return link.sender.powerCuts.filter(({ timeUs }) => timeUs > sent.timeUs);
}

function busyUntil(previous: Flight | undefined, now: Moment): number {
  if (previous === undefined) return 0;
  const isQueueLost = laterPowerCuts(previous).some(({ place }) => place < now.place);
  return isQueueLost ? 0 : previous.latest.departureUs;
}

/** On a FIFO link, a message waits only for those that are still on their way to the same process. */
function holdsUp({ link, sent, drops }: Flight, now: Moment): boolean {
  if (drops[0]?.timeUs === sent.timeUs) return false;
  // A connection that is opened while the receiver is down belongs to the process that its first message reaches.
  if (link.isConnection && !link.receiver.hasProcessAt(sent) && drops.length === 0) return true;
  return !link.receiver.restarts.some((restart) => isBetween(restart, sent, now));
}

/** The latest arrival of each reset that was sent earlier. */
function latestResets(link: Link, earlier: readonly Flight[], now: Moment): number[] {
  const causes = link.resetCauses.filter(({ place }) => place < now.place);
  return causes.map((cause) => {
    const previous = earlier.findLast(({ sent }) => sent.place < cause.place);
    return Math.max(cause.timeUs, busyUntil(previous, cause)) + link.delayAt(cause).most;
  });
}

function delayOf(faults: readonly Fault[], trigger: 'send' | 'deliver'): number {
  const triggered = faults.filter(({ entry }) => trigger in entry.when!);
  return sum(triggered, messageDelayOf);
}
