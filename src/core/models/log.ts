import { equalJson, isArray } from './json.ts';
import type { Effect, Json, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/** An append-only log that starts empty. A read returns all entries. */
export const log: Model<readonly Json[]> = builtIn({
  name: 'log',
  about: 'An append-only log that starts empty. Clients append one entry or read all entries.',
  initial: [],
  operations: {
    read: { about: 'returns all entries in order', readOnly: true },
    append: { about: 'adds an entry at the end', readOnly: false, saysNothing: true, alsoCalled: ['add', 'push'] },
  },
  perKey: false,
  apply,
  collection: 'log',
  growth: { grows: () => true, mayBecome: isPrefix },
});

function apply(state: readonly Json[], { f, value }: Operation): Effect<readonly Json[]> {
  if (f !== 'append') return { state, ok: true, value: state };
  return { state: state.concat([value as Json]), ok: true, value: null };
}

function isPrefix(entries: readonly Json[], returned: Json): boolean {
  if (!isArray(returned) || entries.length > returned.length) return false;
  // Compare from the end, where logs usually diverge.
  for (let i = entries.length - 1; i >= 0; i--) {
    if (!equalJson(entries[i]!, returned[i]!)) return false;
  }
  return true;
}
