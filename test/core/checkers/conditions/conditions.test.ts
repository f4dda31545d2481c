import { describe, expect, it } from 'vitest';
import { conditions } from '../../../../src/core/checkers/conditions/registry.ts';
import { MalformedHistory } from '../../../../src/core/checkers/linearizability/index.ts';
import type { Json } from '../../../../src/core/models/model.ts';
import { modelNamed, models } from '../../../../src/core/models/registry.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { draws, type GeneratorOptions, generateHistory, type Random, randomOf } from '../linearizability/generate.ts';
import { history, oneByOne } from './text.ts';

const named = (name: string) => conditions.find((condition) => condition.name === name)!;
const judge = (name: string, model: string, events: readonly HistoryEvent[]) =>
  named(name).judge(events, modelNamed(model)!, {});

/** The expected verdict of each condition on histories without concurrent operations. */
const cases: Readonly<Record<string, readonly (readonly [string, string, 'pass' | 'fail' | 'inconclusive'])[]>> = {
  'read-your-writes': [
    ['register', '0write:1 0read:1', 'pass'],
    ['register', '0write:1 0read', 'fail'],
    ['register', '0write:1 0write:2 0read:1', 'fail'],
    // A store may order the writes of two processes either way.
    ['register', '1write:1 0write:2 0read:1', 'pass'],
    ['register', '1write:1 0read', 'inconclusive'],
    ['register', '1write:1 2write:1 0write:2 0read:1', 'inconclusive'],
    ['register', '0write:1@x 0read@y', 'inconclusive'],
    ['cas-register', '0cas:[null,1] 0read', 'fail'],
    ['kv', '0put:"a" 0get:""', 'fail'],
    ['kv', '0append:"a" 1append:"b" 0get:"b"', 'fail'],
    ['kv', '0append:"a" 1append:"b" 0get:"ba"', 'pass'],
    ['kv', '0append:"a" 0put:"b" 0get:""', 'inconclusive'],
    ['set', '0add:1 1add:2 0read:[2]', 'fail'],
    ['set', '0add:1 1add:2 0read:[2,1]', 'pass'],
    ['log', '0append:1 0read:[]', 'fail'],
    ['counter', '0increment:2 1increment:3 0read:1', 'fail'],
    ['counter', '0increment:2 1increment:3 0read:2', 'pass'],
  ],
  'monotonic-reads': [
    ['register', '0write:1 0write:2 1read:2 1read:1', 'fail'],
    ['register', '0write:1 0write:2 1read:1 1read:2', 'pass'],
    ['register', '0write:1 0write:2 1read:2 2read:1', 'inconclusive'],
    ['register', '0write:1 1write:2 2read:2 2read:1', 'pass'],
    ['register', '0write:1 1write:2 2read:2 2read:1 2read:2', 'fail'],
    ['register', '0write:1 1read:1 1read', 'fail'],
    ['kv', '0append:"a" 0append:"b" 1get:"ab" 1get:"a"', 'fail'],
    ['set', '0add:1 0add:2 1read:[1,2] 1read:[2]', 'fail'],
    ['set', '0add:1 0add:2 1read:[2] 1read:[1,2]', 'pass'],
    ['log', '0append:1 0append:2 1read:[1] 1read:[2,1]', 'fail'],
    ['log', '0append:1 1read 1read:[1]', 'inconclusive'],
    ['set', '0add:1 1read:7 1read:[1]', 'inconclusive'],
    ['counter', '0increment 1read:1 1read:0', 'fail'],
    ['counter', '0increment:-1 1read:0 1read:-1', 'inconclusive'],
  ],
  'monotonic-writes': [
    ['set', '0add:1 0add:2 1read:[2]', 'fail'],
    ['set', '0add:1 0add:2 1read:[1]', 'pass'],
    ['set', '0add:1 2add:2 1read:[2]', 'pass'],
    ['log', '0append:1 0append:2 1read:[2,1]', 'fail'],
    ['log', '0append:1 0append:2 1read:[1,2]', 'pass'],
    ['log', '0append:1 1read:[]', 'inconclusive'],
  ],
  'eventual-convergence': [
    ['register', '0write:1 1read:1 2read', 'fail'],
    ['register', '0write:1 1read 2read 1read:1 2read:1', 'pass'],
    ['register', '0write:1 1read 1read:1', 'inconclusive'],
    ['register', '0read:1 1read:2 0write:1', 'inconclusive'],
    ['set', '0add:1 0add:2 1read:[1,2] 2read:[2,1]', 'pass'],
    ['set', '0add:1 0add:2 1read:[1,2] 2read:[1]', 'fail'],
  ],
  'counter-bounds': [
    ['counter', '0increment 0increment 1read:2', 'pass'],
    ['counter', '0increment 0increment 1read:3', 'fail'],
    ['counter', '0increment 0increment 1read:1', 'fail'],
    ['counter', '0increment:5 0increment:-2 1read:3', 'pass'],
    ['counter', '0increment:5 0increment:-2 1read:5', 'fail'],
    ['counter', '0increment', 'inconclusive'],
  ],
  'set-full': [
    ['set', '0add:1 0add:2 1read:[1,2]', 'pass'],
    ['set', '0add:1 0add:2 1read:[1]', 'fail'],
    ['set', '0add:1 0add:2 1read:[1] 1read:[1,2]', 'pass'],
    ['set', '0add:1 1read:[1,1]', 'fail'],
    ['set', '0add:1 1read:[1,3]', 'fail'],
    ['set', '1read:[1] 0add:1', 'fail'],
    ['log', '0append:1 1read:[1,1]', 'fail'],
    ['set', '0add:1', 'inconclusive'],
    ['set', '1read:[]', 'inconclusive'],
  ],
  'every-element': [
    ['queue', '0enqueue:1 0enqueue:2 1dequeue:2 1dequeue:1 1dequeue', 'pass'],
    ['queue', '0enqueue:1 0enqueue:2 1dequeue:2', 'pass'],
    ['queue', '0enqueue:1 0enqueue:2 1dequeue:2 1dequeue', 'fail'],
    ['queue', '0enqueue:1 1dequeue:1 2dequeue:1', 'fail'],
    ['queue', '0enqueue:1 0enqueue:1 1dequeue:1 2dequeue:1', 'pass'],
    ['queue', '1dequeue:1 0enqueue:1', 'fail'],
    ['queue', '0enqueue:1', 'inconclusive'],
  ],
  'constant-total': [
    ['bank', '0read:{"x":5,"y":5} 1read:{"x":2,"y":8}', 'pass'],
    ['bank', '0read:{"x":5,"y":5} 1read:{"x":2,"y":7}', 'fail'],
    ['bank', '0read:{"x":5,"y":5} 1read:{"x":11,"y":-1}', 'fail'],
    ['bank', '0read:{"x":5,"y":5}', 'inconclusive'],
  ],
  sequential: [
    ['register', '0write:1 1read', 'pass'],
    ['register', '0write:1 0read', 'fail'],
    ['register', '0write:1 1read:1 1read', 'fail'],
    // Each process sees its own write but never the other's, as in Lamport's two-register example.
    ['register', '0write:1@x 0read@y 1write:1@y 1read@x', 'fail'],
    ['register', '0write:1@x 0read@y 1write:1@y 1read:1@x', 'pass'],
    ['queue', '0enqueue:1 1dequeue', 'pass'],
  ],
};

