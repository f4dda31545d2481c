import { describe, expect, it } from 'vitest';
import { NodeNames } from '../../../src/core/runner/recording/node-names.ts';
import { freezeDeep } from '../../../src/core/sim/plain-data.ts';
import type { World } from '../../../src/core/sim/world.ts';

const world = { nameOf: (node: number) => `n${node + 1}` } as unknown as World;
const frozen = <T>(value: T): T => {
  freezeDeep(value);
  return value;
};

describe('node names that replace IDs', () => {
  const names = new NodeNames(world, ['leader', 'members']);

  it('appear only in node fields, including nested values and lists', () => {
    const message = { type: 'Hello', term: 1, leader: 0, ballot: { leader: 1 }, changes: [{ members: [0, 2] }] };
    const named = {
      type: 'Hello',
      term: 1,
      leader: 'n1',
      ballot: { leader: 'n2' },
      changes: [{ members: ['n1', 'n3'] }],
    };
    expect(names.within(message)).toEqual(named);
    expect(names.within(frozen(message))).toEqual(named);
    expect(names.of('leader', null)).toBeNull();
    expect(names.of('members', [1])).toEqual(['n2']);
    expect(names.of('count', 1)).toBe(1);
  });

  it('are written to a copy, so that later mutations are not visible', () => {
    const message = { entries: [{ value: 1 }] };
    const seen = names.within(message);
    message.entries[0]!.value = 2;
    expect(seen).toEqual({ entries: [{ value: 1 }] });
  });

  it('do not require copying a frozen value without node IDs', () => {
    const message = frozen({ type: 'Plain', entries: [{ value: 1 }] });
    expect(names.within(message)).toBe(message);
    const beside = frozen({ leader: 1, entry: message });
    expect((names.within(beside) as { entry: unknown }).entry).toBe(message);
    expect(names.within(beside)).toBe(names.within(beside));
  });
});
