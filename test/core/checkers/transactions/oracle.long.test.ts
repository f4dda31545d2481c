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

/** Returns true if every acknowledged append appears in some read. */
function everythingWasRead(history: readonly HistoryEvent[]): boolean {
  const steps = history.flatMap(({ type, value }) => (type === 'ok' ? (value as Step[]) : []));
  const read = new Set(steps.flatMap(([f, , value]) => (f === 'r' ? (value as readonly unknown[]) : [])));
  return steps.every(([f, , value]) => f === 'r' || read.has(value));
}

/** The levels that can be checked by brute force. */
const oracles: readonly (readonly [Level | SessionLevel, (history: readonly HistoryEvent[]) => boolean])[] = [
  ['serializable', (history) => isSerializable(history, false)],
  ['strict-serializable', (history) => isSerializable(history, true)],
  ['snapshot-isolation', isSnapshotIsolated],
  ['strong-session-serializable', (history) => isSerializable(history, false, true)],
  ['strong-session-snapshot-isolation', (history) => isSnapshotIsolated(history, true)],
];

describe.each(['list-append', 'rw-register'] as const)('%s histories against the oracle', { timeout }, (model) => {
  it('a level is refuted only if no order explains the history, and for lists always then', () => {
    const tallies = oracles.map(() => ({ good: 0, bad: 0, missed: 0 }));
    for (let seed = 0; seed < HISTORIES; seed++) {
      const history = smallHistory(model, seed);
      const { anomalies } = judge(history, model);
      oracles.forEach(([level, oracle], index) => {
        const tally = tallies[index]!;
        const holds = oracle(history);
        const isRefuted = anomalies.some((anomaly) => refutes(anomaly, level));
        tally[holds ? 'good' : 'bad']++;
        if (!holds && !isRefuted) tally.missed++;
        // Lists reveal the full order, except that snapshot isolation leaves unread appends unordered.
        const mayMiss =
          model === 'rw-register' || (level.endsWith('snapshot-isolation') && !everythingWasRead(history));
        if (isRefuted !== holds || (!holds && mayMiss)) return;
        const events = history.map((event) => JSON.stringify(event)).join('\n');
        expect.fail(`seed ${seed}, ${level}: oracle ${holds}, found ${JSON.stringify(anomalies)} in\n${events}`);
      });
    }
    // Both verdicts must occur often enough to be meaningful, and most register violations must be found.
    for (const { good, bad, missed } of tallies) {
      expect(good).toBeGreaterThan(HISTORIES / 5);
      expect(bad).toBeGreaterThan(HISTORIES / 10);
      expect(missed).toBeLessThan(bad / (model === 'list-append' ? 100 : 8));
    }
    if (HISTORIES > 1000)
      console.log(
        model,
        HISTORIES,
        JSON.stringify(Object.fromEntries(oracles.map(([level], index) => [level, tallies[index]]))),
      );
  });
});
