import type { Json, Model, Operation } from '../models/model.ts';
import { type Offsets, streams } from '../models/streams.ts';
import type { DrawSource, WorkloadDefinition } from './workload.ts';

/** Maelstrom's `kafka`. Each client tracks the next offset to read in each log. */
export const kafkaWorkload: WorkloadDefinition = {
  name: 'kafka',
  about:
    'Clients send messages to a few logs. Each client polls a log from its last position or from a committed offset.',
  model: streams as unknown as Model,
  mix: { send: 4, poll: 4, commit_offsets: 1, list_committed_offsets: 1 },
  inTurn: ['send', 'send', 'poll', { f: 'commit_offsets', value: { x1: 1 } }, 'list_committed_offsets'],
  keySettings: ['count'],
  properties: ['nothing-skipped'],
  endsWith: 'poll',
  alsoEndsWith: 'list_committed_offsets',
  draw(f, key, { unique, known, keys, chance }: DrawSource) {
    const names = Array.from({ length: keys }, (_, index) => `x${index + 1}`);
    const next = (known ?? {}) as Offsets;
    if (f === 'send') return { f, key, value: [names[Math.floor(chance * keys)]!, unique] };
    if (f === 'list_committed_offsets') return { f, key, value: names };
    const read = names.filter((name) => (next[name] ?? 0) > 0);
    if (f === 'commit_offsets' && read.length > 0)
      return { f, key, value: Object.fromEntries(read.map((name) => [name, next[name]! - 1])) };
    // A client that has read nothing has no offset to commit.
    return { f: 'poll', key, value: Object.fromEntries(names.map((name) => [name, next[name] ?? 0])) };
  },
  learn(known, { f, value }: Operation, answer) {
    const given = (answer ?? {}) as { readonly [key: string]: Json | undefined };
    if (f === 'list_committed_offsets') {
      const committed = (value as readonly string[]).map((name) => [name, given[name]]);
      return Object.fromEntries(
        committed.map(([name, offset]) => [name, Number.isSafeInteger(offset) ? (offset as number) + 1 : 0]),
      );
    }
    if (f !== 'poll') return known;
    return Object.fromEntries(
      Object.entries(value as Offsets).map(([name, from]) => [name, endOf(given[name]) ?? from]),
    );
  },
};

/**
 * Returns the offset that follows the last message in a poll response, which may be malformed. Returns undefined if
 * there is no such offset.
 */
export function endOf(messages: Json | undefined): number | undefined {
  const last: unknown = Array.isArray(messages) ? messages.at(-1) : undefined;
  const [offset]: readonly unknown[] = Array.isArray(last) ? last : [];
  return Number.isSafeInteger(offset) ? (offset as number) + 1 : undefined;
}
