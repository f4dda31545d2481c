// The law: a history that is linearizable from the value of `--initial` passes, and one that has lost that value fails.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { conditions } from '../../../src/checkers/conditions/registry.js';
import { checkHistory } from '../../../src/features/check/node/index.js';
import { models } from '../../../src/models/registry.js';
import { draws, generateHistory, randomOf } from '../../checkers/linearizability/generate.js';
import { temporaryDirectory } from '../../cli/binary.js';
import { sized } from '../../size.js';

const SEEDS = Array.from({ length: sized(4, 100) }, (_, seed) => seed);
const UPDATES = 10;
/** No operation produces these values, so their loss shows. */
const INITIAL = {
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

/** Observes the object alone, then updates it with distinct values, and then observes it until a queue is empty. */
function historyOf(model, seed) {
  const names = Object.keys(model.operations);
  const observer = model.firstInFirstOut?.takes ?? names.find((f) => model.operations[f].readOnly);
  const draw = (random, unique) => {
    if (unique >= UPDATES && observer !== undefined) return { f: observer, value: null };
    const { f, value } = draws[model.name](random, unique);
    if (f === 'cas' || f === 'append' || f === 'put') return { f: names[1], value: valueLike(model.initial, unique) };
    return { f, value: typeof value === 'number' ? unique : value };
  };
  const first = model.operations[observer]?.readOnly
    ? [{ process: 0, f: observer, key: model.perKey ? 'k0' : '' }]
    : [];
  const reading = first.flatMap((call) => [
    { ...call, type: 'invoke', value: null, timeUs: 0 },
    { ...call, type: 'ok', value: model.apply(model.initial, call).value, timeUs: 0 },
  ]);
  const options = { clients: 3, operations: 3 * UPDATES, keys: 1, crash: 0, draw };
  return [...reading, ...generateHistory(model, options, randomOf(seed))];
}

function valueLike(initial, unique) {
  return typeof initial === 'string' ? `v${unique}` : unique;
}

const cases = models.flatMap((model) => {
  const accepting = conditions.filter((each) => each.model === undefined && each.refusal(model) === null);
  return ['linearizable', ...accepting.map(({ name }) => name)].map((condition) => [model.name, condition, model]);
});

describe.each(cases)('with the model %s, %s', (name, condition, model) => {
  async function check(start, seed) {
    const file = join(temporaryDirectory(), 'history.ndjson');
    const events = historyOf({ ...model, initial: start }, seed);
    writeFileSync(file, events.map((event) => JSON.stringify(event)).join('\n'));
    return checkHistory(file, { model: name, condition: [condition], initial: JSON.stringify(INITIAL[name]) });
  }

  it('passes a history that begins with the initial value', async () => {
    for (const seed of SEEDS) {
      const { verdict, text } = await check(INITIAL[name], seed);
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
