import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../../../src/core/checkers/property.ts';
import { counter } from '../../../../src/core/models/counter.ts';
import type { Model } from '../../../../src/core/models/model.ts';
import { cartWorkload } from '../../../../src/protocols/replication/multi-primary/cart.ts';
import type { Held } from '../../../../src/protocols/replication/multi-primary/objects/object-type.ts';
import { causal } from '../../../../src/protocols/replication/multi-primary/properties/causal.ts';
import { converges } from '../../../../src/protocols/replication/multi-primary/properties/converges.ts';
import { crdtSemantics } from '../../../../src/protocols/replication/multi-primary/properties/crdt-semantics.ts';
import { versionVectorAccuracy } from '../../../../src/protocols/replication/multi-primary/properties/version-vector-accuracy.ts';
import { FakeWorld, id, Trial } from '../../../core/checkers/fake-world.ts';

/** Runs a property against three replicas of one object. */
class Replicas extends Trial {
  constructor(property: PropertyDefinition, model: Model = counter) {
    super(property, new FakeWorld(), model, { resolve: 'crdt' });
  }

  /** Applies an increment at a node, given the object's previous version vector and the resulting count. */
  update(node: number, number: number, past: readonly number[], count: number): this {
    return this.takes(node, number, past, { f: 'increment', value: 1 }, node, number).holds(
      node,
      past.map((known, each) => (each === node ? number : known)),
      count,
    );
  }

  /** Makes a node accept the request `sequence` from a client. */
  takes(node: number, number: number, past: readonly number[], asked: object, session: number, sequence = 1): this {
    const update = { past, session, sequence, operation: { key: '', ...asked }, number, time: 0 };
    for (const listener of this.listeners) {
      (listener as { onTakesUpdate?(node: number, update: object): void }).onTakesUpdate?.(node, update);
    }
    return this;
  }

  holds(node: number, vector: readonly number[], count: number, claimed = vector): this {
    return this.keeps(node, vector, { 0: [count, 0] }, claimed);
  }

  keeps(node: number, vector: readonly number[], content: unknown, claimed = vector): this {
    const object: Held = { vector, done: {}, content };
    const disk = this.world.diskOf(id(node));
    disk.map<Held>('objects').set('', object);
    this.tell('onMap', id(node), 'objects', '', object);
    disk.cell<readonly number[]>('vector', []).value = claimed;
    return this.tell('onCell', id(node), 'vector', claimed);
  }
}

describe('converges', () => {
  it('is violated by two replicas with the same updates and different values', () => {
    const run = new Replicas(converges).holds(0, [1, 1, 0], 2).holds(1, [1, 0, 0], 1).holds(1, [1, 1, 0], 1);
    expect(run.messages).toEqual(['n1 and n2 have seen the same updates to the object, but hold 2 and 1.']);
  });

  it('ignores versions lost in a crash, but checks durable ones', () => {
    const run = new Replicas(converges).holds(0, [1, 0, 0], 1);
    run.world.sync(0);
    run.holds(0, [2, 0, 0], 2).tell('onCrash', id(0), { lostWrites: 2 }).holds(0, [2, 0, 0], 5);
    expect(run.messages).toEqual([]);
    expect(run.holds(1, [1, 0, 0], 3).messages).toEqual([
      'n1 and n2 have seen the same updates to the object, but hold 1 and 3.',
    ]);
  });
});

describe('crdt-semantics', () => {
  it('is violated by an increment that is not counted', () => {
    const run = new Replicas(crdtSemantics).update(0, 1, [0, 0, 0], 1).update(1, 1, [1, 0, 0], 1).tell('onEnd');
    expect(run.messages).toEqual([
      'n2 has the value 1 for the object, but the updates that it has seen should produce 2.',
    ]);
  });

  it("counts a retried addition once, and another client's addition separately", () => {
    const add = { f: 'add', value: 13 };
    const removedAfterAddingBy = (first: number, second: number) =>
      new Replicas(crdtSemantics, cartWorkload.model)
        .takes(0, 1, [0, 0, 0], add, first)
        .takes(1, 1, [0, 0, 0], add, second)
        .takes(2, 1, [1, 0, 0], { f: 'remove', value: 13 }, 9)
        .keeps(2, [1, 1, 1], { added: [], removed: [] })
        .tell('onEnd').messages;
    expect(removedAfterAddingBy(7, 7)).toEqual([]);
    expect(removedAfterAddingBy(7, 8)).toEqual([
      'n3 has the value [] for the object, but the updates that it has seen should produce [13].',
    ]);
  });
});

describe('version-vector-accuracy', () => {
  it('is violated by a vector that includes an update missing from the objects', () => {
    const run = new Replicas(versionVectorAccuracy).update(0, 1, [0, 0, 0], 1).holds(1, [0, 0, 0], 0, [1, 0, 0]);
    expect(run.messages).toEqual([
      'The version vector of n2 includes update 1 from n1, but its copy of the object does not.',
    ]);
  });
});

describe('causal', () => {
  it('is violated by an update that is applied without its dependencies', () => {
    const run = new Replicas(causal).update(0, 1, [0, 0, 0], 1).update(1, 1, [1, 0, 0], 2).tell('onEnd');
    expect(run.messages).toEqual([]);
    run.holds(2, [0, 1, 0], 1).tell('onEnd');
    expect(run.messages).toEqual([
      'n3 applied update 1 from n2 before its dependency, update 1 from n1. n3 has seen only 0 of the updates from n1.',
    ]);
  });
});
