import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sequential } from '../../../src/core/checkers/conditions/sequential.ts';
import { checkLinearizability } from '../../../src/core/checkers/linearizability/index.ts';
import type { Json, Model } from '../../../src/core/models/model.ts';
import { erased, modelNamed } from '../../../src/core/models/registry.ts';
import { sized } from '../../size.ts';
import { sequentialOracle } from './conditions/sequential-oracle.ts';
import { history, oneByOne } from './conditions/text.ts';
import { generateHistory, pick, type Random, randomOf } from './linearizability/generate.ts';
import { mutations } from './linearizability/mutate.ts';
import { oracle } from './linearizability/oracle.ts';
import { done, reads, userModels, writes } from './user-models.ts';

const cases = fc.record({
  seed: fc.noBias(fc.nat()),
  clients: fc.integer({ min: 1, max: 4 }),
  operations: fc.integer({ min: 3, max: 8 }),
  keys: fc.integer({ min: 1, max: 3 }),
  crash: fc.constantFrom(0, 0.1, 0.25),
  stopEarly: fc.boolean(),
  mutate: fc.constantFrom(...mutations),
  refusals: fc.constantFrom('dropped', 'observed'),
});

describe.each(userModels)('a $model.name', ({ model, values }) => {
  const draw = (random: Random) => {
    const f = pick(random, Object.keys(model.operations));
    return { f, value: pick(random, values[f] ?? [null]) };
  };

  it('gets the same verdicts as a brute-force search', async () => {
    const verdicts = new Set<string>();
    const property = fc.property(cases, ({ seed, mutate, refusals, ...options }) => {
      const random = randomOf(seed);
      const events = mutate(generateHistory(model, { ...options, draw, alwaysKeyed: true }, random), random);
      const { verdict } = checkLinearizability(events, model, { refusals, core: true });
      expect(verdict).toBe(oracle(events, model, refusals) ? 'linearizable' : 'not-linearizable');
      const weaker = sequential.judge(events, model, { refusals }).verdict;
      expect(weaker).toBe(sequentialOracle(events, model, refusals) ? 'pass' : 'fail');
      verdicts.add(weaker);
    });
    await fc.assert(property, { seed: 1, numRuns: sized(100, 20_000) });
    expect(verdicts.size).toBe(2);
  });
});

const modelCalled = (name: string) => userModels.find((each) => each.model.name === name)!.model;
const verdictOf = (text: string, model: Model) => checkLinearizability(history(text), model).verdict;
const repeated = (length: number, text: (index: number) => string) =>
  Array.from({ length }, (_, index) => text(index)).join(' ');

