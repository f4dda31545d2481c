import assert from 'node:assert/strict';
import { describe, expect, it } from 'vitest';
import { prepareHistory } from '../../../../src/core/checkers/linearizability/object-history.ts';
import { ILLEGAL, Transitions } from '../../../../src/core/checkers/linearizability/transitions.ts';
import type { Json, Model } from '../../../../src/core/models/model.ts';
import { modelNamed } from '../../../../src/core/models/registry.ts';
import { history, oneByOne } from '../conditions/text.ts';

/** Enough to make the tables grow. */
const STATES = 70;

const twice = (text: string) => `${text} ${text}`;

/** Each history only supplies operations, with possible and impossible outcomes. */
const OPERATIONS = {
  set: [
    ...oneByOne('0read:[] 0read:[0,"a"] 0read:[1,2] 0read:[0,1,2,3,"a"] 0read:7'),
    ...oneByOne(twice('0add:0 0add:1 0add:"a" 0add:2 0add:3 0add:4')),
    ...history('0(add:5 0!add'),
  ],
  log: [
    ...oneByOne('0read:[] 0read:[1] 0read:[1,"a",0] 0read:[0,1,1,"a",0,1,0,0] 0read:7 0append:0 0append:1 0append:"a"'),
    ...history('0(append:5 0!append'),
  ],
  queue: [
    ...oneByOne('0enqueue:1 0enqueue:"a" 0dequeue:1 0dequeue:"a" 0dequeue:null'),
    ...history('0(enqueue:5 0!enqueue 0(dequeue'),
  ],
};

/** Applies every operation to the states nearest the initial one, and compares each result with the model's. */
function compareWithModel(transitions: Transitions, model: Model, kinds: number): void {
  const normalised = (value: Json) => model.observed?.('read', value) ?? value;
  const states = new Map([[transitions.initial, model.initial]]);
  for (const [state, value] of states) {
    for (let kind = 0; kind < kinds; kind++) {
      const { operation, expectation, returned } = transitions.kindOf(kind);
      const step = `${operation.f} ${operation.value ?? returned} on [${value}]`;
      const effect = model.apply(value, operation);
      const isLegal =
        expectation === 'returned' ? JSON.stringify(effect.value) === JSON.stringify(returned) : expectation === 'done';
      const next = transitions.step(state, kind);
      assert.equal(next !== ILLEGAL, isLegal, step);
      assert.equal(transitions.step(state, kind), next, step);
      if (model.growth !== undefined) {
        const mayBecome = expectation !== 'returned' || model.growth.mayBecome(value, returned);
        assert.equal(transitions.mayBecome(state, kind), mayBecome, step);
      }
      if (!isLegal) continue;
      assert.deepEqual(normalised(transitions.stateOf(next)), effect.state, step);
      if (states.size < STATES) states.set(next, effect.state);
    }
  }
}

/** @param isCompact true to store the states as those of a large collection are stored */
function transitionsOf(events: Parameters<typeof prepareHistory>[0], model: Model, isCompact: boolean) {
  const kinds = prepareHistory(events, model, { refusals: 'observed' }).kinds.list;
  const transitions = new Transitions(model, kinds, false, undefined, isCompact ? 0 : undefined);
  return { transitions, kinds: kinds.length };
}

describe.each(Object.entries(OPERATIONS))('a %s behaves like its model', (name, events) => {
  it.each([
    { isCompact: false, initial: [] },
    { isCompact: true, initial: [] },
    { isCompact: true, initial: [1] },
  ])('from $initial (compact: $isCompact)', ({ isCompact, initial }) => {
    const model = { ...modelNamed(name)!, initial };
    const { transitions, kinds } = transitionsOf(events, model, isCompact);
    compareWithModel(transitions, model, kinds);
  });
});

it('a single addition to a large set changes it only if the member is new', () => {
  const { transitions } = transitionsOf(oneByOne('0add:1 0add:2'), { ...modelNamed('set')!, initial: [1] }, true);
  const after = (kind: number) => transitions.stateOf(transitions.step(transitions.initial, kind));
  expect(after(0)).toEqual([1]);
  expect(after(1)).toEqual([1, 2]);
});

it('does not confuse the transitions that share a slot of its cache', () => {
  const amounts = Array.from({ length: 300 }, (_, amount) => amount);
  const events = oneByOne(amounts.map((amount) => `0increment:${amount}`).join(' '));
  const { transitions } = transitionsOf(events, modelNamed('counter')!, false);
  const states = amounts.map((amount) => transitions.step(transitions.initial, amount));
  for (const [count, state] of states.slice(0, 10).entries()) {
    for (const amount of amounts.flatMap((each) => [each, each, 0]))
      assert.equal(transitions.stateOf(transitions.step(state, amount)), count + amount);
  }
});

it('a read recognises each earlier state of a large set, after its table has grown', () => {
  const members = Array.from({ length: 70 }, (_, member) => member);
  const additions = members.map((member) => `0add:${member}`);
  const reads = members.map((member) => `0read:[${members.slice(0, member + 1)}]`);
  const { transitions } = transitionsOf(oneByOne([...additions, ...reads].join(' ')), modelNamed('set')!, true);
  const states = [transitions.initial];
  for (const member of members) states.push(transitions.step(states[member]!, member));
  for (const member of members) {
    const read = additions.length + member;
    expect(transitions.step(states[member + 1]!, read)).not.toBe(ILLEGAL);
    expect(transitions.step(states[member]!, read)).toBe(ILLEGAL);
  }
});
