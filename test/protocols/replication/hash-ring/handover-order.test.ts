import { expect, it } from 'vitest';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { type Layout, NO_LAYOUT, type Range } from '../../../../src/protocols/replication/hash-ring/messages.ts';
import { handoverOrder } from '../../../../src/protocols/replication/hash-ring/properties/handover-order.ts';
import { FakeWorld, id, Trial } from '../../../core/checkers/fake-world.ts';

const coordinator = id(2);

class Ring extends FakeWorld {
  override plays(node?: NodeId): boolean {
    return node === coordinator;
  }
}

/** A range that is being served, followed by a handover that is not yet durable. */
const answering: Range = { epoch: 1, holders: [id(0), id(1)], from: null, isWhole: false };
const moving: Range = { epoch: 2, holders: [id(1), id(0)], from: [id(0), id(1)], isWhole: false };

function write(trial: Trial, range: Range): void {
  const layout: Layout = { ...NO_LAYOUT, ranges: [range] };
  trial.world.diskOf(coordinator).cell('layout', NO_LAYOUT).value = layout;
  trial.tell('onCell', coordinator, 'layout', layout);
}

/** Sets up an acknowledged write that no node stores. */
function beforeHandOver(): Trial {
  const trial = new Trial(handoverOrder, new Ring({ servers: 3 }));
  write(trial, answering);
  trial.world.sync(coordinator);
  const asked = { process: 0, sequence: 1, f: 'put', key: 'x1', value: 1 };
  trial.tell('onInvoke', id(3), asked).tell('onOk', id(3), asked);
  write(trial, moving);
  return trial;
}

it('is violated by a completed handover whose replicas lack a write', () => {
  const trial = beforeHandOver();
  write(trial, { ...moving, from: null });
  expect(trial.messages).toEqual([
    'the handover of range 0 was recorded, but the write to x1 by operation 1 of session 0 is missing on n2 n1.',
  ]);
});

it('ignores a handover that a coordinator crash has undone', () => {
  const trial = beforeHandOver();
  trial.world.diskOf(coordinator).crash();
  trial.tell('onCrash', coordinator, { lostWrites: 1 });
  write(trial, { ...answering, isWhole: true });
  expect(trial.messages).toEqual([]);
});

it('is violated by a new owner that serves a range before the record of its handover is durable', () => {
  const serves = (isDurable: boolean) => {
    const trial = new Trial(handoverOrder, new Ring({ servers: 3 }));
    write(trial, moving);
    trial.world.sync(coordinator);
    write(trial, { ...moving, from: null });
    if (isDurable) trial.world.sync(coordinator);
    trial.world.diskOf(id(1)).cell('layout', NO_LAYOUT).value = { ...NO_LAYOUT, ranges: [moving] };
    return trial.emit('onRingServes', id(1), { ranges: [0] });
  };
  expect(serves(false).violations).toMatchObject([{ nodes: [1, coordinator] }]);
  expect(serves(true).violations).toEqual([]);
});
