import { firstIndex } from '../base/collections/sorted.ts';
import { compareJson, isArray } from './json.ts';
import type { Effect, Json, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/** A grow-only set that starts empty. A read returns the members sorted, but clients may report them in any order. */
export const set: Model<readonly Json[]> = builtIn({
  name: 'set',
  about: 'A grow-only set that starts empty. Clients add one member or read all members.',
  initial: [],
  operations: {
    read: { about: 'returns all members, sorted', readOnly: true },
    add: {
      about: 'adds the value to the set',
      readOnly: false,
      saysNothing: true,
      alsoCalled: ['insert', 'write', 'broadcast'],
    },
  },
  perKey: true,
  apply,
  collection: 'set',
  growth: { grows: () => true, mayBecome: isSubset },
  observed(f, value) {
    if (f !== 'read') return undefined;
    // Some clients return null for a set that has never been written.
    if (value === null) return [];
    return isArray(value) ? sortedMembers(value) : value;
  },
});

function apply(state: readonly Json[], { f, value }: Operation): Effect<readonly Json[]> {
  if (f !== 'add') return { state, ok: true, value: state };
  const member = value as Json;
  const position = firstNotBelow(state, member);
  if (position < state.length && compareJson(state[position]!, member) === 0) return { state, ok: true, value: null };
  return { state: [...state.slice(0, position), member, ...state.slice(position)], ok: true, value: null };
}

function firstNotBelow(members: readonly Json[], value: Json): number {
  return firstIndex(members.length, (index) => compareJson(members[index]!, value) >= 0);
}

function sortedMembers(values: readonly Json[]): readonly Json[] {
  const sorted = [...values].sort(compareJson);
  return sorted.filter((value, i) => i === 0 || compareJson(sorted[i - 1]!, value) !== 0);
}

/** Returns true if `returned` is a list that contains all of `members`. Both lists must be sorted. */
function isSubset(members: readonly Json[], returned: Json): boolean {
  if (!isArray(returned) || members.length > returned.length) return false;
  let at = 0;
  for (const member of members) {
    while (at < returned.length && compareJson(returned[at]!, member) < 0) at++;
    if (at === returned.length || compareJson(returned[at]!, member) !== 0) return false;
  }
  return true;
}
