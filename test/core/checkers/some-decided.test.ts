import { expect, it } from 'vitest';
import { someDecided } from '../../../src/core/checkers/liveness/some-decided.ts';
import { type Event, judgeWindow, LivenessTrial } from './liveness-trial.ts';

const propose = (value: string): Event => ['onPaxosPropose', 1, { value }];
const promise = (slot?: number): Event => ['onPaxosPromise', 1, { slot }];
const vote = (slot?: number): Event => ['onPaxosVote', 1, { slot }];
const learn = (slot?: number, value = 'a'): Event => ['onPaxosLearn', 2, { slot, value }];

const kindAfter = (...events: Event[]) => judgeWindow(someDecided, events, []).kind;
const newRun = () => new LivenessTrial(someDecided.create);
const afterVote = () => newRun().emit(...vote(1));

it.each([
  ['onPaxosPropose', 'onPaxosLearn'],
  ['onPaxosPromise', 'onPaxosLearn'],
  ['onPaxosVote', 'onPaxosLearn'],
  ['onTransactionVoted', 'onTransactionDecided'],
])('is late unless %s is followed by %s on some node', (attempt, decision) => {
  const step = { slot: 1, value: 'a' };
  const before: Event[] = [[attempt, 1, step]];
  expect(judgeWindow(someDecided, before, [])).toMatchObject({ kind: 'late', nodes: [1] });
  expect(judgeWindow(someDecided, before, [[decision, 2, step]]).kind).toBe('met');
});

it('has nothing to check until a node proposes, votes or decides', () => {
  expect(kindAfter()).toBe('idle');
  expect(kindAfter(learn(1))).toBe('met');
});

it('lets a protocol with one slot ignore a proposal after its decision', () => {
  expect(kindAfter(learn(1), propose('c'))).toBe('met');
  expect(kindAfter(learn(1), learn(2), propose('c'))).toBe('late');
});

it('needs no second decision for a value that is proposed again', () => {
  expect(kindAfter(learn(1, 'a'), learn(2, 'b'), propose('a'))).toBe('met');
  expect(kindAfter(learn(1, 'a'), learn(2, 'b'), propose('c'))).toBe('late');
});

it.each([
  ['promise', promise],
  ['vote', vote],
])('needs a decision after a %s only if its slot is undecided', (_, step) => {
  expect(kindAfter(learn(1), step(1))).toBe('met');
  expect(kindAfter(learn(1), step(2))).toBe('late');
});

it('takes a vote without a slot as one for the only decision', () => {
  expect(kindAfter(learn(), vote())).toBe('met');
  expect(kindAfter(vote())).toBe('late');
});

it('lets a new leader collect promises without proposing anything', () => {
  expect(kindAfter(learn(1), promise())).toBe('met');
  expect(kindAfter(learn(1), promise(), vote(2))).toBe('late');
});

it('is not met by a node that learns an old decision', () => {
  expect(kindAfter(learn(1), vote(2), learn(1))).toBe('late');
  expect(kindAfter(learn(1), vote(2), learn(2))).toBe('met');
});

it('is not met by the decision of another group', () => {
  const voted: Event = ['onPaxosVote', 1, { group: 'a' }];
  expect(kindAfter(voted, ['onPaxosLearn', 1, { group: 'b' }])).toBe('late');
  expect(kindAfter(voted, ['onPaxosLearn', 1, { group: 'a' }])).toBe('met');
});

it('waits only for the first decision of a transaction', () => {
  const voted: Event = ['onTransactionVoted', 1, {}];
  expect(kindAfter(voted, voted)).toBe('late');
  expect(kindAfter(voted, ['onTransactionDecided', 1, {}], voted)).toBe('met');
});

it('forgets a proposal only if its own node crashes', () => {
  expect(kindAfter(propose('a'), ['onCrash', 1, {}])).toBe('idle');
  expect(kindAfter(propose('a'), ['onCrash', 2, {}])).toBe('late');
});

it('does not wait for a node that is lost for good', () => {
  expect(afterVote().lose(1).begin().end().kind).toBe('idle');
  expect(afterVote().lose(2).begin().end().kind).toBe('late');
});

it.each([
  [1000, 'late'],
  [1001, 'pending'],
])('gives a vote the whole limit (at %i: %s)', (timeUs, kind) => {
  const run = newRun().begin();
  run.when(timeUs).emit(...vote(1));
  expect(run.end().kind).toBe(kind);
});

it('gives a node no more time for voting again', () => {
  const run = afterVote().begin();
  run.when(1500).emit(...vote(1));
  expect(run.end().kind).toBe('late');
});

it.each([
  [500, 'late'],
  [501, 'idle'],
])('waits in the extra time only for the votes of the run (at %i: %s)', (timeUs, kind) => {
  const run = newRun().when(500).emit('onEnd');
  run.when(timeUs).emit(...vote(1));
  expect(run.begin().end().kind).toBe(kind);
});

it('measures the time until the first decision, if a node was waiting for one', () => {
  const decideTwice = (run: LivenessTrial) => {
    run.when(1300).emit(...learn(1));
    run.when(1600).emit(...learn(2));
    return run.end();
  };
  expect(decideTwice(afterVote().begin())).toEqual({ kind: 'met', tookUs: 300 });
  expect(decideTwice(newRun().begin())).toEqual({ kind: 'met', tookUs: 0 });
});
