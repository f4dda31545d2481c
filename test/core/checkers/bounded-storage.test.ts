import { describe, expect, it } from 'vitest';
import { boundedStorage } from '../../../src/core/checkers/bounded-storage.ts';
import type { PropertyContext } from '../../../src/core/checkers/property.ts';
import type { Listener } from '../../../src/core/sim/listening/listener.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';

function violationsOf(maxBytes: number, writes: readonly (readonly [node: number, key: string, value: unknown])[]) {
  const messages: string[] = [];
  const world = { servers: [0, 1], nameOf: (node: number) => `n${node + 1}` };
  const context = { world, violate: (_: unknown, message: string) => messages.push(message) };
  const listener = boundedStorage(maxBytes).create(context as unknown as PropertyContext) as Required<Listener>;
  for (const [node, key, value] of writes) listener.onMap(node as NodeId, 'store', key, value);
  listener.onEnd();
  return messages;
}

describe('bounded-storage', () => {
  it('counts the keys and current values of each node, in UTF-8', () => {
    const writes = [
      [1, 'a', 'x'.repeat(99)],
      [1, 'b', 'x'.repeat(99)],
      [1, 'a', 'é'],
      [1, 'b', undefined],
      [0, 'c', 1],
    ] as const;
    expect(violationsOf(10, writes)).toEqual([]);
    expect(violationsOf(9, writes)).toEqual(['n2 stores 10 bytes; the limit is 9.']);
  });
});
