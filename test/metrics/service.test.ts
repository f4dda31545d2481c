import { describe, expect, it } from 'vitest';
import type { MeasuredEpisode } from '../../src/metrics/measured-episode.js';
import { answeredAt, episode, operation, serviceOf } from './runs.js';

const END = 10_000;

/** One operation answered every 100 µs from the first time to the last. */
function steady(...stretches: readonly (readonly [number, number])[]) {
  return stretches.flatMap(([from, to]) => {
    const count = Math.floor((to - from) / 100) + 1;
    return Array.from({ length: count }, (_, index) => answeredAt(from + 100 * index));
  });
}

describe('availability', () => {
  it('counts rejections as responses and excludes operations in flight at the end', () => {
    const service = serviceOf(
      [operation('ok'), operation('fail'), operation('info'), operation('ok'), operation(null)],
      END,
    );
    expect(service.availability()).toBe(0.75);
  });

  it('is null if no operation finished', () => {
    expect(serviceOf([operation(null)], END).availability()).toBeNull();
    expect(serviceOf([], END).hasOperations).toBe(false);
  });
});

describe('the first response after a fault', () => {
  const service = serviceOf(
    [
      operation('ok', { invokedUs: 900, endedUs: 1500 }),
      operation('ok', { invokedUs: 1000, endedUs: 3000 }),
      operation('fail', { invokedUs: 1200, endedUs: 2500 }),
      operation('info', { invokedUs: 1100, endedUs: 1200 }),
    ],
    END,
  );

  it('ignores operations that were already in flight', () => {
    expect(service.firstAnswerTo(1000)).toBe(2500);
    expect(service.firstAnswerTo(900)).toBe(1500);
  });

  it('is null if no later operation completed', () => {
    expect(service.firstAnswerTo(1300)).toBeNull();
  });
});

describe('Service.longestGapTouching (deprecated)', () => {
  const longest = (stretches: readonly (readonly [number, number])[], at: Partial<MeasuredEpisode>) =>
    serviceOf(steady(...stretches), END).longestGapTouching(episode(at));

  it('is the longest gap between responses that overlaps the episode', () => {
    const run = [
      [100, 2000],
      [2900, 5000],
      [6500, 10_000],
    ] as const;
    expect(longest(run, { startUs: 2000, endUs: 3000 })).toBe(900);
    expect(longest(run, { startUs: 2500, endUs: 2600 })).toBe(900);
    expect(longest(run, { startUs: 4900, endUs: 5100 })).toBe(1500);
    expect(longest(run, { startUs: 3000, endUs: 4000 })).toBe(100);
    expect(longest(run, { startUs: 2500, endUs: 7000 })).toBe(1500);
  });

  it('counts from the start of the run if there was no earlier response', () => {
    expect(longest([[800, 10_000]], { startUs: 200, endUs: 400 })).toBe(800);
  });

  it('is censored if the run ends during an outage', () => {
    expect(longest([[100, 2000]], { startUs: 2100, endUs: 3000 })).toBeNull();
    expect(longest([[100, 2000]], { startUs: 1900, endUs: null })).toBeNull();
    expect(serviceOf([], END).longestGapTouching(episode({ startUs: 10, endUs: 20 }))).toBeNull();
  });

  it('is not censored by the ordinary final gap of a healthy run', () => {
    expect(longest([[100, 9950]], { startUs: 2000, endUs: null })).toBe(100);
  });
});

describe('Service.availableShare (deprecated)', () => {
  it('excludes gaps longer than ten mean gaps', () => {
    const service = serviceOf(steady([100, 4000], [6000, 10_000]), END);
    expect(service.availableShare([episode({ startUs: 4000, endUs: 5500 })])).toBeCloseTo(0.8, 12);
  });

  it('includes the gaps at the start and end of the run', () => {
    const service = serviceOf(steady([2000, 8000]), END);
    expect(service.availableShare([])).toBeCloseTo(0.6, 12);
  });

  it('is 1 with ordinary gaps, and 0 or 1 without any', () => {
    expect(serviceOf(steady([100, 10_000]), END).availableShare([])).toBe(1);
    expect(serviceOf([answeredAt(50)], END).availableShare([])).toBe(1);
    expect(serviceOf([answeredAt(50), operation('info')], END).availableShare([])).toBe(0);
    expect(serviceOf([operation('info')], END).availableShare([])).toBe(0);
  });

  it('takes the mean gap from outside faults', () => {
    const operations = [...steady([100, 5000]), answeredAt(7000), answeredAt(9000)];
    const near = episode({ startUs: 5100, endUs: 9500 });
    expect(serviceOf(operations, END).meanGap([near])).toBe(100);
    expect(serviceOf(operations, END).meanGap([])).toBeCloseTo(8900 / 51, 9);
    expect(serviceOf(operations, END).meanGap([episode({ startUs: 0, endUs: null })])).toBeCloseTo(8900 / 51, 9);
  });
});

describe('slices', () => {
  it('contain every response once, including one at the last instant', () => {
    const service = serviceOf([answeredAt(0), answeredAt(2499), answeredAt(2500), answeredAt(END)], END);
    expect(service.slices(4)).toEqual([2, 1, 0, 1]);
  });
});
