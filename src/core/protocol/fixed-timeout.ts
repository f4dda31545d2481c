import { asRange } from '../base/text/written-durations.ts';
import type { Distribution } from '../sim/random/distribution.ts';

/**
 * Warns about an election timeout that is a fixed value instead of a range. A fixed value is typically the result of
 * copying a setting unchanged from a real system.
 */
export function fixedTimeoutWarnings(
  option: string,
  { min, max }: Distribution,
  nodes: number | null,
): readonly string[] {
  if (min !== max || nodes === 1) return [];
  const range = asRange(min, 2 * min);
  return [
    `'${option}' is a fixed value, so nodes time out together and elections can fail repeatedly. ` +
      `Write '${range}', or use 'preset: etcd' or 'preset: consul'. ` +
      'Both etcd and Consul choose a random timeout between one and two times their setting',
  ];
}
