import { describe, expect, it } from 'vitest';
import { type ListStep, listAppend } from '../../../src/core/models/list-append.ts';
import { txnWorkload } from '../../../src/core/workloads/txn.ts';

const draw = (unique: number, chance: number) =>
  txnWorkload.draw('txn', '', { unique, known: null, client: 'c1', keys: 3, chance }).value as readonly ListStep[];

describe('the txn workload', () => {
  const transactions = Array.from({ length: 2000 }, (_, index) => draw(1 + index, (index * 0.618_033_988_749) % 1));

  it('appends only unique numbers', () => {
    const values = transactions.flat().flatMap(([f, , value]) => (f === 'append' ? [value] : []));
    expect(values.length).toBeGreaterThan(1000);
    expect(new Set(values).size).toBe(values.length);
    expect(values.every(Number.isInteger)).toBe(true);
  });

  it('has one to four steps, with reads and appends about equally likely', () => {
    for (const length of [1, 2, 3, 4]) {
      const share = transactions.filter((steps) => steps.length === length).length / transactions.length;
      expect(share).toBeGreaterThan(0.2);
      expect(share).toBeLessThan(0.3);
    }
    const steps = transactions.flat();
    expect(steps.filter(([f]) => f === 'r').length / steps.length).toBeGreaterThan(0.45);
    expect(steps.filter(([f]) => f === 'append').length / steps.length).toBeGreaterThan(0.45);
  });

  it('uses as many lists at a time as there are keys, and retires each one quickly', () => {
    const keysOf = (from: number) =>
      new Set(
        Array.from({ length: 200 }, (_, index) => draw(from, index / 200)).flatMap((steps) =>
          steps.map(([, key]) => key),
        ),
      );
    expect(keysOf(1)).toEqual(new Set(['x1', 'x2', 'x3']));
    expect(keysOf(1200)).toEqual(new Set(['x101', 'x102', 'x103']));
  });
});

describe('the list-append model', () => {
  it('applies a transaction atomically, and each read sees the earlier steps', () => {
    const value = [
      ['r', 'x', null],
      ['append', 'x', 2],
      ['r', 'x', null],
    ];
    expect(listAppend.apply({ x: [1], y: [7] }, { f: 'txn', key: '', value })).toEqual({
      state: { x: [1, 2], y: [7] },
      ok: true,
      value: [
        ['r', 'x', [1]],
        ['append', 'x', 2],
        ['r', 'x', [1, 2]],
      ],
    });
  });

  it('rejects malformed transactions', () => {
    const problem = (value: unknown) => listAppend.problemWith!({ f: 'txn', key: '', value });
    expect(problem([['append', 'x', 1]])).toBeNull();
    expect(problem([['w', 'x', 1]])).toContain('txn takes a list');
    expect(problem(5)).toContain('txn takes a list');
  });
});