describe('a derived model', () => {
  const queue = modelNamed('queue')!;
  const bounded = modelCalled('queue with a capacity');
  const longStart = repeated(500, (value) => `0(enqueue:${value} 0)enqueue 0(dequeue 0)dequeue:${value}`);

  it('has its `apply` used in a long history', () => {
    const full = `${longStart} 0(enqueue:-1 0)enqueue 0(enqueue:-2 0)enqueue`;
    expect(sequential.judge(history(`${full} 0(enqueue:-3 0)enqueue`), bounded, {}).verdict).toBe('fail');
    expect(verdictOf(`${full} 0(enqueue:-3 1(dequeue 0)enqueue 1)dequeue:-1`, bounded)).toBe('linearizable');
  });

  describe('in a history that only the inherited shortcuts can decide', () => {
    const puts = repeated(30, (pair) => `0(enqueue:"a${pair}" 1(enqueue:"b${pair}" 0)enqueue 1)enqueue`);
    const takes = repeated(30, (pair) => `0(dequeue 0)dequeue:"b${pair}" 0(dequeue 0)dequeue:"a${pair}"`);
    const check = (text: string, apply: Model['apply'], more = {}) =>
      checkLinearizability(history(text), { ...queue, apply, ...more }, { budget: 20_000 });

    it('passes or fails if they hold, and a failure names that assumption', () => {
      const endingWith = (last: string) =>
        check(`${puts} ${takes} 0(dequeue 0)dequeue:${last}`, (state, operation) => queue.apply(state, operation));
      expect(endingWith('null').verdict).toBe('linearizable');
      expect(endingWith('99').violation!.message).toContain('any search hints hold');
    });

    it('also fails if `observed` decodes the results', () => {
      const observed = (f: string, value: string) => (f === 'dequeue' ? value.slice(1) : undefined);
      const text = `${puts} ${takes.replaceAll(':"', ':"+')} 0(dequeue 0)dequeue:"+c"`;
      expect(check(text, queue.apply, { observed }).verdict).toBe('not-linearizable');
    });

    it('does not fail if they reject correct histories', () => {
      const urgentFirst: Model['apply'] = (state, operation) =>
        operation.value === 'urgent' ? done(['urgent', ...(state as Json[])]) : queue.apply(state, operation);
      const urgent = '0(enqueue:"urgent" 0)enqueue 0(dequeue 0)dequeue:"urgent"';
      expect(check(`${puts} ${urgent} ${takes}`, urgentFirst).verdict).toBe('inconclusive');
    });
  });

  it('does not fail if only an operation with an unknown outcome breaks the shortcuts', () => {
    const log = modelNamed('log')!;
    const trimmed: Model = {
      ...log,
      operations: { ...log.operations, trim: writes },
      apply: (state, operation) =>
        operation.f === 'trim' ? done((state as Json[]).slice(1)) : log.apply(state, operation),
    };
    const appends = repeated(30, (pair) => `0(append:"a${pair}" 1(append:"b${pair}" 0)append 1)append`);
    const entries = repeated(30, (pair) => `"b${pair}" "a${pair}"`).split(' ');
    const events = history(`${appends} 2(trim 2?trim 0(read 0)read:[${entries.slice(1)}]`);
    expect(checkLinearizability(events, trimmed, { budget: 20_000 }).verdict).toBe('inconclusive');
  });

  it('may have states that the inherited shortcuts cannot read', () => {
    const model: Model = {
      ...modelNamed('kv')!,
      initial: null,
      apply: (state, { f, value }) => (f === 'get' ? done(state, state) : done(value as Json)),
    };
    expect(verdictOf('0(put:null 0)put 0(put:"a" 0)put 0(get 0)get:"a"', { ...model, problemWith: () => null })).toBe(
      'linearizable',
    );
  });
});

it('a failure names its assumption if the entries of a Set have too many orders', () => {
  const messageAfter = (pairs: number) => {
    const adds = repeated(pairs, (pair) => `0(add:"a${pair}" 1(add:"b${pair}" 0)add 1)add`);
    const events = history(`${adds} 0(has:"a0" 0)has:false`);
    return checkLinearizability(events, modelCalled('Set of members'), { budget: 50_000 }).violation!.message;
  };
  expect(messageAfter(15)).toContain('this assumes that the order');
  expect(messageAfter(1)).not.toContain('assumes');
  expect(messageAfter(1)).toContain('["a0","b0"]');
});

describe('a model that cannot be searched', () => {
  class Hidden {
    #count = 0;
    add() {
      this.#count += 1;
      return this;
    }
  }
  const adding = (initial: unknown, next: (state: never) => unknown) =>
    erased({
      name: 'own',
      initial,
      operations: { add: writes },
      perKey: true,
      apply: (state: never) => done(next(state)),
    });

  it.each([
    ['an object', adding({}, (state) => Object.assign(state, { a: 1 })), "modifies its state in 'add'"],
    ['a nested list', adding({ all: [] }, ({ all }: { all: number[] }) => ({ all, size: all.push(1) })), 'modifies'],
    ['a Set', adding(new Set(), (state: Set<number>) => state.add(1)), 'modifies'],
    ['a private field', adding(new Hidden(), (state: Hidden) => state.add()), 'an instance of Hidden'],
    ['a WeakSet', adding(new WeakSet(), (state: WeakSet<object>) => state.add({})), 'an instance of WeakSet'],
  ])('is refused if it modifies %s', (_, model, cause) => {
    expect(() => verdictOf('0(add 0)add', model)).toThrow(cause);
    // The first history has changed the initial state.
    expect(() => verdictOf('0(add 0)add', model)).toThrow(cause);
  });
});

it('a read that changes the state is searched as a write, and a failure names it', () => {
  const model = { ...modelCalled('stack'), operations: { push: writes, pop: reads } };
  const twoPops = (results: string) => history(`0(push:1 0)push 0(pop 1(pop ${results}`);
  expect(checkLinearizability(twoPops('0)pop 1)pop:1'), model).verdict).toBe('linearizable');
  expect(checkLinearizability(twoPops('0)pop:1 1)pop:1'), model).violation!.message).toContain("'pop' is `readOnly`");
  expect(sequential.judge(oneByOne('0push:1 1pop:null 1pop:1 1pop:null'), model, {}).verdict).toBe('pass');
});

