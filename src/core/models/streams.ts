import { isArray, isRecord } from './json.ts';
import type { Effect, Json, Model, Operation } from './model.ts';
import { builtIn } from './origin.ts';

/** Messages by key. A message's index is its offset. */
type Logs = { readonly [key: string]: readonly Json[] };
/** The offset up to which messages have been processed, by key. */
export type Offsets = { readonly [key: string]: number };

interface Streams {
  readonly [field: string]: Json;
  readonly logs: Logs;
  readonly committed: Offsets;
}

/** Kafka-style logs that consumers read from an offset. The operations are those of Maelstrom's `kafka` workload. */
export const streams: Model<Streams> = builtIn({
  name: 'kafka',
  about: 'One log per key, in which each message has an offset, plus the offsets that consumers have committed.',
  initial: { logs: {}, committed: {} },
  operations: {
    send: { about: 'takes [key, message], adds the message to that log and returns its offset', readOnly: false },
    poll: {
      about: 'takes offsets by key and returns the [offset, message] pairs from those offsets onward',
      readOnly: true,
    },
    commit_offsets: { about: 'takes offsets by key and marks the messages up to them as processed', readOnly: false },
    list_committed_offsets: { about: 'takes keys and returns their committed offsets', readOnly: true },
  },
  perKey: false,
  apply,
  problemWith({ f, value }) {
    const given = (value ?? null) as Json;
    if (f === 'send') return isArray(given) && typeof given[0] === 'string' ? null : 'send takes [key, message]';
    if (f === 'list_committed_offsets') return isArray(given) ? null : `${f} takes a list of keys`;
    return isRecord(given) ? null : `${f} takes offsets by key, such as {"x1": 3}`;
  },
});

function apply(state: Streams, { f, value }: Operation): Effect<Streams> {
  const { logs, committed } = state;
  const done = (next: Streams, answer: Json) => ({ state: next, ok: true, value: answer });
  switch (f) {
    case 'send': {
      const [key, message] = value as readonly [string, Json];
      const log = logs[key] ?? [];
      return done({ ...state, logs: { ...logs, [key]: [...log, message] } }, log.length);
    }
    case 'poll': {
      const asked = Object.entries(value as Offsets).filter(([key, from]) => from < (logs[key] ?? []).length);
      const found = asked.map(([key, from]) => [
        key,
        logs[key]!.slice(from).map((message, index) => [from + index, message]),
      ]);
      return done(state, Object.fromEntries(found));
    }
    case 'commit_offsets': {
      const latest = Object.entries(value as Offsets).map(([key, offset]) => [
        key,
        Math.max(offset, committed[key] ?? 0),
      ]);
      return done({ ...state, committed: { ...committed, ...Object.fromEntries(latest) } }, null);
    }
    default: {
      const known = (value as readonly string[]).filter((key) => committed[key] !== undefined);
      return done(state, Object.fromEntries(known.map((key) => [key, committed[key]!])));
    }
  }
}
