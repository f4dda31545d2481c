import { expect, it } from 'vitest';
import { orderedSequentialConsistency } from '../../../src/core/checkers/ordered-sequential-consistency.ts';
import type { PropertyContext } from '../../../src/core/checkers/property.ts';
import { register } from '../../../src/core/models/register.ts';
import type { Listener } from '../../../src/core/sim/listening/listener.ts';
import type { HistoryEvent } from '../../../src/core/workloads/history.ts';
import { FakeWorld, id } from './fake-world.ts';

type Said = readonly [process: number, type: HistoryEvent['type'], f: string, value: unknown];

/**
 * Returns the violations in a register history, given the order (process, sequence) in which replicas applied its
 * writes.
 */
function judge(said: readonly Said[], order: readonly (readonly [number, number])[], model = register): string[] {
  const messages: string[] = [];
  const shared = new Map<string, Listener>();
  const world = new FakeWorld();
  const context: PropertyContext = {
    world,
    model,
    options: {},
    history: said.map(([process, type, f, value], index) => ({
      process,
      type,
      f,
      value,
      key: 'x',
      timeUs: index * 1000,
    })),
    shared: (name, create) => {
      const made = shared.get(name) ?? create(world);
      shared.set(name, made);
      return made as never;
    },
    violate: (_nodes, message) => messages.push(message),
    inconclusive: () => {},
  };
  const property = orderedSequentialConsistency.create(context) as Listener;
  order.forEach(([session, sequence], index) => {
    for (const each of shared.values())
      each.onApply?.(id(0), { index: index + 1, session, sequence, duplicate: false });
  });
  property.onEnd!();
  return messages;
}

const write = (process: number, value: number): readonly Said[] => [
  [process, 'invoke', 'write', value],
  [process, 'ok', 'write', null],
];
const read = (process: number, value: number | null): readonly Said[] => [
  [process, 'invoke', 'read', null],
  [process, 'ok', 'read', value],
];
const both = [
  [0, 1],
  [0, 2],
] as const;

it('allows stale reads, but not reads older than one the client has already seen', () => {
  expect(judge([...write(0, 1), ...write(0, 2), ...read(1, 1), ...read(1, 2)], both)).toEqual([]);
  expect(judge([...write(0, 1), ...write(0, 2), ...read(1, 2), ...read(1, 1)], both)).toEqual([
    "c2's read of x → 1 (completed at 0.007 s) matches no state at or after the client's previous operation.",
  ]);
});

it('requires a client to read its own writes', () => {
  expect(judge([...write(0, 1), ...read(0, null)], [[0, 1]])).toHaveLength(1);
  expect(judge([...write(0, 1), ...read(1, null), ...read(0, 1)], [[0, 1]])).toEqual([]);
});

it('requires updates to respect real-time order', () => {
  const order = [
    [1, 1],
    [0, 1],
  ] as const;
  expect(judge([...write(0, 1), ...write(1, 2)], order)).toEqual([
    "c1's write of x 1 (completed at 0.001 s) is ordered after an update that was invoked after it completed.",
  ]);
  const overlapping = [write(0, 1)[0]!, ...write(1, 2), write(0, 1)[1]!];
  expect(judge(overlapping, order)).toEqual([]);
});

it('gives the key to a model that keeps all keys in one state', () => {
  const model: typeof register = {
    ...register,
    perKey: false,
    apply: (state, { key }) => ({ state, ok: true, value: key === 'x' ? 1 : null }),
  };
  expect(judge(read(0, 1), [], model)).toEqual([]);
  expect(judge(read(0, null), [], model)).toHaveLength(1);
});