it('keys do not enlarge the search if the model never reads them', () => {
  const { growth: _, ...counter } = modelNamed('counter')!;
  const model: Model = { ...counter, perKey: false, apply: (state, operation) => counter.apply(state, operation) };
  const calls = repeated(9, (client) => `${client}(increment:2`);
  const responses = repeated(9, (client) => `${client})increment`);
  const events = history(`${calls} 9(read 9)read:11 ${responses}`);
  const keyed = events.map((event) => ({ ...event, key: `k${event.process}` }));
  const { steps } = checkLinearizability(events, model);
  expect(checkLinearizability(keyed, model)).toMatchObject({ verdict: 'not-linearizable', steps });
});

it('a failure lists a state once, whatever the order of its fields', () => {
  const events = history('0(merge:{"a":1} 1(merge:{"b":1} 0)merge 1)merge 0(read 0)read:{}');
  expect(checkLinearizability(events, modelCalled('document with fields in any order')).violation!.states).toHaveLength(
    1,
  );
});

describe('a result that the model does not compare', () => {
  const stack = modelCalled('stack');
  const { observed: _, ...unobserved } = stack;
  const warningsOf = (text: string, model: Model) => checkLinearizability(history(text), model).warnings;

  it('is compared after all if both the model and the history give one', () => {
    const verdicts = [1, 99].map((popped) => verdictOf(`0(push:1 0)push 0(pop 0)pop:${popped}`, unobserved));
    expect(verdicts).toEqual(['linearizable', 'not-linearizable']);
  });

  it.each(['0(push:1 0)push 0(pop 0)pop', '0(pop 0)pop:99'])('is named in %s', (text) => {
    expect(warningsOf(text, unobserved)).toEqual([expect.stringContaining("'pop' were ignored")]);
    expect(warningsOf(text, stack)).toBeUndefined();
    expect(verdictOf(text, stack)).toBe('not-linearizable');
  });

  it('is not named if it only acknowledges or echoes a write', () => {
    expect(warningsOf('0(push:1 0)push:1 0(push:2 0)push:"OK"', unobserved)).toBeUndefined();
  });

  it('is not named if an inherited `observed` would compare it', () => {
    const lock = modelNamed('lock')!;
    const model: Model = { ...lock, apply: (state, operation) => lock.apply(state, operation) };
    expect(warningsOf('0(acquire:"a" 0)acquire', model)).toBeUndefined();
  });

  it('is named if `observed` overlooks a read', () => {
    const model = { ...stack, operations: { ...stack.operations, peek: reads } };
    expect(warningsOf('0(peek 0)peek:1', model)).toEqual([expect.stringContaining("'peek'")]);
  });

  it('is compared if `observed` is the method of a class', () => {
    const model = Object.assign(Object.create({ observed: stack.observed }), unobserved);
    expect(sequential.judge(history('0(pop 0)pop:99'), model, {}).verdict).toBe('fail');
  });
});

it('a result of undefined matches only a recorded null', () => {
  const model = erased({ ...modelCalled('stack'), apply: (state: Json[]) => ({ state, ok: true, value: state[0] }) });
  expect(verdictOf('0(pop 0)pop', model)).toBe('linearizable');
  expect(verdictOf('0(pop 0)pop:1', model)).toBe('not-linearizable');
});

it('a queue may be given its initial values again', () => {
  const verdictAfter = (takes: string) =>
    checkLinearizability(oneByOne(`0enqueue:2 0enqueue:1 ${takes}`), modelCalled('queue with initial contents'))
      .verdict;
  expect(verdictAfter('0dequeue:1 0dequeue:2')).toBe('linearizable');
  expect(verdictAfter('0dequeue:2 0dequeue:1')).toBe('not-linearizable');
});

it('a repeated addition to a large set counts once for `sequential`', () => {
  const members = Array.from({ length: 1000 }, (_, member) => member);
  const adds = members.map((member) => `0add:${member}`).join(' ');
  const reading = (seen: number[]) =>
    sequential.judge(oneByOne(`${adds} 0add:7 0read:[${seen}] 1read:[]`), modelNamed('set')!, {}).verdict;
  expect(reading(members)).toBe('pass');
  expect(reading(members.slice(1))).toBe('fail');
});