// Conditions with their own model are tested in test/cli/check-workloads.long.test.ts.
describe.each(conditions.filter(({ model }) => model === undefined).map(({ name }) => name))('%s', (name) => {
  it.each(cases[name]!)('of a %s: %s: %s', (model, text, verdict) => {
    const result = judge(name, model, oneByOne(text));
    expect(result, result.detail).toMatchObject({ verdict });
    if (verdict === 'fail') expect(result.events.length).toBeGreaterThan(0);
    else expect(result.events).toEqual([]);
  });

  it('either rejects or checks every model, and always rejects malformed histories', () => {
    for (const model of models) {
      const condition = named(name);
      if (condition.refusal(model) !== null) continue;
      const [f] = Object.keys(model.operations);
      const broken = [{ process: 0, type: 'ok' as const, f: f!, key: '', value: null, timeUs: 0 }];
      expect(() => condition.judge(broken, model, {})).toThrow(MalformedHistory);
    }
  });

  it('never fails a history of a correct object', () => {
    let passed = 0;
    for (const model of models) {
      if (named(name).refusal(model) !== null) continue;
      for (let seed = 0; seed < 150; seed++) {
        const options: GeneratorOptions = {
          ...{ clients: 4, operations: 5 + (seed % 40), keys: 2, crash: (seed % 3) * 0.05, stopEarly: seed % 5 === 0 },
          draw: seed % 2 === 0 ? draws[model.name]! : unique(model.name),
        };
        const result = named(name).judge(generateHistory(model, options, randomOf(seed)), model, {});
        if (result.verdict === 'fail') expect.fail(`${model.name}, seed ${seed}: ${result.detail}`);
        if (result.verdict === 'pass') passed++;
      }
    }
    expect(passed).toBeGreaterThan(30);
  });
});

