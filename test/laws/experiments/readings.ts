// What several experiments read from a recorded run.
import { groupBy, neighbours } from '../model/collections.ts';
import { linkName } from '../model/link-names.ts';
import type { TraceEvent } from '../model/trace.ts';
import type { Recording } from '../simulate.ts';

type Timed = Pick<TraceEvent, 'timeUs'>;

export function timesOf(events: readonly Timed[]): number[] {
  return events.map(({ timeUs }) => timeUs);
}

export function gapsOf(events: readonly Timed[]): number[] {
  return neighbours(events).map(([earlier, later]) => later.timeUs - earlier.timeUs);
}

export function durationOf({ timeUs, endUs }: Recording['faults'][number]): number {
  return endUs - timeUs;
}

/** The faults that one entry of `faults` has started. */
export function startsOf({ faults }: Recording, position: number): Recording['faults'] {
  return faults.filter(({ entry }) => entry === `faults[${position}]`);
}

export function eventsOn(run: Recording, kind: string, link: string): TraceEvent[] {
  return run.events(kind).filter((event) => linkName(event) === link);
}

export function sendsOf(run: Recording, type: string): TraceEvent[] {
  return run.events('send').filter(({ message }) => message.type === type);
}

/** The requests of the clients, grouped by operation. */
export function attemptsOf(run: Recording): TraceEvent[][] {
  const operationOf = ({ from, message }: TraceEvent) => `${from} ${message.session} ${message.sequence}`;
  return [...groupBy(sendsOf(run, 'Request'), operationOf).values()];
}

/** Names a case in the message of a failed expectation. */
export function labelOf(...parts: unknown[]): string {
  return parts.map((part) => JSON.stringify(part).replaceAll('"', '')).join(', ');
}
