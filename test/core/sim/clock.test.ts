import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { NodeClock } from '../../../src/core/sim/time/clock.ts';

const drift = fc.double({ min: -0.5, max: 1, noNaN: true });
const time = fc.integer({ min: 0, max: 1_000_000_000 });
const delay = fc.integer({ min: 0, max: 60_000_000 });

describe('a drifting clock', () => {
  it('has advanced by at least the delay, and barely more, when a timer expires', async () => {
    await fc.assert(
      fc.property(drift, time, delay, (rate, start, wait) => {
        const clock = new NodeClock(rate, 0);
        const end = start + clock.virtualDelay(wait);
        const shown = clock.localAt(end) - clock.localAt(start);
        expect(shown).toBeGreaterThanOrEqual(wait);
        expect(shown).toBeLessThanOrEqual(wait + 3);
      }),
      { numRuns: 20_000 },
    );
  });

  it('never goes backward, even when its rate changes', async () => {
    await fc.assert(
      fc.property(drift, fc.array(fc.tuple(fc.integer({ min: 0, max: 1_000_000 }), drift)), (first, changes) => {
        const clock = new NodeClock(first, 0);
        let now = 0;
        let shown = clock.localAt(0);
        for (const [passed, next] of changes) {
          now += passed;
          const before = clock.localAt(now);
          clock.addDrift(now, next);
          expect(before).toBeGreaterThanOrEqual(shown);
          expect(clock.localAt(now)).toBe(before);
          shown = before;
        }
      }),
    );
  });

  it('accumulates drifts, never stops, and returns to its own rate when they end', () => {
    const clock = new NodeClock(0, 0);
    for (const by of [-0.5, -0.5, -0.5]) clock.addDrift(0, by);
    expect(clock.rate).toBe(0.01);
    expect(clock.virtualDelay(1000)).toBe(100_000);
    for (const by of [0.5, 0.5]) clock.addDrift(0, by);
    expect(clock.rate).toBe(0.5);
    clock.addDrift(0, 0.5);
    expect(clock.rate).toBe(1);
  });

  it('is exact without drift', () => {
    const clock = new NodeClock(0, 0);
    expect(clock.localAt(123)).toBe(123);
    expect(clock.virtualDelay(456)).toBe(456);
  });
});
