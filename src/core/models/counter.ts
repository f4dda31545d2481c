import type { Effect, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/** A counter that starts at 0. A lost or duplicated increment is visible in the next read. */
export const counter: Model<number> = builtIn({
  name: 'counter',
  about: 'A counter that starts at 0, with read and increment (by 1 or a given integer).',
  initial: 0,
  operations: {
    read: { about: 'returns the count', readOnly: true, alsoCalled: ['get'] },
    increment: {
      about: 'adds the given integer, which may be negative (default 1)',
      readOnly: false,
      saysNothing: true,
      alsoCalled: ['add', 'inc', 'incr', 'incrby'],
    },
  },
  perKey: false,
  apply,
  growth: {
    grows: ({ value }) => ((value ?? 1) as number) >= 0,
    mayBecome: (state, returned) => typeof returned === 'number' && state <= returned,
  },
  problemWith({ f, value }) {
    if (f !== 'increment' || value === null || value === undefined) return null;
    return Number.isSafeInteger(value) ? null : 'increment takes an optional integer (default 1)';
  },
});

/** The counters whose increments return the new total, as Redis's INCR does, or the old one, as fetch-and-add does. */
export const countersWithTotals: readonly Model[] = [
  returning((_, after) => after),
  returning((before) => before),
] as unknown as readonly Model[];

function returning(total: (before: number, after: number) => number): Model<number> {
  const { read, increment } = counter.operations;
  return builtIn<number>({
    ...counter,
    operations: { read: read!, increment: { ...increment!, saysNothing: false } },
    apply(before, operation) {
      const { state } = apply(before, operation);
      return { state, ok: true, value: total(before, state) };
    },
    observed: (f, value) => (f === 'read' || typeof value === 'number' ? value : undefined),
  });
}

function apply(state: number, { f, value }: Operation): Effect<number> {
  if (f !== 'increment') return { state, ok: true, value: state };
  return { state: state + ((value ?? 1) as number), ok: true, value: null };
}
