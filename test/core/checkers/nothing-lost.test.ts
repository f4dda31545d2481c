import { expect, it } from 'vitest';
import { nothingLost } from '../../../src/core/checkers/nothing-lost.ts';

const SECOND = 1_000_000;

/** A client adds the numbers 1 to 10, one per second, and then reads. The settle phase begins at 4 s. */
it.each([
  [2, 'fail'],
  [6, 'fail'],
  [8, 'pass'],
])('judges a client that never stops writing, if its latest read lacks the write at %i s', (missing, expected) => {
  let nowUs = 0;
  let verdict = 'pass';
  const check = nothingLost.create({
    model: { initial: [], operations: { read: { readOnly: true } } },
    world: { servers: [0], clients: [0], now: () => nowUs, nameOf: String },
    settleAtUs: 4 * SECOND,
    violate: () => (verdict = 'fail'),
    inconclusive: () => (verdict = 'inconclusive'),
  } as never) as Record<string, (...values: unknown[]) => void>;
  const numbers = Array.from({ length: 10 }, (_, index) => index + 1);
  for (const value of numbers) {
    nowUs = value * SECOND;
    check.onInvoke!(0, { process: 0, f: 'add', value });
    check.onOk!(0, { process: 0 });
  }
  check.onInvoke!(0, { process: 0, f: 'read' });
  check.onOk!(0, { process: 0, value: numbers.filter((value) => value !== missing) });
  check.onEnd!();
  expect(verdict).toBe(expected);
});
