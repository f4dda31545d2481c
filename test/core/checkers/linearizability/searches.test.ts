import { describe, expect, it } from 'vitest';
import { prepareHistory } from '../../../../src/core/checkers/linearizability/object-history.ts';
import { DepthFirst } from '../../../../src/core/checkers/linearizability/search/depth-first.ts';
import { Transitions } from '../../../../src/core/checkers/linearizability/transitions.ts';
import { modelNamed } from '../../../../src/core/models/registry.ts';
import { history } from '../conditions/text.ts';
import { concurrently, crowded, repeated, verdictsOfSearches } from './each-search.ts';
import { storiesByModel } from './stories.ts';

describe.each(Object.entries(storiesByModel))('in every search of a %s', (name, stories) => {
  const verdictsOf = (text: string) => {
    const events = history(text);
    const variants =
      name === 'register' ? [events, crowded(events, 0), crowded(events, 1), crowded(events, 2)] : [events];
    return new Set(variants.flatMap((variant) => verdictsOfSearches(variant, modelNamed(name)!)));
  };

  it.each(stories)('%s', (_, text, right, wrong) => {
    expect(verdictsOf(text.replaceAll('_', right))).toEqual(new Set(['linearizable']));
    expect(verdictsOf(text.replaceAll('_', wrong))).toEqual(new Set(['not-linearizable']));
  });
});

it('the depth-first search finds another order after each rejected one, until none is left', () => {
  const register = modelNamed('register')!;
  const { kinds, objects } = prepareHistory(history('0(write:1 1(write:2 0)write 1)write'), register, {});
  const search = new DepthFirst(objects[0]!, new Transitions(register, kinds.list));
  const nextOrder = () => {
    const order = search.run(1000) === 'linearizable' ? search.order() : null;
    search.reject();
    return order;
  };
  expect([nextOrder(), nextOrder(), nextOrder()]).toEqual([[0, 1], [1, 0], null]);
});

describe('every search outgrows its initial tables', () => {
  it('in a long history', () => {
    const writes = repeated(300, (value) => `0(write:${value} 0)write`);
    const verdictsOf = (value: number) =>
      verdictsOfSearches(history(`1(write:-1 ${writes} 0(read 0)read:${value}`), modelNamed('register')!);
    expect(verdictsOf(-1)).toEqual(['linearizable']);
    expect(verdictsOf(298)).toEqual(['not-linearizable']);
  });

  it('if equal writes are among more than 32 open operations', () => {
    const calls = repeated(32, (index) => `${10 + index}(read`);
    const returns = repeated(32, (index) => `${10 + index})read`);
    // The cas must precede both writes, although one write waits for the other.
    const writes = (from: string) => `0(read 1(cas:[${from},1] 2(read 3(write:2 4(write:2`;
    const verdictsOf = (from: string) =>
      verdictsOfSearches(
        history(`${writes(from)} ${calls} 3)write 4)write 1)cas 0)read 2)read ${returns}`),
        modelNamed('register')!,
      );
    expect(verdictsOf('null')).toEqual(['linearizable']);
    expect(verdictsOf('3')).toEqual(['not-linearizable']);
  });

  it('if many orders are possible', () => {
    const calls = repeated(7, (process) => `${process}(increment:-${2 ** process}`);
    const returns = repeated(6, (process) => `${process + 1})increment`);
    const verdictsOf = (sum: number) =>
      verdictsOfSearches(history(`${calls} 0)increment 9(read 9)read:${sum} ${returns}`), modelNamed('counter')!);
    for (const sum of [-1, -65, -127]) expect(verdictsOf(sum)).toEqual(['linearizable']);
    expect(verdictsOf(-64)).toEqual(['not-linearizable']);
  });

  it('if many states are possible', () => {
    const appends = concurrently(5, 'append', (process) => process);
    const { growth: _, ...withoutLookahead } = modelNamed('log')!;
    const verdictsOf = (entries: string) =>
      verdictsOfSearches(history(`${appends} 0(read 0)read:${entries}`), withoutLookahead);
    expect(verdictsOf('[0,1,2,3,4]')).toEqual(['linearizable']);
    expect(verdictsOf('[4,3,2,1,0]')).toEqual(['linearizable']);
    expect(verdictsOf('[4,3,2,1]')).toEqual(['not-linearizable']);
  });
});

describe('every search avoids trying all orders', () => {
  const reversed = repeated(12, (index) => `${11 - index}`).replaceAll(' ', ',');
  const appends = concurrently(12, 'append', (process) => process);
  const enqueues = concurrently(12, 'enqueue', (process) => process);
  const dequeues = repeated(12, (index) => `0(dequeue 0)dequeue:${11 - index}`);
  const unreadAppends = concurrently(8, 'append', (process) => process);

  it.each([
    ['of equal operations', 'counter', `${concurrently(20, 'increment', () => -1)} 0(read 0)read:_`, '-20', '-19'],
    ['of appends before a read', 'log', `${appends} 0(read 0)read:_`, `[${reversed}]`, '[]'],
    ['of appends during a read', 'log', `99(read ${appends} 99)read:_`, `[${reversed}]`, '[99]'],
    ['of appends that nobody reads', 'kv', `${unreadAppends} 0(put:"a" 0)put 0(get 0)get:_`, '"a"', '"b"'],
    ['of values that are dequeued', 'queue', `${enqueues} ${dequeues} 0(dequeue 0)dequeue:_`, 'null', '99'],
    ['of values that stay in a queue', 'queue', `${enqueues} 0(dequeue 0)dequeue:_`, '11', '99'],
  ])('%s', (_, name, text, right, wrong) => {
    const verdictsOf = (result: string) => verdictsOfSearches(history(text.replace('_', result)), modelNamed(name)!);
    expect(verdictsOf(right)).toEqual(['linearizable']);
    expect(verdictsOf(wrong)).toEqual(['not-linearizable']);
  });
});
