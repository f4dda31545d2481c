/** Durations are in microseconds, bandwidths in bytes per microsecond, and rates in events per microsecond. */
const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  us: 1,
  ms: 1e3,
  s: 1e6,
  '%': 0.01,
  x: 1,
  'KB/s': 1e-3,
  '/s': 1e-6,
};

/** The simulator rounds each step to a whole microsecond, and these errors add up. */
export const ROUNDING_US = 60;

interface Bounds {
  readonly least: number;
  readonly most: number;
}

const parsed = new Map<string, Bounds>();

/** Reads a quantity such as `2ms`, `5%` or `1..3ms`. An omitted quantity is 0. */
export function bounds(text = '0'): Bounds {
  if (!parsed.has(text)) {
    const [, least, most = least, unit] = /^(-?\d+(?:\.\d+)?)(?:\.\.(\d+))?(.*)$/.exec(text) ?? [];
    const scale = UNITS[unit!];
    if (scale === undefined) throw new Error(`The laws cannot read '${text}'. Add its unit to UNITS.`);
    parsed.set(text, { least: Number(least) * scale, most: Number(most) * scale });
  }
  return parsed.get(text)!;
}

/** Reads a constant, or the lower end of a range. */
export function amount(text?: string): number {
  return bounds(text).least;
}

export function sum<T>(items: readonly T[], term: (item: T) => number): number {
  return items.reduce((total, item) => total + term(item), 0);
}

export function product<T>(items: readonly T[], factor: (item: T) => number): number {
  return items.reduce((total, item) => total * factor(item), 1);
}
