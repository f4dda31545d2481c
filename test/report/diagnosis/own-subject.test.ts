import { expect, it } from 'vitest';
import { diagnose } from '../../../src/report/index.ts';

it("a user's conflict shows what each side reported about its subject, however much followed", () => {
  const learns = (ms: number, node: string, order: number, outcome: string) => [
    { timeUs: ms * 1_000, kind: 'timeout', node, timer: 'Poll' },
    { timeUs: ms * 1_000, kind: 'order:learned', node, order, outcome },
  ];
  const others = Array.from({ length: 20 }, (_, index) => [
    ...learns(100 + index * 20, 'n1', 10 + index, 'paid'),
    ...learns(110 + index * 20, 'n3', 7, 'pending'),
  ]);
  const trace = [...learns(10, 'n1', 7, 'paid'), ...others.flat(), ...learns(900, 'n2', 7, 'cancelled')];
  const message = 'order 7 has two outcomes';
  const violation = { kind: 'safety', property: 'one-outcome', message, atUs: 900_000, expected: false } as const;
  const { timeline } = diagnose(trace, { ...violation, nodes: ['n1', 'n2'], status: {} }, [], null);
  expect(timeline.filter(({ node }) => node === 'n1').map(({ timeUs }) => timeUs)).toEqual([10_000]);
});

it('a crash names the entry of a map that it loses', () => {
  const trace = [
    { timeUs: 0, kind: 'map', node: 'n1', name: 'committed', key: 2, value: true },
    { timeUs: 500, kind: 'durable', node: 'n1', writes: 1 },
    { timeUs: 1_000, kind: 'timeout', node: 'n1', timer: 'Decide' },
    { timeUs: 1_000, kind: 'map', node: 'n1', name: 'committed', key: 3, value: true },
    { timeUs: 1_500, kind: 'crash', node: 'n1', lostWrites: 1 },
  ];
  const violation = { kind: 'safety', property: 'kept', message: 'it is gone', atUs: 1_500, expected: false } as const;
  const { timeline } = diagnose(trace, { ...violation, nodes: ['n1'], status: {} }, [], null);
  expect(timeline.map(({ text }) => text).join()).toContain('lost: committed[3]');
});
