import { expect, it } from 'vitest';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Tally } from '../../../src/core/sim/tally.ts';

const [n1, n2, n3] = [0, 1, 2] as [NodeId, NodeId, NodeId];

it('a tally counts senders rather than messages, and counts those that agree', () => {
  const tally = new Tally<{ readonly value: number }>();
  expect(tally.hear(n1, { value: 7 })).toBe(1);
  expect(tally.hear(n1, { value: 7 })).toBe(1);
  expect(tally.hear(n2, { value: 8 })).toBe(1);
  expect(tally.hear(n3, { value: 7 })).toBe(2);
  expect(tally.hear(n1, { value: 8 })).toBe(2);
  expect(tally.size).toBe(3);
});
