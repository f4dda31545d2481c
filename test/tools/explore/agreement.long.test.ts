import { describe, expect, it } from 'vitest';
import { defineProtocol, Node, type NodeId } from '../../../src/api/index.ts';
import type { PropertyContext } from '../../../src/core/checkers/property.ts';
import { drawIndex, randomStream } from '../../../src/core/sim/random/random.ts';
import { sized } from '../../size.ts';
import { byDeviations, bySteps, explore, smallScenario, someSeedFails } from './explore.ts';
import { type Design, generated, holders } from './generated.ts';

const random = randomStream('1', 'agreement');
const pick = <T>(items: readonly T[]) => items[drawIndex(random, items.length)]!;
const all = (Object.keys(holders) as Design['holder'][]).flatMap((holder) =>
  (['node', 'property', 'end of run'] as const).map((place) => {
    return { holder, place, bug: pick([132, 213, 231, 312, 321]), question: pick([byDeviations, bySteps]) };
  }),
);

/** Each holder has three consecutive cases, and the sample takes a different one from each. */
const cases = sized(
  all.filter((_, index) => index % 3 === Math.floor(index / 3) % 3),
  all,
);

describe('explore agrees with run', () => {
  it.each(cases)('on a bug in state held as $holder ($place)', ({ question, ...design }) => {
    const scenario = smallScenario(generated(design));
    expect(someSeedFails(scenario)).toBe(true);
    const { verdict, found } = explore(scenario, question);
    expect([verdict, found?.finding.message]).toEqual(['fail', `The order was ${design.bug}.`]);
  });

  it.each(cases)('on a correct protocol with state held as $holder ($place)', ({ question, ...design }) => {
    const { verdict, coverage } = explore(smallScenario(generated({ ...design, bug: null })), question);
    // A property that listens only for the node's report of the bug has nothing to examine.
    const unchecked = design.place === 'node' ? [expect.stringContaining('no property examined anything')] : [];
    expect(verdict).toBe(unchecked.length === 0 ? 'pass' : 'inconclusive');
    expect(coverage).toMatchObject({ isComplete: true, unchecked, assumptions: [] });
  });

  it.each(cases.filter(({ place }) => place !== 'end of run'))(
    'on a bug in state held as $holder ($place), in a protocol too large to search twice',
    ({ question, ...design }) => {
      const scenario = smallScenario(generated({ ...design, noise: 9 }), '', 'timers: 1');
      expect(explore(scenario, question).verdict).toBe('fail');
    },
  );
});

it.each(['field', 'map', 'typed array', 'frozen object', 'frozen map'] as const)(
  'snapshots can save a %s',
  (holder) => {
    const { verdict, coverage } = explore(smallScenario(generated({ holder, place: 'node', bug: 321 })));
    expect([verdict, coverage.fallback]).toEqual(['fail', null]);
  },
);

it.each([
  ['3,6,1,5,2,4', 'inconclusive'],
  ['no order', 'pass'],
])('if a property is undecided after the arrivals %s in its Set, the verdict is %s', (order, verdict) => {
  class Greeter extends Node<{ readonly type: 'Hello' }> {
    override onStart(): void {
      if (this.id !== 0) this.send(0 as NodeId, { type: 'Hello' });
    }
    onHello(from: NodeId): void {
      this.observe({ kind: 'hello:heard', from });
    }
  }
  class Arrivals {
    readonly seen = new Set<NodeId>();
    readonly context: PropertyContext;
    constructor(context: PropertyContext) {
      this.context = context;
    }
    onHelloHeard(_node: NodeId, { from }: { from: NodeId }): void {
      this.seen.add(from);
    }
    onEnd(): void {
      if ([...this.seen].join() === order) this.context.inconclusive('an unusual order');
    }
  }
  const protocol = defineProtocol<{ readonly type: 'Hello' }, never>({
    name: 'arrivals',
    about: 'Every node greets n1.',
    // With fewer nodes, the search by re-execution would also try every order.
    nodes: 7,
    node: Greeter,
    receives: { Hello: true },
    timers: {},
    properties: [
      { name: 'usual', about: 'A usual order.', source: 'this test', create: (context) => new Arrivals(context) },
    ],
  });
  expect(explore(smallScenario(protocol)).verdict).toBe(verdict);
});
