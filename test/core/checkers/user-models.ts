import type { Effect, Json, Model, Operation } from '../../../src/core/models/model.ts';
import { erased, modelNamed } from '../../../src/core/models/registry.ts';

/** A model as a user would write it, and the arguments to draw for each operation. */
export interface UserModel {
  readonly model: Model;
  readonly values: Readonly<Record<string, readonly Json[]>>;
}

type Numbers = Readonly<Record<string, number>>;
type List = readonly Json[];

export const reads = { about: '', readOnly: true };
export const writes = { about: '', readOnly: false };
export const done = <State>(state: State, value: Json = null): Effect<State> => ({ state, ok: true, value });
const refused = <State>(state: State): Effect<State> => ({ state, ok: false, value: null });

function own<State>(
  values: UserModel['values'],
  model: Omit<Model, 'about' | 'initial' | 'apply'> & {
    initial: State;
    apply(state: State, operation: Operation): Effect<State>;
  },
): UserModel {
  return { values, model: erased({ about: '', ...model }) };
}

/** Spreads a built-in model. Its own `apply` handles the operations for which `override` returns null. */
function derived<State extends Json>(
  base: string,
  change: string,
  values: UserModel['values'],
  operations: Model['operations'],
  override: (...input: Parameters<Model<State>['apply']>) => Effect<State> | null,
): UserModel {
  const model = modelNamed(base)!;
  return own<Json>(values, {
    ...model,
    name: `${base} with ${change}`,
    operations: { ...model.operations, ...operations },
    apply: (state, operation) => override(state as State, operation) ?? model.apply(state, operation),
  });
}

