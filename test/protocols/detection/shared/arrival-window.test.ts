import { describe, expect, it } from 'vitest';
import {
  addInterval,
  deviationOf,
  deviationsAt,
  meanInterval,
  openWindow,
} from '../../../../src/protocols/detection/shared/arrival-window.ts';

/** Hayashibara et al. 2004, section 4.2. */
describe('the arrival window', () => {
  it('starts with two samples around the expected interval', () => {
    const window = openWindow(0, 100_000, 200);
    expect(meanInterval(window)).toBe(100_000);
    expect(deviationOf(window)).toBe(25_000);
  });

  it('computes the mean and deviation from the latest intervals only', () => {
    const window = openWindow(0, 100_000, 4);
    for (const interval of [5, 900_000, 90_000, 110_000, 80_000, 120_000]) addInterval(window, interval, 4);
    expect(meanInterval(window)).toBe(100_000);
    expect(deviationOf(window)).toBeCloseTo(Math.sqrt((2 * 10_000 ** 2 + 2 * 20_000 ** 2) / 4), 6);
    expect(window.deviations).toHaveLength(4);
  });

  it.each([
    [1, 1.281552],
    [3, 3.090232],
    [8, 5.612001],
  ])('reaches φ = %d at the expected number of standard deviations', (threshold, deviations) => {
    expect(deviationsAt(threshold)).toBeCloseTo(deviations, 4);
  });
});
