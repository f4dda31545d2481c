import type { Effect, Json, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/** A FIFO queue that starts empty (the example in Herlihy & Wing 1990). */
export const queue: Model<readonly Json[]> = builtIn({
  name: 'queue',
  about: 'A FIFO queue that starts empty, with enqueue and dequeue.',
  initial: [],
  operations: {
    enqueue: {
      about: 'adds a value at the end',
      readOnly: false,
      saysNothing: true,
      alsoCalled: ['add', 'put', 'push', 'send', 'offer'],
    },
    dequeue: {
      about: 'removes and returns the first value, or returns null if the queue is empty',
      readOnly: false,
      alsoCalled: ['remove', 'take', 'pop', 'receive', 'poll'],
    },
  },
  perKey: true,
  apply,
  collection: 'queue',
  firstInFirstOut: { puts: 'enqueue', takes: 'dequeue', drains: 'drain' },
  problemWith({ f, value }) {
    if (f !== 'enqueue') return null;
    return value === null || value === undefined
      ? 'enqueue takes a value other than null, because dequeue returns null for an empty queue'
      : null;
  },
  observed(f, value) {
    return f === 'dequeue' ? value : undefined;
  },
});

function apply(state: readonly Json[], { f, value }: Operation): Effect<readonly Json[]> {
  if (f === 'enqueue') return { state: state.concat([value as Json]), ok: true, value: null };
  if (state.length === 0) return { state, ok: true, value: null };
  return { state: state.slice(1), ok: true, value: state[0]! };
}
