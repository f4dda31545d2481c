/** `TEST_SIZE=full` raises the number of seeds and cases in every test. The small size runs at least one case. */
const size = process.env.TEST_SIZE ?? 'small';
if (size !== 'small' && size !== 'full') throw new Error(`TEST_SIZE is '${size}', but must be small or full.`);

/** Returns the count, or the list of cases, for the size at which the tests run. */
export function sized<T>(small: T, full: T): T {
  return size === 'full' ? full : small;
}

/** Returns every `step`th case at the small size, and all cases at the full size. */
export function sampled<T>(cases: readonly T[], step: number, offset = 0): readonly T[] {
  const sample = cases.filter((_, index) => (index + offset) % step === 0);
  return sized(sample, cases);
}
