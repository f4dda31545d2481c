// The law: a history that is linearizable from the value of `--initial` passes, and one that has lost that value fails.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { conditions } from '../../../src/core/checkers/conditions/registry.ts';
import type { Json, Model } from '../../../src/core/models/model.ts';
import { models } from '../../../src/core/models/registry.ts';
import { checkHistory } from '../../../src/tools/check/node/index.ts';
import { temporaryDirectory } from '../../cli/binary.ts';
import {
  draws,
  type GeneratorOptions,
  generateHistory,
  type Random,
  randomOf,
} from '../../core/checkers/linearizability/generate.ts';
import { sized } from '../../size.ts';

const SEEDS = Array.from({ length: sized(4, 100) }, (_, seed) => seed);
const UPDATES = 10;
/** No operation produces these values, so their loss shows. */
const INITIAL: Readonly<Record<string, Json>> = {
  register: 1000,
  'cas-register': 1000,
  kv: 'initial',
  counter: 1000,
  log: [1000, 1001],
  lock: { held: false, owner: null, token: 1000 },
  set: [1000, 1001],
  queue: [1000, 1001],
  bank: { a: 1000, b: 1000, c: 1000 },
};
/** By their definitions, these allow a loss that precedes everything that a process has read or written. */
const SESSION_GUARANTEES = ['read-your-writes', 'monotonic-reads'];

/** A lone read, then concurrent updates with distinct values, and then enough reads or dequeues to see them all. */
function historyOf(model: Model, seed: number) {
  const read = Object.keys(model.operations).find((f) => model.operations[f]!.readOnly);
  const observer = model.firstInFirstOut?.takes ?? read;
  const draw = (random: Random, unique: number) => {
    if (unique >= UPDATES && observer !== undefined) return { f: observer, value: null };
    const { f, value } = draws[model.name]!(random, unique);
    if (f === 'cas') return { f: 'write', value: unique };
    if (model.name === 'kv' && f !== read) return { f: 'put', value: `v${unique}` };
    return { f, value: typeof value === 'number' ? unique : value };
  };
  const generated = (clients: number, operations: number, draw: GeneratorOptions['draw']) =>
    generateHistory(model, { clients, operations, keys: 1, crash: 0, draw }, randomOf(seed));
  const reading = read === undefined ? [] : generated(1, 1, () => ({ f: read, value: null }));
  return [...reading, ...generated(3, 3 * UPDATES, draw)].map(({ timeUs: _, ...event }) => event);
}

const cases = models.flatMap((model) => {
  const accepting = conditions.filter((each) => each.model === undefined && each.refusal(model) === null);
  return ['linearizable', ...accepting.map(({ name }) => name)].map(
    (condition) => [model.name, condition, model] as const,
  );
});

describe.each(cases)('with the model %s, %s', (name, condition, model) => {
  async function check(start: Json, seed: number) {
    const file = join(temporaryDirectory(), 'history.ndjson');
    const events = historyOf({ ...model, initial: start }, seed);
    writeFileSync(file, events.map((event) => JSON.stringify(event)).join('\n'));
    return checkHistory(file, { model: name, condition: [condition], initial: JSON.stringify(INITIAL[name]) });
  }

  it('passes a history that begins with the initial value', async () => {
    for (const seed of SEEDS) {
      const { verdict, text } = await check(INITIAL[name]!, seed);
      expect(verdict, text).toBe('pass');
    }
  });

  if (SESSION_GUARANTEES.includes(condition)) return;

  it('fails a history that has lost it, or says that --initial has no effect', async () => {
    for (const seed of SEEDS) {
      const { verdict, text } = await check(model.initial, seed);
      expect(verdict, text).toBe(text.includes('--initial has no effect') ? 'pass' : 'fail');
    }
  });
});
