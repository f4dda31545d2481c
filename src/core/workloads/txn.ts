import { listAppend } from '../models/list-append.ts';
import type { Model } from '../models/model.ts';
import { rwRegister } from '../models/rw-register.ts';
import type { DrawSource, WorkloadDefinition } from './workload.ts';

/** The maximum number of steps in a transaction. */
const MAX_STEPS = 4;

/** After this many transactions, the oldest list is retired and a new list is started, so that lists stay short. */
const ROTATION = 12;

type Step = readonly [f: string, key: string, value: number | null];

/** Generates the steps of a transaction at random. Each `write` step has a unique value. */
function stepsFrom({ unique, keys, chance, item }: DrawSource, write: string): readonly Step[] {
  const firstValue = MAX_STEPS * (unique - 1) + 1;
  if (item !== undefined) return [[write, item, firstValue]];
  const oldest = Math.floor(unique / ROTATION);
  const dice = new Dice(chance);
  const length = 1 + dice.roll(MAX_STEPS);
  const steps: Step[] = [];
  while (steps.length < length) {
    const name = `x${oldest + dice.roll(keys) + 1}`;
    const reads = dice.roll(2) === 0;
    steps.push(reads ? ['r', name, null] : [write, name, firstValue + steps.length]);
  }
  return steps;
}

/** Each transaction reads what the one before it wrote. If two overlap, their reads show a lost update. */
function exploredWith(write: string): Pick<WorkloadDefinition, 'explored' | 'inTurn'> {
  const read = ['r', 'x1', null];
  const update = (value: number) => ({ f: 'txn', value: [read, [write, 'x1', value]] });
  return { explored: [[update(1)], [update(2)]], inTurn: [update(1), update(2), { f: 'txn', value: [read] }] };
}

/** Every appended value is unique, so a read shows which appends it saw, and in which order. */
export const txnWorkload: WorkloadDefinition = {
  name: 'txn',
  about:
    'Clients run transactions of up to four append and read operations on a few lists. The oldest list is regularly replaced with a new one to keep the lists short.',
  model: listAppend as unknown as Model,
  mix: { txn: 1 },
  ...exploredWith('append'),
  keySettings: ['count'],
  properties: ['strict-serializable'],
  optionalProperties: [
    'read-uncommitted',
    'read-committed',
    'repeatable-read',
    'snapshot-isolation',
    'serializable',
    'strong-session-snapshot-isolation',
    'strong-session-serializable',
  ],
  draw: (f, key, source) => ({ f, key, value: stepsFrom(source, 'append') }),
  updatedItems: (steps) => (steps as readonly Step[]).flatMap(([f, key]) => (f === 'r' ? [] : key)),
};

/** The `txn` workload under its Maelstrom name. */
export const txnListAppendWorkload: WorkloadDefinition = { ...txnWorkload, name: 'txn-list-append' };

export const txnRwRegisterWorkload: WorkloadDefinition = {
  ...txnWorkload,
  name: 'txn-rw-register',
  about:
    'Clients run transactions of up to four write and read operations on a few registers. The oldest register is regularly replaced with a new one.',
  model: rwRegister as unknown as Model,
  ...exploredWith('w'),
  draw: (f, key, source) => ({ f, key, value: stepsFrom(source, 'w') }),
};

/**
 * Derives several random integers from one uniform random number. The number has 52 random bits, and each integer
 * consumes a few of those bits.
 */
class Dice {
  private rest: number;

  constructor(chance: number) {
    this.rest = chance;
  }

  /** An integer in [0, sides). */
  roll(sides: number): number {
    const scaled = this.rest * sides;
    this.rest = scaled - Math.floor(scaled);
    return Math.floor(scaled);
  }
}
