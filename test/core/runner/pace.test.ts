import { describe, expect, it } from 'vitest';
import { RunawayGuard } from '../../../src/core/runner/checks/runaway-guard.ts';

/** Processes a number of events at one instant while as many others are queued. */
function burst(nodes: number, events: number): () => void {
  const pace = new RunawayGuard(nodes);
  return () => {
    for (let event = 0; event < events; event += 1) pace.check(1000, { pending: events });
  };
}

describe('the event rate limit', () => {
  it('allows a thousand nodes to exchange messages at once', () => {
    expect(burst(1000, 999_000)).not.toThrow();
  });

  it('detects a flood if five nodes send as many', () => {
    expect(burst(5, 999_000)).toThrow(
      'virtual time stopped advancing at 0.001 s: 200000 events occurred at one instant',
    );
    expect(burst(5, 1_100_000)).toThrow('1000000 events are pending');
  });
});
