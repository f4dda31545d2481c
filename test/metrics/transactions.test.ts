import { describe, expect, it } from 'vitest';
import { TransactionMeter } from '../../src/metrics/protocol/transactions.js';
import { FakeWorld, id } from '../checkers/fake-world.js';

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
