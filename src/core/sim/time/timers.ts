import type { Timer } from '../events/event.ts';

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
