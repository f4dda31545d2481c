import { describe, expect, it } from 'vitest';
import type { Level, TransactionModel } from '../../../../src/core/checkers/transactions/index.ts';
import { refutes, type SessionLevel } from '../../../../src/core/checkers/transactions/levels.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { sized } from '../../../size.ts';
import { pick, type Random, randomOf } from '../linearizability/generate.ts';
import { changeRead, type Isolation, type Step, Store } from './generate.ts';
import { judge } from './judge.ts';
import { isSerializable, isSnapshotIsolated } from './oracle.ts';

const HISTORIES = sized(600, 100_000);
const timeout = 30_000 + 10 * HISTORIES;

const isolations: readonly Isolation[] = ['atomic', 'early', 'snapshot', 'torn'];

function smallHistory(model: TransactionModel, seed: number): HistoryEvent[] {
  const random = randomOf(seed);
  const options = {
    model,
    isolation: isolations[seed % 4]!,
    clients: 2 + (seed % 3),
    transactions: 2 + (seed % 4),
    keys: 1 + (seed % 2),
    mostSteps: 3,
    fail: seed % 5 === 0 ? 0.2 : 0,
    info: seed % 7 < 2 ? 0.25 : 0,
    readAll: seed % 3 === 0,
  };
  const history = new Store(options, random).run();
  return seed % 6 === 5 ? changeRead(history, random, (value) => changed(value, random)) : history;
}

function changed(value: unknown, random: Random): unknown {
  if (!Array.isArray(value)) return pick(random, [null, 1, 2, 3, 4, 5]);
  return pick(random, [
    value.slice(0, -1),
    [...value].reverse(),
    [...value, value.length + 1],
    [...value, ...value.slice(0, 1)],
  ]);
}

/** Every read returns some write of its key. Such histories often have no cycle of known dependencies, but no order. */
function arbitraryReads(seed: number): HistoryEvent[] {
  const random = randomOf(seed);
  const size = { clients: 3 + (seed % 4), transactions: 4, keys: 2, mostSteps: 2, fail: 0, info: 0, readAll: true };
  const history = new Store({ ...size, model: 'rw-register', isolation: 'atomic' }, random).run();
  const steps = history.flatMap(({ type, value }) => (type === 'invoke' ? (value as Step[]) : []));
  const reread = ([f, key, value]: Step): Step => {
    const writes = steps.filter((step) => step[0] === 'w' && step[1] === key);
    return f === 'r' && writes.length > 0 ? [f, key, pick(random, writes)[2]] : [f, key, value];
  };
  return history.map((event) =>
    event.type === 'ok' ? { ...event, value: (event.value as Step[]).map(reread) } : event,
  );
}

/** The levels that can be checked by brute force. */
const oracles: readonly (readonly [Level | SessionLevel, (history: readonly HistoryEvent[]) => boolean])[] = [
  ['serializable', (history) => isSerializable(history, false)],
  ['strict-serializable', (history) => isSerializable(history, true)],
  ['snapshot-isolation', isSnapshotIsolated],
  ['strong-session-serializable', (history) => isSerializable(history, false, true)],
  ['strong-session-snapshot-isolation', (history) => isSnapshotIsolated(history, true)],
];

describe.each([
  ['lists', 'list-append', (seed: number) => smallHistory('list-append', seed)],
  ['registers', 'rw-register', (seed: number) => smallHistory('rw-register', seed)],
  ['registers with arbitrary reads', 'rw-register', arbitraryReads],
] as const)('%s against the oracle', { timeout }, (_, model, historyOf) => {
  it('a level is refuted exactly if no order explains the history', () => {
    const tallies = oracles.map(() => ({ good: 0, bad: 0 }));
    for (let seed = 0; seed < HISTORIES; seed++) {
      const history = historyOf(seed);
      const { anomalies, undecided } = judge(history, model);
      expect(undecided).toEqual([]);
      oracles.forEach(([level, oracle], index) => {
        const holds = oracle(history);
        tallies[index]![holds ? 'good' : 'bad']++;
        if (anomalies.some((anomaly) => refutes(anomaly, level)) !== holds) return;
        const events = history.map((event) => JSON.stringify(event)).join('\n');
        expect.fail(`seed ${seed}, ${level}: oracle ${holds}, found ${JSON.stringify(anomalies)} in\n${events}`);
      });
    }
    // Both verdicts must occur often enough to be meaningful.
    for (const { good, bad } of tallies) {
      expect(good).toBeGreaterThan(HISTORIES / 10);
      expect(bad).toBeGreaterThan(HISTORIES / 10);
    }
  });
});
