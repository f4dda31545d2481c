import { isArray } from './json.ts';
import type { Effect, Json, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/** Lists by key. A missing key is an empty list. */
export type Lists = { readonly [key: string]: readonly Json[] };

/**
 * One step of a transaction: `["append", key, value]` or `["r", key, null]`. In a response, each read step contains the
 * list that was read.
 */
export type ListStep = readonly [f: 'append' | 'r', key: string, value: Json];

/**
 * A set of lists that transactions append to and read atomically. Each read reveals the order of earlier appends
 * (Kingsbury & Alvaro 2020). Histories of this model are checked by the transaction checker.
 */
export const listAppend: Model<Lists> = builtIn({
  name: 'list-append',
  about: 'One list per key, initially empty. A transaction appends to and reads several lists atomically.',
  initial: {},
  operations: {
    txn: {
      about: 'takes a list of ["append", key, value] and ["r", key, null], and returns it with the values read',
      readOnly: false,
    },
  },
  perKey: false,
  mayAbort: true,
  apply,
  writes: hasWriteStep,
  problemWith({ value }) {
    return isArray((value ?? null) as Json) && (value as readonly Json[]).every(isStep)
      ? null
      : 'txn takes a list of ["append", key, value] and ["r", key, null]';
  },
});

function apply(state: Lists, { value }: Operation): Effect<Lists> {
  const steps = value as readonly ListStep[];
  const appended = appendsOf(steps);
  const changed = Object.entries(appended).map(([key, values]) => [key, [...(state[key] ?? []), ...values]]);
  return { state: { ...state, ...Object.fromEntries(changed) }, ok: true, value: answered(steps, state) };
}

/** Returns the values that a transaction appends, by key. */
export function appendsOf(steps: readonly ListStep[]): Readonly<Record<string, readonly Json[]>> {
  const appended: Record<string, Json[]> = {};
  for (const [f, key, value] of steps) {
    if (f !== 'append') continue;
    appended[key] ??= [];
    appended[key].push(value);
  }
  return appended;
}

/** Fills in the result of each read: the list before the transaction, plus the transaction's own earlier appends. */
export function answered(steps: readonly ListStep[], before: Lists): readonly ListStep[] {
  const appended: Record<string, Json[]> = {};
  return steps.map(([f, key, value]) => {
    if (f !== 'append') return [f, key, [...(before[key] ?? []), ...(appended[key] ?? [])]];
    appended[key] ??= [];
    appended[key].push(value);
    return [f, key, value];
  });
}

export function hasWriteStep({ value }: Pick<Operation, 'value'>): boolean {
  return Array.isArray(value) && value.some((step) => step?.[0] !== 'r');
}

function isStep(step: Json): boolean {
  return isArray(step) && (step[0] === 'append' || step[0] === 'r') && typeof step[1] === 'string';
}