describe.each(['read-your-writes', 'monotonic-reads', 'monotonic-writes'])('%s', (name) => {
  it('never fails a sequentially consistent history', () => {
    let passed = 0;
    for (const model of models) {
      if (named(name).refusal(model) !== null) continue;
      for (let seed = 0; seed < 150; seed++) {
        const random = randomOf(seed);
        const options = { clients: 4, operations: 5 + (seed % 40), keys: 2, crash: 0, draw: unique(model.name) };
        const events = shifted(generateHistory(model, options, random), random);
        const { verdict, detail } = named(name).judge(events, model, {});
        if (verdict === 'fail') expect.fail(`${model.name}, seed ${seed}: ${detail}`);
        if (verdict === 'pass') passed++;
      }
    }
    expect(passed).toBeGreaterThan(30);
  });
});

/** Reorders the events while preserving the order within each process. */
function shifted(events: readonly HistoryEvent[], random: Random): HistoryEvent[] {
  const programs = [...new Set(events.map(({ process }) => process))].map((process) =>
    events.filter((event) => event.process === process),
  );
  return events.map(() => {
    const left = programs.filter(({ length }) => length > 0);
    return left[Math.floor(random() * left.length)]!.shift()!;
  });
}

/** Draws operations with unique values, so that each read identifies the write it saw. */
function unique(model: string): GeneratorOptions['draw'] {
  return (random, number) => {
    const drawn = draws[model]!(random, number);
    const isRead = drawn.f === 'read' || drawn.f === 'get' || drawn.f === 'dequeue';
    if (isRead || !['register', 'kv', 'set', 'log'].includes(model)) return drawn;
    const value: Json = drawn.f === 'cas' ? [number - 1, number] : model === 'kv' ? `<${number}>` : number;
    return { f: drawn.f, value };
  };
}

describe('concurrent operations', () => {
  it('may take effect in either order', () => {
    expect(
      judge('read-your-writes', 'register', history('1(write:1 0(write:2 0)write 1)write 0(read 0)read:1')),
    ).toMatchObject({ verdict: 'pass' });
    expect(
      judge('monotonic-reads', 'register', history('1(write:1 0(write:2 2(read 2)read:2 2(read 2)read:1')),
    ).toMatchObject({ verdict: 'pass' });
    expect(judge('counter-bounds', 'counter', history('0(increment 1(read 1)read:1'))).toMatchObject({
      verdict: 'pass',
    });
    expect(judge('counter-bounds', 'counter', history('0(increment 1(read 1)read:2'))).toMatchObject({
      verdict: 'fail',
    });
    expect(judge('set-full', 'set', history('0(add:1 1(read 1)read:[] 0)add 1(read 1)read:[1]'))).toMatchObject({
      verdict: 'pass',
    });
  });

  it('cannot bring back an overwritten value', () => {
    const flicker = '1(write:1 0(write:2 2(read 2)read:1 2(read 2)read:2 2(read 2)read:1';
    expect(judge('monotonic-reads', 'register', history(flicker))).toMatchObject({ verdict: 'fail' });
  });
});

