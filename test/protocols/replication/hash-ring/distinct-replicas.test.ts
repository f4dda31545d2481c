import { expect, it } from 'vitest';
import { type Layout, NO_LAYOUT, type Range } from '../../../../src/protocols/replication/hash-ring/messages.ts';
import { distinctReplicas } from '../../../../src/protocols/replication/hash-ring/properties/distinct-replicas.ts';
import { FakeWorld, id, Trial } from '../../../core/checkers/fake-world.ts';

class Ring extends FakeWorld {
  override plays(): boolean {
    return true;
  }
}

/** Checks a sequence of layouts written by the coordinator. */
function judged(...layouts: readonly (readonly [members: readonly number[], range: Range])[]): readonly string[] {
  const trial = new Trial(distinctReplicas, new Ring({ servers: 4 }), null, { replicas: 3 });
  for (const [members, range] of layouts) {
    const layout: Layout = { ...NO_LAYOUT, members: members.map(id), ranges: [range] };
    trial.tell('onCell', id(3), 'layout', layout);
  }
  return trial.messages;
}

const moving: Range = { epoch: 1, holders: [id(0), id(1)], from: [id(0)], isWhole: false };

it('is violated by a range with too few replicas or a repeated one', () => {
  expect(judged([[0, 1, 2], moving])).toEqual(['range 0 needs 3 distinct replicas, but is assigned to n1 n2.']);
  expect(judged([[0, 1], { ...moving, holders: [id(1), id(1)] }])).toHaveLength(1);
});

it('holds if a node joins during a handover to fewer replicas', () => {
  expect(judged([[0, 1], moving], [[0, 1, 2], moving], [[0, 1, 2], { ...moving, from: null }])).toEqual([]);
});

it('is violated by the removal of a node that holds a range or is still handing it over', () => {
  const removes = (range: Range) => judged([[0, 1, 2, 3], range], [[0, 1, 2], range]);
  const moved: Range = { ...moving, holders: [0, 1, 2].map(id), from: null };
  expect(removes(moved)).toEqual([]);
  expect(removes({ ...moved, from: [id(3)] })).toEqual(['n4 was removed while range 0 still depended on it.']);
  expect(removes({ ...moved, holders: [0, 1, 3].map(id) })).toHaveLength(1);
});
