import type { Animation } from '../animation.ts';

/** A message that is in flight, or has just arrived or been lost. */
export interface Flight {
  /** The index in `Animation.messages`. */
  readonly index: number;
  readonly from: number;
  readonly to: number;
  /** The words that identify the message in a command, such as `n1 n2 RequestVote`. */
  readonly id: string;
  /** The fraction of the way that it has travelled. */
  readonly progress: number;
  readonly isLost: boolean;
  readonly hasArrived?: true;
}

/** A lost message stays in the picture for this many message latencies. */
const LOSS_SHOWN = 0.8;
/** How far a message gets if it is lost as it leaves, or if the recording does not say when it arrives. */
const HALFWAY = 0.5;

/** Returns the messages that have been sent, and have not been delivered, after the first `row` trace rows. */
export function flightsAt({ messages, actors, latencyUs }: Animation, row: number, timeUs: number): readonly Flight[] {
  const { from, to, type, types, sentRow, endRow, sentUs, endUs, fate } = messages;
  const found: number[] = [];
  // A duplicate is listed where it is delivered, so the messages are not sorted.
  for (let index = 0; index < sentRow.length; index += 1) {
    if (sentRow[index]! >= row || from[index] === to[index] || from[index]! < 0 || to[index]! < 0) continue;
    const isOnItsWay = endRow[index] === -1 || endRow[index]! >= row;
    if (isOnItsWay || (fate[index]! > 1 && timeUs - endUs[index]! < LOSS_SHOWN * latencyUs)) found.push(index);
  }
  const counts = new Map<string, number>();
  return found
    .sort((a, b) => sentRow[a]! - sentRow[b]!)
    .map((index) => {
      const isLost = endRow[index] !== -1 && endRow[index]! < row;
      const name = `${actors[from[index]!]!.name} ${actors[to[index]!]!.name} ${types[type[index]!]}`;
      const nth = (counts.get(name) ?? 0) + (isLost ? 0 : 1);
      counts.set(name, nth);
      const [elapsedUs, totalUs] = [timeUs - sentUs[index]!, endUs[index]! - sentUs[index]!];
      const travelled = Number.isFinite(totalUs)
        ? elapsedUs / Math.max(1, totalUs)
        : Math.min(HALFWAY, elapsedUs / latencyUs);
      return {
        index,
        from: from[index]!,
        to: to[index]!,
        id: nth > 1 ? `${name} ${nth}` : name,
        progress: isLost ? HALFWAY : Math.min(1, travelled),
        isLost,
      };
    });
}

/** Adds a message that has just been delivered, unless it has no arrow or is among the flights already. */
export function withArrival({ messages }: Animation, flights: readonly Flight[], index = -1): readonly Flight[] {
  const [from = -1, to = -1] = [messages.from[index], messages.to[index]];
  if (from < 0 || to < 0 || from === to || flights.some((flight) => flight.index === index)) return flights;
  return [...flights, { index, from, to, id: '', progress: 1, isLost: false, hasArrived: true }];
}
