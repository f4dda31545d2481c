// Compares the counterexamples of small histories, whose values repeat, with a brute-force checker.
import { describe, expect, it } from 'vitest';
import { checkLinearizability } from '../../../../src/core/checkers/linearizability/index.ts';
import { modelNamed } from '../../../../src/core/models/registry.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { sized } from '../../../size.ts';
import { generateHistory, pick, type Random, randomOf } from './generate.ts';
import { operationsOf, oracle } from './oracle.ts';

const HISTORIES = sized(2000, 100_000);
/** In this rare history, a compare-and-set overlaps a write of the stale value, and depends on an earlier write. */
const OVERLAPPING_CAS = 52_532;
const SEEDS = [...Array.from({ length: HISTORIES }, (_, seed) => seed), OVERLAPPING_CAS];
const VALUES = [1, 2];

const model = modelNamed('cas-register')!;

function draw(random: Random) {
  const f = pick(random, ['read', 'read', 'write', 'write', 'write', 'cas']);
  if (f === 'cas') return { f, value: [pick(random, VALUES), pick(random, VALUES)] };
  return { f, value: f === 'write' ? pick(random, VALUES) : null };
}

/** Returns a read by a new process, which may well be stale. */
function readOf(value: number, { key, timeUs }: HistoryEvent): HistoryEvent[] {
  const read = { process: 100, f: 'read', key, timeUs };
  return [
    { ...read, type: 'invoke', value: null },
    { ...read, type: 'ok', value },
  ];
}

/** Returns the failing histories, each with the events of its counterexample. */
function failures(refusals: 'dropped' | 'observed') {
  return SEEDS.flatMap((seed) => {
    const random = randomOf(seed);
    const options = { clients: 2 + (seed % 2), operations: 10, keys: 1, draw, crash: seed % 4 === 0 ? 0.1 : 0 };
    const correct = generateHistory(model, options, random);
    const history = [...correct, ...readOf(pick(random, VALUES), correct.at(-1)!)];
    const { coreEvents } = checkLinearizability(history, model, { refusals, core: true });
    return coreEvents === null ? [] : { seed, history, listed: coreEvents };
  });
}

describe.each(['dropped', 'observed'] as const)('if refusals are %s', { timeout: 30_000 + HISTORIES }, (refusals) => {
  it('the listed operations are never linearizable, on their own or with any one other operation', () => {
    const cases = failures(refusals);
    expect(cases.length).toBeGreaterThan(HISTORIES / 10);
    for (const { seed, history, listed } of cases) {
      const isLinearizableWith = (events: readonly number[]) => {
        const part = history.filter((_, event) => listed.includes(event) || events.includes(event));
        return oracle(part, model, refusals);
      };
      expect(isLinearizableWith([]), `seed ${seed}`).toBe(false);
      const explaining = operationsOf(history, model, refusals).filter(({ calledAt, end }) =>
        isLinearizableWith([calledAt, history.indexOf(end!)]),
      );
      expect(explaining, `seed ${seed}`).toEqual([]);
    }
  });
});
