import type { SimulationEvent } from '../events/event.js';
import { hashName } from '../hash.js';
import type { Microseconds } from '../message.js';
import type { Handler } from '../node.js';

/**
 * A node's timer. Protocols reset timers far more often than timers expire, so resetting a timer to a later time leaves
 * its queued event in place. When that event is dequeued, it is requeued with the deadline and sequence number that the
 * reset assigned.
 */
export class Timer {
  readonly name: string;
  /** The key that distinguishes this timer from others with the same name, if any. */
  readonly about: string | number | undefined;
  /** The name of the handler method, and the method itself once it has been looked up. */
  readonly method: string;
  handler: Handler | null = null;
  /** The value that represents this timer in the trace hash. */
  readonly hash: number;
  active = false;
  /** When the timer was last set, in virtual time. */
  setUs: Microseconds = 0;
  /** The expiry time, in virtual time and in the node's local time. */
  deadline: Microseconds = 0;
  localDeadline: Microseconds = 0;
  sequence = 0;
  /** The queued event that represents this timer. */
  queued: SimulationEvent | null = null;
  /** A queued event that was superseded when the timer was reset to an earlier time. This event can be reused. */
  spare: SimulationEvent | null = null;

  constructor(name: string, about?: string | number) {
    this.name = name;
    this.about = about;
    this.method = `on${name}Timeout`;
    this.hash = hashName(name);
  }
}

/** A timer that is set. */
export type PendingTimer = Readonly<Pick<Timer, 'name' | 'about' | 'deadline'>>;

/** The timer names that have numeric keys. The numbering affects only the speed of a run. */
const nameNumbers = new Map<string, number>();
const MAX_NUMBERED_NAMES = 64;

/**
 * Builds a timer's key in `Machine.timersAbout`. A string and a number are different keys even if they print the same.
 * An integer, such as a request ID, gets a numeric key, because building and hashing a string is slower.
 */
export function timerKey(name: string, about: string | number): string | number {
  if (typeof about !== 'number') return `${name} ${JSON.stringify(about)}`;
  let number = nameNumbers.get(name);
  if (number === undefined && nameNumbers.size < MAX_NUMBERED_NAMES) {
    number = nameNumbers.size;
    nameNumbers.set(name, number);
  }
  return number !== undefined && about === (about | 0) ? about * MAX_NUMBERED_NAMES + number : `${name} ${about}`;
}