describe('crashed operations', () => {
  it('may or may not have taken effect', () => {
    for (const read of ['1)read', '1)read:1']) {
      expect(judge('sequential', 'register', history(`0(write:1 0?write 1(read ${read}`))).toMatchObject({
        verdict: 'pass',
      });
    }
    expect(judge('counter-bounds', 'counter', history('0(increment 0?increment 1(read 1)read:1'))).toMatchObject({
      verdict: 'pass',
    });
    expect(judge('counter-bounds', 'counter', history('0(increment 0!increment 1(read 1)read:1'))).toMatchObject({
      verdict: 'fail',
    });
  });

  it('prevent a key from becoming quiescent while they are open', () => {
    const open = '0(write:1 1(read 1)read 2(read 2)read:1';
    expect(judge('eventual-convergence', 'register', history(open))).toMatchObject({ verdict: 'inconclusive' });
  });

  it.each([
    ['register', '0(write:1 0?write 1(read 1)read 2(read 2)read:1', 'inconclusive'],
    ['register', '0(write:1 0?write 3(write:2 3)write 1(read 1)read 2(read 2)read:2', 'fail'],
    ['set', '0(add:1 0?add 3(add:2 3)add 1(read 1)read:[2] 2(read 2)read:[1,2]', 'inconclusive'],
    ['set', '0(add:1 0?add 3(add:2 3)add 1(read 1)read:[1] 2(read 2)read:[1,2]', 'fail'],
  ])('may or may not explain why the last reads of a %s differ: %s: %s', (model, text, verdict) => {
    expect(judge('eventual-convergence', model, history(text))).toMatchObject({ verdict });
  });
});

describe('the violation message', () => {
  it.each([
    [
      'read-your-writes',
      'register',
      '0write:1 0write:2 0read:1',
      "process 0's read of x returned 1 at 0.006 s, although its own write 2 had completed at 0.004 s; the result is an older value, which the process wrote at 0.002 s",
    ],
    [
      'monotonic-reads',
      'register',
      '0write:1 0write:2 1read:2 1read:1',
      "process 1's read of x returned 1 at 0.008 s, although the same process had read 2 at 0.006 s; the later read returned an older value",
    ],
    [
      'monotonic-writes',
      'set',
      '0add:1 0add:2 1read:[2]',
      "process 1's read of x returned [2] at 0.006 s: it contains 2, but not 1, which process 0 had added earlier",
    ],
    [
      'eventual-convergence',
      'register',
      '0write:1 1read:1 2read',
      'after the last write of x, process 1 read 1 at 0.004 s, but process 2 read null at 0.006 s, and neither read again',
    ],
    [
      'counter-bounds',
      'counter',
      '0increment 0increment 1read:3',
      "process 1's read returned 3 at 0.006 s, but the counter must have been between 2 and 2",
    ],
    [
      'set-full',
      'set',
      '0add:1 0add:2 1read:[1]',
      "1 lost (2 elements, 1 reads, 0 stale, 0 never read); lost 2: process 1's read of x at 0.006 s and all later reads omit the element",
    ],
    [
      'sequential',
      'register',
      '0write:1 0read',
      "no order explains more than 1 operations; at that point, process 0's read of x → null conflicts with state 1",
    ],
  ])('of %s', (name, model, text, sentence) => {
    expect(judge(name, model, oneByOne(text)).detail).toBe(sentence);
  });
});
