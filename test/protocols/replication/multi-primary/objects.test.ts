import { describe, expect, it } from 'vitest';
import { register } from '../../../../src/core/models/register.ts';
import { randomStream } from '../../../../src/core/sim/random/random.ts';
import { cartWorkload } from '../../../../src/protocols/replication/multi-primary/cart.ts';
import { lastWriter } from '../../../../src/protocols/replication/multi-primary/objects/last-writer.ts';
import {
  type Held,
  merged,
  type ObjectType,
} from '../../../../src/protocols/replication/multi-primary/objects/object-type.ts';
import { orSet } from '../../../../src/protocols/replication/multi-primary/objects/or-set.ts';
import { pnCounter } from '../../../../src/protocols/replication/multi-primary/objects/pn-counter.ts';
import { siblings } from '../../../../src/protocols/replication/multi-primary/objects/siblings.ts';
import { advanced } from '../../../../src/protocols/replication/multi-primary/vectors.ts';
import { id } from '../../../core/checkers/fake-world.ts';

/** Replicas of one object, which a test updates and merges directly. */
class Replicas {
  private readonly type: ObjectType;
  private readonly held: Held[];
  private time = 0;

  constructor(type: unknown) {
    this.type = type as ObjectType;
    this.held = [0, 1, 2].map(() => ({ vector: [0, 0, 0], done: {}, content: this.type.empty }));
  }

  /** Applies an operation at a replica, by default from the client with the same number. */
  ask(node: number, f: string, value: unknown = null, session = node, sequence = this.time + 1): this {
    const before = this.held[node]!;
    const vector = advanced(before.vector, node);
    this.time += 1;
    const operation = { f, key: 'x', value };
    const update = { session, sequence, operation, node: id(node), number: vector[node]!, time: this.time };
    const content = this.type.update(before, update);
    this.held[node] = { vector, done: { ...before.done, [session]: sequence }, content };
    return this;
  }

  /** Merges one replica's state into another. */
  tell(from: number, to: number): this {
    this.held[to] = merged(this.type, this.held[to]!, this.held[from]!);
    return this;
  }

  at(node: number): Held {
    return this.held[node]!;
  }

  value(node: number): unknown {
    return this.type.value(this.at(node).content);
  }
}

const cart = cartWorkload.model;
const types: readonly (readonly [name: string, type: unknown, operations: readonly string[]])[] = [
  ['last writer', lastWriter(register), ['write']],
  ['siblings of a register', siblings(register), ['write']],
  ['siblings of a cart', siblings(cart), ['add', 'remove']],
  ['PN-counter', pnCounter, ['increment']],
  ['OR-set', orSet, ['add', 'remove']],
];

describe.each(types)('%s', (name, type, operations) => {
  it('merges to the same value in any order and with any repetition', () => {
    const random = randomStream('1', name);
    const draw = (most: number) => Math.floor(random() * most);
    const value = (held: Held) => (type as ObjectType).value(held.content);
    for (let run = 0; run < 100; run += 1) {
      const replicas = new Replicas(type);
      for (let step = 0; step < 12; step += 1) {
        if (draw(3) === 0) replicas.tell(draw(3), draw(3));
        else replicas.ask(draw(3), operations[draw(operations.length)]!, 1 + draw(4));
      }
      const [a, b, c] = [0, 1, 2].map((node) => replicas.at(node)) as [Held, Held, Held];
      const merge = (one: Held, other: Held) => merged(type as ObjectType, one, other);
      expect(value(merge(a, b))).toEqual(value(merge(b, a)));
      expect(value(merge(merge(a, b), b))).toEqual(value(merge(a, b)));
      expect(value(merge(merge(a, b), c))).toEqual(value(merge(a, merge(b, c))));
    }
  });
});

describe('the result of concurrent updates', () => {
  it('is the last write, or both siblings until they are overwritten', () => {
    const apart = (type: unknown) => new Replicas(type).ask(0, 'write', 'a').ask(1, 'write', 'b').tell(1, 0);
    expect(apart(lastWriter(register)).value(0)).toBe('b');
    const both = apart(siblings(register));
    expect(both.value(0)).toEqual(['a', 'b']);
    expect(both.ask(0, 'write', 'c').tell(0, 1).value(1)).toBe('c');
  });

  it("is a client's newer write, even if another node applies its older write late", () => {
    const write = (node: number, value: string, sequence: number, time: number) => {
      const operation = { f: 'write', key: 'x', value };
      return { session: 7, sequence, operation, node: id(node), number: 1, time };
    };
    const type = lastWriter(register);
    const empty: Held<null> = { vector: [0, 0, 0], done: {}, content: null };
    const newer = type.update(
      { ...empty, content: type.update(empty, write(0, 'old', 1, 10)) },
      write(0, 'new', 2, 20),
    );
    const late = type.update(empty, write(1, 'old', 1, 10));
    expect(type.value(type.merge({ ...empty, content: late }, { ...empty, content: newer }))).toBe('new');
  });

  it('includes every increment, and counts a retried one once', () => {
    const replicas = new Replicas(pnCounter).ask(0, 'increment', 2, 7, 1).ask(1, 'increment', 2, 7, 1);
    expect(replicas.ask(2, 'increment', -1).tell(0, 2).tell(1, 2).value(2)).toBe(1);
  });

  it('includes an item that was added concurrently with its removal', () => {
    const replicas = new Replicas(orSet).ask(0, 'add', 'tea').tell(0, 1).ask(0, 'add', 'tea').ask(1, 'remove', 'tea');
    expect(replicas.tell(1, 0).value(0)).toEqual(['tea']);
    expect(replicas.ask(0, 'remove', 'tea').tell(0, 1).value(1)).toEqual([]);
  });

  it('resurrects a removed item if carts are merged as siblings', () => {
    const replicas = new Replicas(siblings(cart)).ask(0, 'add', 'tea').tell(0, 1).ask(0, 'remove', 'tea');
    expect(replicas.ask(1, 'add', 'milk').tell(1, 0).value(0)).toEqual(['milk', 'tea']);
  });
});

it('only tombstones are collected, and only after all replicas have seen them', () => {
  const { content } = new Replicas(orSet).ask(0, 'add', 'tea').ask(0, 'add', 'milk').ask(0, 'remove', 'tea').at(0);
  const collected = (isKnown: boolean) => orSet.collect!(content as never, () => isKnown);
  expect(collected(false)).toBe(content);
  expect(collected(true)).toMatchObject({ added: [{ item: 'milk' }], removed: [] });
});
