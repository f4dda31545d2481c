import { describe, expect, it } from 'vitest';
import { answeredAt, operation, serviceOf } from './runs.ts';

const END = 10_000;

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

describe('slices', () => {
  it('contain every response once, including one at the last instant', () => {
    const service = serviceOf([answeredAt(0), answeredAt(2499), answeredAt(2500), answeredAt(END)], END);
    expect(service.slices(4)).toEqual([2, 1, 0, 1]);
  });
});
