// Two restarts can count as one outage. The report must say so, but must not explain away a real outage.
import { describe, expect, it } from 'vitest';
import { swept } from './swept.ts';

const ROLLOUT = '{ at: 2s, deploy: all, every: 3s, down: 500ms, for: forever }';
const SEED_WITH_RARE_READS = 14;
/** One restart interrupts the service for less than this. */
const ONE_RESTART_MS = 1500;

function outageOf(faults: string, { clients = 'rate: 5/s', seed = SEED_WITH_RARE_READS } = {}) {
  const text = `protocol: two-phase-commit
clients: { count: 1, ${clients} }
run: { for: 10s, settle: 1s }
faults: [${faults}]`;
  const { metrics, runs } = swept(text, [seed]);
  return { lengthMs: metrics['longest-outage']!.max!, cause: runs[0]!.explanation?.obstacle };
}

describe('an outage that joins two steps of a rolling restart', () => {
  it('keeps its length, and says that other operations succeeded in between', () => {
    const { lengthMs, cause } = outageOf(ROLLOUT);
    expect(lengthMs).toBeGreaterThan(ONE_RESTART_MS);
    expect(cause).toMatch(/^participant3 was down.* joins 2 interruptions, because c1 sent no 'read'/);
    expect(cause).toMatch(/\d+ other operations succeeded.*clients\.rate.*clients\.mix.*separate fault/);
  });

  it.each(['rate: 40/s', 'rate: 5/s, mix: { read: 1, transfer: 1 }'])('is divided by the advised %s', (clients) => {
    expect(outageOf(ROLLOUT, { clients }).lengthMs).toBeLessThan(ONE_RESTART_MS);
  });

  it('is divided by the advised separate faults', () => {
    const crashes = ['2s', '5s', '8s'].map((at, index) => `{ at: ${at}, crash: participant${index + 1}, for: 500ms }`);
    expect(outageOf(crashes.join(', ')).lengthMs).toBeLessThan(ONE_RESTART_MS);
  });

  it('does not advise separate faults if they would be too close to count separately', () => {
    const { cause } = outageOf('{ at: 2s, deploy: all, every: 1s, down: 400ms, for: forever }', { seed: 7 });
    expect(cause).toContain('joins 3 interruptions');
    expect(cause).not.toContain('separate fault');
  });

  it('is not called slow service if the servers restart at once', () => {
    const { cause } = outageOf('{ at: 2s, deploy: all, every: 2s, for: forever }', { seed: 1 });
    expect(cause).toContain('joins 2 interruptions');
    expect(cause).not.toContain('slowed');
  });
});

it('does not divide an outage if reads also fail between the restarts', () => {
  const faults = `${ROLLOUT}, { at: 2s, isolate: participant3, for: 7s }`;
  const { lengthMs, cause } = outageOf(faults, { clients: 'rate: 40/s' });
  expect(lengthMs).toBeGreaterThan(2 * ONE_RESTART_MS);
  expect(cause).not.toContain('interruptions');
});
