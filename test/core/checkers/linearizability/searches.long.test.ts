import { describe, expect, it } from 'vitest';
import { checkLinearizability } from '../../../../src/core/checkers/linearizability/index.ts';
import { prepareHistory } from '../../../../src/core/checkers/linearizability/object-history.ts';
import { DepthFirst } from '../../../../src/core/checkers/linearizability/search/depth-first.ts';
import { Frontier } from '../../../../src/core/checkers/linearizability/search/frontier.ts';
import { Refinement } from '../../../../src/core/checkers/linearizability/search/refinement.ts';
import { Transitions } from '../../../../src/core/checkers/linearizability/transitions.ts';
import type { Model } from '../../../../src/core/models/model.ts';
import { modelNamed, models } from '../../../../src/core/models/registry.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { sized } from '../../../size.ts';
import { draws, type GeneratorOptions, generateHistory, pick, randomOf } from './generate.ts';
import { mutations } from './mutate.ts';

const register = modelNamed('register')!;
const timeout = 30_000;

function generated(model: Model, seed: number, overrides = {}): HistoryEvent[] {
  const options = { clients: 4, operations: 40, keys: 1, draw: draws[model.name]!, crash: 0.03, ...overrides };
  return generateHistory(model, options, randomOf(seed));
}

function searchesOf(history: readonly HistoryEvent[], model: Model) {
  const { kinds, objects } = prepareHistory(history, model, {});
  const transitions = new Transitions(model, kinds.list);
  const object = objects[0]!;
  return {
    depthFirst: new DepthFirst(object, transitions),
    frontier: new Frontier(object, transitions, true),
    refinement: new Refinement(object, transitions, true),
  };
}

describe.each(models.map((model) => [model.name, model] as const))(
  '%s histories too long for brute force',
  (_, model) => {
    it('get the same verdict and earliest return from all searches', () => {
      let bad = 0;
      for (let seed = 0; seed < 60; seed++) {
        const random = randomOf(seed);
        const history = mutations[seed % mutations.length]!(generated(model, seed), random);
        const { depthFirst, frontier, refinement } = searchesOf(history, model);
        const verdicts = [depthFirst, frontier, refinement].map((search) => search.run(100_000));
        const decided = new Set(verdicts.filter((verdict) => verdict !== 'running' && verdict !== 'gave-up'));
        expect(decided.size, `seed ${seed}: ${verdicts}`).toBeLessThanOrEqual(1);
        const bothRefute = verdicts[0] === 'not-linearizable' && verdicts[1] === 'not-linearizable';
        if (!bothRefute) continue;
        bad++;
        if (model.growth === undefined) expect(frontier.blocked().entry).toBe(depthFirst.blocked().entry);
      }
      expect(bad).toBeGreaterThan(1);
    });

    it('are linearizable if they were not mutated', () => {
      for (let seed = 0; seed < sized(8, 20); seed++) {
        const history = generated(model, seed, { operations: 300, crash: 0.01, keys: 3 });
        expect(checkLinearizability(history, model).verdict).toBe('linearizable');
      }
    });
  },
);

describe('long histories', { timeout }, () => {
  it('need no recursion and take a linear number of steps', () => {
    const stepsOf = (operations: number) => {
      const { verdict, steps } = checkLinearizability(generated(register, 1, { operations, crash: 0 }), register);
      expect(verdict).toBe('linearizable');
      return steps;
    };
    expect(stepsOf(40_000)).toBeLessThan(6 * stepsOf(10_000));
  });

  it('with one impossible read fail at that read', () => {
    const history = generated(register, 2, { operations: 20_000, crash: 0 });
    const event = history.findLastIndex(({ f, type }) => f === 'read' && type === 'ok');
    const broken = history.map((other, index) => (index === event ? { ...other, value: 99 } : other));
    const { verdict, violation } = checkLinearizability(broken, register);
    expect(verdict).toBe('not-linearizable');
    expect(violation).toMatchObject({ event, value: 99 });
  });

  it('with more than 32 concurrent operations are checked too', () => {
    const history = generated(register, 3, { clients: 70, operations: 400, crash: 0 });
    expect(checkLinearizability(history, register).verdict).toBe('linearizable');
    const { frontier } = searchesOf(history.slice(0, 150), register);
    expect(frontier.run(2_000_000)).not.toBe('not-linearizable');
  });
});

describe('queues', { timeout }, () => {
  const draw: GeneratorOptions['draw'] = (random, unique) => {
    const f = pick(random, ['enqueue', 'dequeue']);
    return { f, value: f === 'enqueue' ? unique : null };
  };

  it('of unique values take a linear number of steps', () => {
    const queue = modelNamed('queue')!;
    for (let seed = 0; seed < 5; seed++) {
      const { verdict, steps } = checkLinearizability(
        generated(queue, seed, { operations: 1000, draw, crash: 0 }),
        queue,
      );
      expect(verdict).toBe('linearizable');
      expect(steps).toBeLessThan(20_000);
    }
  });

  it('that reorder two values fail at the first wrong dequeue', () => {
    const event = (process: number, type: 'invoke' | 'ok', f: string, value: number | null): HistoryEvent => {
      return { process, type, f, key: '', value, timeUs: 0 };
    };
    const call = (process: number, f: string, asked: number | null, given: number | null) => [
      event(process, 'invoke', f, asked),
      event(process, 'ok', f, given),
    ];
    const put = [...call(0, 'enqueue', 1, null), ...call(0, 'enqueue', 2, null)];
    const history = [...put, ...call(1, 'dequeue', null, 2), ...call(1, 'dequeue', null, 1)];
    const { verdict, violation } = checkLinearizability(history, modelNamed('queue')!);
    expect(verdict).toBe('not-linearizable');
    expect(violation).toMatchObject({ event: 5, value: 2, states: [[1, 2]] });
  });
});

