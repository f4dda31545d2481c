import { describe, expect, it } from 'vitest';
import { checkLevel, type Level, type SessionLevel } from '../../../../src/core/checkers/transactions/index.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { randomOf } from '../linearizability/generate.ts';
import { type GeneratorOptions, Store } from './generate.ts';
import { judge } from './judge.ts';
import { historyOf, overlapping } from './notation.ts';

function namesOf(history: readonly HistoryEvent[]): readonly string[] {
  return judge(history, 'rw-register').anomalies.map(({ name }) => name);
}

function verdictOf(history: readonly HistoryEvent[], level: Level | SessionLevel, budget?: number): string {
  return checkLevel(judge(history, 'rw-register', budget === undefined ? {} : { budget }), level).verdict;
}

describe('two concurrent writers of the same registers', () => {
  const readAs = (reads: string): HistoryEvent[] => overlapping('w x 1, w y 1', 'w x 2, w y 2', reads);

  it('refute the levels above read committed if a read mixes their values', () => {
    expect(judge(readAs('r x 1, r y 2'), 'rw-register')).toMatchObject({
      strongest: 'read-committed',
      anomalies: [
        {
          name: 'no-snapshot-order',
          message: expect.stringContaining(
            'T3 read x as 1, so T2 wrote x before T1 or after that read; T3 read y as 2',
          ),
        },
      ],
    });
  });

  it.each(['r x 1, r y 1', 'r x 2, r y 2'])('may commit in either order: %s', (reads) => {
    expect(verdictOf(readAs(reads), 'strict-serializable')).toBe('pass');
  });
});

describe('a history without a cycle of known dependencies', () => {
  it('refutes only strict serializability if later reads disagree about the last write', () => {
    const writes = '0 invoke w x 1\n1 invoke w x 2\n0 ok\n1 ok\n2 invoke r x\n2 ok r x 1\n3 invoke r x';
    const history = historyOf(`${writes}\n3 ok r x 2`);
    expect(namesOf(history)).toEqual(['no-serial-order-realtime']);
    expect(verdictOf(history, 'strong-session-serializable')).toBe('pass');
    expect(namesOf(historyOf(`${writes}\n3 ok r x 1`))).toEqual([]);
  });

  it('refutes snapshot isolation if the writers in a write skew also append to one list', () => {
    const skew = (key: string): HistoryEvent[] =>
      overlapping('r x [], append y 1, append z 1', `r y [], append x 2, append ${key} 2`);
    expect(judge(skew('z'), 'list-append').strongest).toBe('read-committed');
    expect(judge(skew('other'), 'list-append').strongest).toBe('snapshot-isolation');
  });
});

describe('the search for an order', () => {
  function serial(size: Pick<GeneratorOptions, 'clients' | 'keys' | 'transactions'>): HistoryEvent[] {
    const options = { ...size, mostSteps: 4, fail: 0.01, info: 0.05 };
    return new Store({ ...options, model: 'rw-register', isolation: 'atomic' }, randomOf(1)).run();
  }

  it('does not exhaust a small budget on a long history of a serial store', () => {
    const history = serial({ clients: 30, keys: 5, transactions: 2000 });
    expect(verdictOf(history, 'strict-serializable', 100_000)).toBe('pass');
  });

  it('is inconclusive if the budget runs out', () => {
    const history = serial({ clients: 30, keys: 5, transactions: 100 });
    expect(verdictOf(history, 'serializable', 1)).toBe('inconclusive');
    expect(verdictOf(history, 'read-committed', 1)).toBe('pass');
    expect(verdictOf(history, 'serializable')).toBe('pass');
  });
});
