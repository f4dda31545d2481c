import type { Effect, Json, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/** A key-value store of strings. Every key starts as '', and `append` concatenates. */
export const kv: Model<string> = builtIn({
  name: 'kv',
  about: 'A key-value store with get, put and append. Every key starts as the empty string.',
  initial: '',
  operations: {
    get: { about: 'returns the string stored under the key', readOnly: true, alsoCalled: ['read'] },
    put: {
      about: 'replaces the string',
      readOnly: false,
      overwrites: true,
      saysNothing: true,
      alsoCalled: ['write', 'set'],
    },
    append: { about: 'appends to the string', readOnly: false, saysNothing: true },
  },
  perKey: true,
  apply,
  growth: {
    grows: ({ f }) => f === 'append',
    // Comparing slices is several times faster than `startsWith`.
    mayBecome: (state, returned) => typeof returned === 'string' && returned.slice(0, state.length) === state,
    originsOf: (returned) => new Beginnings(returned.filter((text) => typeof text === 'string')),
  },
  problemWith({ f, value }) {
    if (f === 'get') return null;
    return typeof value === 'string' || typeof value === 'number' ? null : `${f} takes a string`;
  },
  observed(f, value) {
    if (f !== 'get') return undefined;
    // Some external stores return null for a key that was never written.
    return value === null ? '' : typeof value === 'number' ? String(value) : value;
  },
});

function apply(state: string, { f, value }: Operation): Effect<string> {
  switch (f) {
    case 'put':
      return { state: String(value), ok: true, value: null };
    case 'append':
      return { state: state + String(value), ok: true, value: null };
    default:
      return { state, ok: true, value: state as Json };
  }
}

/** The set of all prefixes of the given strings. */
class Beginnings {
  private readonly texts: readonly string[];

  constructor(texts: readonly string[]) {
    this.texts = [...texts].sort();
  }

  has(beginning: string): boolean {
    // In sorted order, all strings that start with a given prefix directly follow the position of that prefix.
    let low = 0;
    let high = this.texts.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.texts[middle]! < beginning) low = middle + 1;
      else high = middle;
    }
    return this.texts[low]?.slice(0, beginning.length) === beginning;
  }
}