describe('strings with put and append', { timeout }, () => {
  const kv = modelNamed('kv')!;
  const draw: GeneratorOptions['draw'] = (random, unique) => {
    const f = pick(random, ['get', 'get', 'put', 'append', 'append', 'append']);
    return { f, value: f === 'get' ? null : `${unique};` };
  };

  it('take few steps even if some writes have unknown outcomes', () => {
    for (let seed = 0; seed < 5; seed++) {
      const history = generated(kv, seed, { clients: 3, operations: 400, draw, crash: 0.05 });
      const { verdict, steps } = checkLinearizability(history, kv);
      expect(verdict).toBe('linearizable');
      expect(steps).toBeLessThan(100_000);
    }
  });

  it('are reported with their possible values even if those were never read', () => {
    const event = (process: number, type: 'invoke' | 'ok', f: string, value: string | null): HistoryEvent => {
      return { process, type, f, key: 'x', value, timeUs: 0 };
    };
    const appends = (type: 'invoke' | 'ok', count: number) =>
      Array.from({ length: count }, (_, i) => event(i, type, 'append', `${i};`));
    const read = [event(99, 'invoke', 'get', null), event(99, 'ok', 'get', 'never')];
    const statesAfter = (count: number) => {
      const { violation } = checkLinearizability([...appends('invoke', count), ...appends('ok', count), ...read], kv);
      return violation!;
    };
    expect(new Set(statesAfter(2).states)).toEqual(new Set(['0;1;', '1;0;']));
    expect(statesAfter(2).moreStates).toBe(false);
    // Finding all states would take too long here.
    expect(statesAfter(14).states.length).toBeGreaterThan(0);
    expect(statesAfter(14).moreStates).toBe(true);
  });
});

describe('budgets', { timeout }, () => {
  const hard = generated(register, 4, { clients: 12, operations: 400, crash: 0.1 });

  it('of steps give an inconclusive result, never a verdict', () => {
    const result = checkLinearizability(hard, register, { budget: 50 });
    expect(result.verdict).toBe('inconclusive');
    expect(result.violation).toBeNull();
    expect(result.undecided).toEqual([{ key: 'k0', why: 'steps' }]);
    expect(result.steps).toBeLessThan(1000);
  });

  it('of steps bound the work, because a new state costs several steps', () => {
    let applied = 0;
    // Without the collection hints, the search has to try every order.
    const { collection: _, firstInFirstOut: __, ...queue } = modelNamed('queue')!;
    const counting: Model = {
      ...queue,
      apply(state, operation) {
        applied++;
        return queue.apply(state, operation);
      },
    };
    const clients = Array.from({ length: 12 }, (_, process) => ({ process, f: 'enqueue', key: '', timeUs: 0 }));
    const read = { process: 99, f: 'dequeue', key: '', timeUs: 0 };
    const history: HistoryEvent[] = [
      ...clients.map((client) => ({ ...client, type: 'invoke' as const, value: client.process })),
      { ...read, type: 'invoke', value: null },
      { ...read, type: 'ok', value: 'x' },
      ...clients.map((client) => ({ ...client, type: 'ok' as const, value: null })),
    ];
    expect(checkLinearizability(history, counting, { budget: 100_000 }).verdict).toBe('inconclusive');
    expect(applied).toBeLessThan(30_000);
  });

  it('of memory give an inconclusive result', () => {
    const many = Array.from({ length: 40 }, (_, process): HistoryEvent => {
      return { process, type: 'invoke', f: 'append', key: '', value: process, timeUs: process };
    });
    const read = { process: 99, f: 'read', key: '', value: null, timeUs: 100 };
    const impossible = [...many, { ...read, type: 'invoke' as const }, { ...read, type: 'ok' as const, value: 'x' }];
    // A queue has no lookahead here, so the search has to try every order.
    const queue = impossible.map((event) => ({ ...event, f: event.f === 'append' ? 'enqueue' : 'dequeue' }));
    const result = checkLinearizability(queue, modelNamed('queue')!, { memory: 2 ** 20 });
    expect(result.verdict).toBe('inconclusive');
    expect(result.undecided).toEqual([{ key: '', why: 'memory' }]);
  });

  it('do not let one hard key hide a violation on another', () => {
    const easy = [
      { process: 900, type: 'invoke' as const, f: 'dequeue', key: 'b', value: null, timeUs: 1 },
      { process: 900, type: 'ok' as const, f: 'dequeue', key: 'b', value: 'never', timeUs: 2 },
    ];
    const hardKey = Array.from({ length: 40 }, (_, process): HistoryEvent => {
      return { process, type: 'invoke', f: 'enqueue', key: 'a', value: process, timeUs: process };
    });
    const asked = { process: 99, type: 'invoke' as const, f: 'dequeue', key: 'a', value: null, timeUs: 50 };
    const history = [...hardKey, asked, { ...asked, type: 'ok' as const, value: 'x' }, ...easy];
    const { verdict, violation } = checkLinearizability(history, modelNamed('queue')!, { budget: 1_000_000 });
    expect(verdict).toBe('not-linearizable');
    expect(violation!.key).toBe('b');
  });

  it('give the same verdict, steps and explanation every time', () => {
    const history = mutations[2]!(generated(register, 5, { operations: 300, keys: 3 }), randomOf(6));
    const once = checkLinearizability(history, register, { core: true, witness: true });
    expect(checkLinearizability(history, register, { core: true, witness: true })).toEqual(once);
  });
});
