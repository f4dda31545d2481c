import { expect, it, vi } from 'vitest';
import { epochIsNew } from '../../../../src/protocols/consensus/zab/properties/epoch-is-new.ts';

it.each([
  [[3], 1],
  [[2, 3], 0],
  [[3, 2], 0],
])('judges a proposal of epoch 3 after a follower has reported the epochs %j', (epochs, violations) => {
  const violate = vi.fn();
  const listener = epochIsNew.create({ world: { servers: [0, 1, 2], nameOf: String }, violate } as never) as {
    [Method in 'onDeliver' | 'onRole']: (...values: unknown[]) => void;
  };
  for (const acceptedEpoch of epochs) listener.onDeliver(1, 0, { type: 'FollowerInfo', acceptedEpoch });
  listener.onRole(0, { role: 'prospect', epoch: 3 });
  expect(violate).toHaveBeenCalledTimes(violations);
});
