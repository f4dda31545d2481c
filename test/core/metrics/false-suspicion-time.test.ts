import { describe, expect, it } from 'vitest';
import { FalseSuspicionTime } from '../../../src/core/metrics/protocol/false-suspicion-time.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';

const [a, b] = [0, 1] as unknown as [NodeId, NodeId];

describe('false suspicion time', () => {
  it('lasts until the suspicion is retracted or the run ends', () => {
    const wrong = new FalseSuspicionTime();
    wrong.suspects(a, b, true, 10);
    wrong.suspects(a, b, true, 12);
    wrong.trusts(a, b, 15);
    expect(wrong.totalUs).toBe(5);
    wrong.suspects(b, a, true, 20);
    wrong.runEnds(27);
    expect(wrong.totalUs).toBe(12);
  });

  it('starts when a correctly suspected node restarts', () => {
    const wrong = new FalseSuspicionTime();
    wrong.suspects(a, b, false, 10);
    wrong.restarts(b, 100);
    wrong.trusts(a, b, 103);
    wrong.restarts(b, 200);
    expect(wrong.totalUs).toBe(3);
  });

  it('pauses while the suspect is down, and ends when the observer crashes', () => {
    const wrong = new FalseSuspicionTime();
    wrong.suspects(a, b, true, 10);
    wrong.crashes(b, 14);
    wrong.restarts(b, 20);
    wrong.crashes(a, 23);
    wrong.restarts(a, 30);
    wrong.restarts(b, 40);
    wrong.runEnds(50);
    expect(wrong.totalUs).toBe(7);
  });
});
