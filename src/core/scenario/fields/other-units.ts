// Units that a scenario does not accept. Only those with one meaning are listed: `mb/s` may be bits or bytes.

/** The spellings of a unit, an accepted unit, and how many of the latter it is worth, as a decimal. The default is 1. */
export type OtherUnit = readonly [spellings: RegExp, unit: string, worth?: string];

export const OTHER_DURATIONS: readonly OtherUnit[] = [
  [/^(ns|nsecs?|nanos|nanoseconds?)$/i, 'us', '0.001'],
  [/^([uµμ]s(ecs?)?|micros|microseconds?)$/i, 'us'],
  [/^(ms|msecs?|millis|milliseconds?)$/i, 'ms'],
  [/^(s|secs?|seconds?)$/i, 's'],
  [/^(mins?|minutes?)$/i, 'm'],
  [/^(h|hrs?|hours?)$/i, 'h'],
];

export const OTHER_RATES: readonly OtherUnit[] = [
  [/^\/ ?ms$/, '/s', '1000'],
  [/^(\/ ?(s|secs?|second)|ps|hz)$/i, '/s'],
  [/^\/ ?(m|min|minute)$/i, '/m'],
  [/^\/ ?(h|hr|hour)$/i, '/h'],
];

export const OTHER_DRIFTS: readonly OtherUnit[] = [
  [/^ppm$/i, 'ppm'],
  [/^ppb$/i, 'ppm', '0.001'],
];

export const OTHER_FACTORS: readonly OtherUnit[] = [[/^(X|times)$/, 'x']];

export const OTHER_BANDWIDTHS: readonly OtherUnit[] = [
  [/^B(ps|\/S|\/sec)$/, 'B/s'],
  [/^[Kk]B(ps|\/[Ss]|\/sec)$/, 'KB/s'],
  [/^MB(ps|\/S|\/sec)$/, 'MB/s'],
  [/^GB(ps|\/S|\/sec)$/, 'GB/s'],
  [/^KiB\/s$/, 'KB/s', '1.024'],
  [/^MiB\/s$/, 'MB/s', '1.048576'],
  [/^GiB\/s$/, 'GB/s', '1.073741824'],
  [/^(bps|bit\/s)$/, 'B/s', '0.125'],
  [/^([Kk]bps|Kb\/s|[Kk]bit(\/s)?)$/, 'KB/s', '0.125'],
  [/^(Mbps|Mb\/s|[Mm]bit(\/s)?)$/, 'MB/s', '0.125'],
  [/^(Gbps|Gb\/s|[Gg]bit(\/s)?)$/, 'MB/s', '125'],
];

export const OTHER_SIZES: readonly OtherUnit[] = [
  [/^(b|bytes?)$/, 'B'],
  [/^k[Bb]$/, 'KB'],
  [/^mb$/, 'MB'],
  [/^gb$/, 'GB'],
  [/^KiB?$/, 'KB', '1.024'],
  [/^MiB?$/, 'MB', '1.048576'],
  [/^GiB?$/, 'GB', '1.073741824'],
];

/** Writes a quantity in an accepted unit without rounding it, or returns null if its unit is not listed. */
export function converted(number: string, unit: string, others: readonly OtherUnit[]): string | null {
  const [, accepted, worth] = others.find(([spellings]) => spellings.test(unit)) ?? [];
  if (accepted === undefined) return null;
  return (worth === undefined ? number : number.replace(/[\d.]+/, (digits) => product(digits, worth))) + accepted;
}

/** Multiplies two unsigned decimals exactly. */
function product(a: string, b: string): string {
  const placesOf = (decimal: string): number => decimal.split('.')[1]?.length ?? 0;
  const places = placesOf(a) + placesOf(b);
  const digits = String(BigInt(a.replace('.', '')) * BigInt(b.replace('.', ''))).padStart(places + 1, '0');
  const point = digits.length - places;
  const fraction = digits.slice(point).replace(/0+$/, '');
  return digits.slice(0, point) + (fraction === '' ? '' : `.${fraction}`);
}
