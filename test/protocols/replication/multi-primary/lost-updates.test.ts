import { expect, it } from 'vitest';
import { LostUpdates } from '../../../../src/protocols/replication/multi-primary/lost-updates.ts';
import { FakeWorld, id } from '../../../core/checkers/fake-world.ts';

/** n1 and n2 accepted and acknowledged increments of 5 and 2. */
function lost(shown: readonly { readonly value: number; readonly vector: readonly number[] }[]): number {
  const world = new FakeWorld({ servers: 2 });
  for (const [node, status] of shown.entries()) world.statuses.set(id(node), status);
  const log = new LostUpdates(world);
  for (const [node, value] of [5, 2].entries()) {
    const operation = { f: 'increment', key: '', value };
    log.onTakesUpdate(id(node), { operation, session: node, sequence: 1, number: 1, time: 0, past: [0, 0] });
  }
  return log.countLost([0, 1].map((process) => ({ process, sequence: 1 })));
}

it('does not count increments that are still in flight as lost', () => {
  const apart = [
    { value: 5, vector: [1, 0] },
    { value: 2, vector: [0, 1] },
  ];
  expect(lost(apart)).toBe(0);
  expect(lost([{ value: 7, vector: [1, 1] }])).toBe(0);
});

it('counts increments that no replica has received, or that a replica received but omits', () => {
  expect(lost([{ value: 5, vector: [1, 0] }])).toBe(2);
  expect(lost([{ value: 5, vector: [1, 1] }])).toBe(2);
});
