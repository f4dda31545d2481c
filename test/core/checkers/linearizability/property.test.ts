import { expect, it } from 'vitest';
import { linearizable } from '../../../../src/core/checkers/linearizable.ts';
import type { PropertyContext } from '../../../../src/core/checkers/property.ts';
import type { Model } from '../../../../src/core/models/model.ts';
import { modelNamed } from '../../../../src/core/models/registry.ts';
import { HistoryRecorder } from '../../../../src/core/workloads/history-recorder.ts';
import { history } from '../conditions/text.ts';
import { FakeWorld, Trial } from '../fake-world.ts';

const FEEDS = { invoke: 'onInvoke', ok: 'onOk', fail: 'onFail', info: 'onInfo' };
const [C1, C2] = [3, 4];

/** The property in a simulation of a register. Each process has one operation. */
class Run extends Trial {
  constructor(text: string, { searchBudget = 10_000, model = modelNamed('register') ?? null } = {}) {
    const create = (context: PropertyContext) => {
      const events = context.shared('history', (world) => new HistoryRecorder(world));
      return linearizable.create({ ...context, events, searchBudget });
    };
    super({ ...linearizable, create }, new FakeWorld(), model);
    for (const event of history(text)) this.when(event.timeUs).emit(FEEDS[event.type], C1, { ...event, sequence: 1 });
  }

  apply(...processes: number[]): this {
    for (const [index, session] of processes.entries()) this.emit('onApply', 0, { index, session, sequence: 1 });
    return this;
  }

  respondLate(process: number, value: unknown): this {
    return this.emit('onLate', C1, { process, outcome: 'ok', value });
  }

  end(): this {
    return this.emit('onEnd');
  }
}

const PASSED = { violations: [], undecided: [], leftOut: [], doubts: [] };
const NO_SEARCH = { searchBudget: 0 };
const FRESH_READ = '0(write:1 0)write 3(read 3)read:1';
const STALE_READ = '0(write:1 0)write 3(read 3)read';
const UNANSWERED_READ = '0(write:1 0)write 3(read 3?read';

it('blames the client of a stale read, and shows the write that it missed', () => {
  expect(new Run(FRESH_READ).end()).toMatchObject(PASSED);
  expect(new Run(STALE_READ).end()).toMatchObject({
    violations: [{ nodes: [C2] }],
    evidence: [['c1 at 2000', 'c2 at 4000']],
  });
});

it('checks nothing without a model', () => {
  expect(new Run(STALE_READ, { model: null }).end()).toMatchObject(PASSED);
});

it('needs a search only if the order of the replicas does not explain the history', () => {
  expect(new Run(FRESH_READ, NO_SEARCH).apply(0, 3).end()).toMatchObject(PASSED);
  expect(new Run(FRESH_READ, NO_SEARCH).apply(3, 0).end()).toMatchObject({
    ...PASSED,
    undecided: [expect.any(String)],
  });
});

it('checks a late response that arrives after the first check', () => {
  const checked = () => new Run(UNANSWERED_READ).apply(0, 3).end();
  expect(checked().respondLate(3, 1).end()).toMatchObject(PASSED);
  expect(checked().respondLate(3, 2).end().violations).toHaveLength(1);
});

it('leaves out the late responses if the budget runs out, and checks the rest', () => {
  const run = () => new Run(UNANSWERED_READ, NO_SEARCH).respondLate(3, 2);
  expect(run().apply(0).end()).toMatchObject({ ...PASSED, leftOut: [expect.any(String)] });
  expect(run().end().undecided).toHaveLength(1);
  expect(new Run(UNANSWERED_READ).respondLate(3, 1).end()).toMatchObject(PASSED);
});

it('could have failed only if some response depends on the state', () => {
  expect(new Run(FRESH_READ).end().hasCompared).toBe(true);
  expect(new Run(UNANSWERED_READ).end().hasCompared).toBe(false);
  expect(new Run('0(cas:[1,2] 0!cas').end().hasCompared).toBe(true);
  expect(new Run('0(cas:[1,2]').emit('onInfo', C1, { process: 0, rejected: true }).end().hasCompared).toBe(false);
});

/** A user's model of a list, whose one operation is not declared as having a result. */
function listWith(push: (list: number[]) => number[]): Model {
  return {
    name: 'list',
    about: 'A list.',
    initial: [],
    perKey: true,
    operations: { push: { about: 'returns the previous length', readOnly: false } },
    apply: (list) => ({ value: (list as number[]).length, state: push(list as number[]), ok: true }),
  };
}

const pushOnce = (model: Model) => new Run('0(push 0)push:0', { model }).apply(0).end();

it('is undecided if the model modifies its initial state', () => {
  expect(pushOnce(listWith((list) => [...list, 1])).undecided).toEqual([]);
  expect(pushOnce(listWith((list) => Object.assign(list, [1]))).undecided).toHaveLength(1);
});

it('does not hide an exception of the model', () => {
  const broken = listWith(() => {
    throw new Error('broken model');
  });
  expect(() => pushOnce(broken)).toThrow('broken model');
});

it('compares the results of updates that both the model and the history give', () => {
  const model = listWith((list) => [...list, 1]);
  const ended = (second: number) => new Run(`0(push 0)push:0 1(push 1)push:${second}`, { model }).end();
  expect(ended(7).violations).toHaveLength(1);
  expect(ended(1)).toMatchObject({ violations: [], doubts: [] });
});

it('accepts the order of the replicas if the initial state is circular', () => {
  const ring: unknown[] = [];
  ring.push(ring);
  const model = { ...listWith((list) => [...list, 1]), initial: ring as never };
  expect(new Run('0(push 0)push:1', { model }).apply(0).end()).toMatchObject({ violations: [], undecided: [] });
});
