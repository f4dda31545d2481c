// Writes durations in the syntax of scenarios, for generated files and for suggestions that a user can paste.

/** Writes microseconds in the largest unit that needs no fraction: `2101ms`, `3s`. */
export function asDuration(timeUs: number): string {
  if (timeUs === Number.POSITIVE_INFINITY) return 'forever';
  if (timeUs % 1_000_000 === 0) return asSeconds(timeUs);
  return timeUs % 1000 === 0 ? asMilliseconds(timeUs) : `${timeUs}us`;
}

/** Writes microseconds as seconds, such as `1.5s`. */
export function asSeconds(timeUs: number): string {
  return `${timeUs / 1_000_000}s`;
}

/** Writes microseconds as milliseconds, such as `0.5ms`. */
export function asMilliseconds(timeUs: number): string {
  return `${timeUs / 1000}ms`;
}

/** Writes a range in seconds if both ends are whole seconds, such as `1..2s`, and otherwise in milliseconds. */
export function asRange(fromUs: number, untilUs: number): string {
  if (fromUs % 1_000_000 === 0 && untilUs % 1_000_000 === 0) return `${fromUs / 1_000_000}..${asSeconds(untilUs)}`;
  return asRangeOfMilliseconds(fromUs, untilUs);
}

export function asRangeOfMilliseconds(fromUs: number, untilUs: number): string {
  return `${fromUs / 1000}..${asMilliseconds(untilUs)}`;
}
