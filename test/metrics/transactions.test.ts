import { describe, expect, it } from 'vitest';
import { TransactionMeter, transactions } from '../../src/metrics/protocol/transactions.js';
import { FakeWorld, id } from '../checkers/fake-world.js';
import { swept } from '../relations/systems.js';

const PARTICIPANT = id(1);

describe('blocked-time', () => {
  const blocked = () => {
    const world = new FakeWorld();
    const log = new TransactionMeter(world, { messages: [], acknowledgements: [] });
    const at = (timeUs: number) => {
      world.time = timeUs;
      return log;
    };
    at(100).onTransactionDoubted(PARTICIPANT, { transaction: 't' });
    return { log, at };
  };

  it('lasts from the inquiry to the decision, across a crash after a durable vote', () => {
    const { log, at } = blocked();
    expect(log.blockedTimes()).toEqual([null]);
    at(200).onCrash(PARTICIPANT);
    at(300).onRestart(PARTICIPANT);
    log.onTransactionDoubted(PARTICIPANT, { transaction: 't' });
    at(500).onTransactionDecided(PARTICIPANT, { transaction: 't', outcome: 'abort' });
    expect(log.blockedTimes()).toEqual([400]);
  });

  it('has no sample if a crash lost the vote before it was durable', () => {
    const { log, at } = blocked();
    at(200).onCrash(PARTICIPANT);
    expect(log.blockedTimes()).toEqual([null]);
    at(300).onRestart(PARTICIPANT);
    expect(log.blockedTimes()).toEqual([]);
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
