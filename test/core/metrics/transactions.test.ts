import { describe, expect, it } from 'vitest';
import { transactions } from '../../../src/core/metrics/protocol/transactions.ts';
import { swept } from '../../relations/systems.ts';

describe('blocked-time', () => {
  const blockedBy = (fault: object, decisionTimeout = '2500ms') =>
    swept({
      protocol: { use: 'two-phase-commit', decisionTimeout, cooperative: false },
      clients: { count: 1, rate: '8/s' },
      run: { for: '3s', settle: '3s' },
      faults: [{ when: { send: 'Decision', nth: 7 }, ...fault }],
      expect: { metrics: { 'blocked-time.max': { atMost: '800ms' } } },
    });

  it('includes the wait before a participant asks for the decision', () => {
    const { verdict, metrics } = blockedBy({ isolate: 'sender', for: '2s' });
    expect(metrics['blocked-time']!.max).toBe(metrics['in-doubt-time']!.max);
    expect(verdict).toBe('fail');
  });

  it('meets its bound if the participant asks soon, and leaves out ordinary commits', () => {
    const { verdict, metrics } = blockedBy({ isolate: 'sender', for: '50ms' }, '100ms');
    expect(metrics['blocked-time']!.min).toBeGreaterThan(100);
    expect(verdict).toBe('pass');
  });

  it('lasts across a crash of the participant after its vote', () => {
    expect(blockedBy({ crash: 'receiver', for: '900ms' }).metrics['blocked-time']!.max).toBeGreaterThan(900);
  });
});

describe('the costs per transaction', () => {
  const COSTS = ['messages-per-transaction', 'acknowledgements-per-transaction', 'forced-writes-per-transaction'];
  const metricsWith = (voteYes: string) =>
    swept({
      protocol: { use: 'two-phase-commit', voteYes },
      nodes: 1,
      clients: { count: 1, rate: '10/s', mix: { transfer: 1 } },
      run: { for: '2s', settle: '2s' },
    }).metrics;

  it('leave out aborted transactions, and are defined as averages for a committed one', () => {
    const [withAborts, withoutAborts] = [metricsWith('50%'), metricsWith('100%')];
    expect(withAborts['abort-rate']!.mean).toBeGreaterThan(withoutAborts['abort-rate']!.mean!);
    for (const cost of COSTS) {
      expect(withAborts[cost]!.mean, cost).toBeGreaterThan(0);
      expect(withAborts[cost]!.mean, cost).toBe(withoutAborts[cost]!.mean);
      expect(transactions.metrics[cost]!.about).toMatch(/^The average .* a committed transaction/);
    }
  });
});