export const userModels: readonly UserModel[] = [
  own<Numbers>(
    { put: [1, 2] },
    {
      name: 'map with size',
      initial: {},
      operations: { put: writes, get: reads, size: reads },
      perKey: false,
      apply(state, { f, key, value }) {
        if (f === 'put') return done({ ...state, [key]: value as number });
        return done(state, f === 'size' ? Object.keys(state).length : (state[key] ?? null));
      },
    },
  ),
  own<Numbers>(
    {
      transfer: [
        { to: 'k0', amount: 1 },
        { amount: 1, to: 'k0' },
        { to: 'k1', amount: 2 },
      ],
    },
    {
      name: 'bank with transfers',
      initial: { k0: 2, k1: 1, k2: 3 },
      operations: { transfer: writes, balance: reads },
      perKey: false,
      apply(state, { f, key, value }) {
        if (f === 'balance') return done(state, state[key]!);
        const { to, amount } = value as { to: string; amount: number };
        if (to === key || state[key]! < amount) return refused(state);
        return done({ ...state, [key]: state[key]! - amount, [to]: state[to]! + amount });
      },
    },
  ),
  own<number>(
    {},
    {
      name: 'capacity for each key',
      initial: 0,
      operations: { book: writes, cancel: writes, free: reads },
      perKey: true,
      apply(state, { f, key }) {
        const capacity = key === 'k0' ? 1 : 2;
        if (f === 'free') return done(state, capacity - state);
        const next = f === 'book' ? state + 1 : state - 1;
        return next < 0 || next > capacity ? refused(state) : done(next);
      },
    },
  ),
  own<List>(
    { push: [1, 2, '1'] },
    {
      name: 'stack',
      initial: [],
      operations: { push: writes, pop: writes },
      perKey: true,
      apply: (state, { f, value }) =>
        f === 'push' ? done([...state, value as Json]) : done(state.slice(0, -1), state.at(-1) ?? null),
      observed: (f, value) => (f === 'pop' ? value : undefined),
    },
  ),
  own<number | null>(
    { add: [1, 2] },
    {
      name: 'sum whose reads fill in a default',
      initial: null,
      operations: { add: writes, total: reads },
      perKey: true,
      apply: (state, { f, value }) =>
        f === 'add' ? done((state ?? 0) + (value as number)) : done(state ?? 0, state ?? 0),
    },
  ),
  own<Json>(
    { lock: ['a', 'b'], unlock: ['a', 'b'] },
    {
      name: 'lock with owners',
      initial: null,
      operations: { lock: writes, unlock: writes, owner: reads },
      perKey: true,
      apply(state, { f, value }) {
        if (f === 'owner') return done(state, state);
        if (f === 'lock') return state === null ? done(value as Json) : refused(state);
        return state === value ? done(null) : refused(state);
      },
    },
  ),
  own<Json>(
    { create: [1, 2] },
    {
      name: 'file that refuses operations while it is missing',
      initial: null,
      operations: { create: writes, remove: writes, read: reads },
      perKey: true,
      apply(state, { f, value }) {
        if (f === 'create') return state === null ? done(value as Json) : refused(state);
        if (state === null) return refused(state);
        return f === 'read' ? done(state, state) : done(null);
      },
    },
  ),
  own<Numbers>(
    { merge: [{ a: 1 }, { b: 1 }, { a: 2, b: 1 }, { b: 1, a: 2 }] },
    {
      name: 'document with fields in any order',
      initial: {},
      operations: { merge: writes, read: reads },
      perKey: true,
      apply: (state, { f, value }) => (f === 'read' ? done(state, state) : done({ ...state, ...(value as Numbers) })),
    },
  ),
  own<Set<unknown>>(
    { add: [1, 2, '1'], has: [1, 2] },
    {
      name: 'Set of members',
      initial: new Set(),
      operations: { add: writes, has: reads, oldest: reads },
      perKey: false,
      apply(state, { f, value }) {
        if (f === 'add') return done(new Set(state).add(value));
        return done(state, f === 'has' ? state.has(value) : (([...state][0] ?? null) as Json));
      },
    },
  ),
  own<Map<string, { amount: bigint; at: Date } | undefined>>(
    { put: [1, 2] },
    {
      name: 'Map of dates, large integers and undefined',
      initial: new Map(),
      operations: { put: writes, delete: writes, get: reads },
      perKey: false,
      apply(state, { f, key, value }) {
        if (f === 'get') return done(state, state.get(key)?.at.getTime() ?? null);
        return done(new Map(state).set(key, f === 'put' ? { amount: 1n, at: new Date(value as number) } : undefined));
      },
    },
  ),
  own<Numbers>(
    {},
    {
      name: 'cache that keeps its order in its fields',
      initial: { k0: 1, k1: 1, k2: 1 },
      operations: { touch: writes, oldest: reads },
      perKey: false,
      apply(state, { f, key }) {
        if (f === 'oldest') return done(state, Object.keys(state)[0]!);
        const { [key]: _, ...others } = state;
        return done({ ...others, [key]: 1 });
      },
    },
  ),
  ...['queue', 'set', 'log'].map((name) =>
    own<Json>(
      { enqueue: [1, 2, 3], add: [1, 2, 3], append: [1, 2, 3] },
      { ...modelNamed(name)!, name: `${name} with initial contents`, initial: [1, 2] },
    ),
  ),
  derived<Json>(
    'register',
    'a default for each key',
    {
      write: [1, 2],
      cas: [
        [1, 2],
        [2, 1],
      ],
    },
    {},
    (state, { f, key }) => (f === 'read' ? done(state, state ?? key) : null),
  ),
  derived<string>(
    'kv',
    'delete',
    { put: ['a', 'b'], append: ['a', 'b'], delete: [''] },
    { delete: writes },
    (_, { f }) => (f === 'delete' ? done('') : null),
  ),
  derived<List>('set', 'remove', { add: [1, 2], remove: [1, 2] }, { remove: writes }, (state, { f, value }) =>
    f === 'remove' ? done(state.filter((member) => member !== value)) : null,
  ),
  derived<number>('counter', 'reset', {}, { reset: writes }, (_, { f }) => (f === 'reset' ? done(0) : null)),
  derived<List>('queue', 'priorities', { enqueue: [1, 2, 3, 4, 5] }, {}, (state, { f, value }) =>
    f === 'enqueue' ? done([...state, value as Json].sort()) : null,
  ),
  derived<List>('queue', 'a capacity', { enqueue: [1, 2, 3, 4, 5] }, {}, (state, { f }) =>
    f === 'enqueue' && state.length === 2 ? refused(state) : null,
  ),
  derived<number | null>(
    'register',
    'increasing values',
    {
      write: [1, 2, 3],
      cas: [
        [1, 2],
        [2, 3],
      ],
    },
    {},
    (state, { f, value }) => (f === 'write' && (value as number) <= (state ?? 0) ? refused(state) : null),
  ),
];
