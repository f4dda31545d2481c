// A password may be a word that splitbrain also writes, such as `postgres`. In a finished report, it cannot be told from
// a key or a status. It is therefore masked here, where a run hands over what its programs have said.
// Neither the simulation nor a check sees the masked text.

import { hasOwnWords, withoutOwnWords, withoutOwnWordsInBytes } from '../../base/text/secrets.ts';
import { FILES } from '../../sim/disk/file-record.ts';
import type { RunViolation, TraceRow } from '../run-result.ts';

/** The fields of a standard trace row or a history event that hold a program's data. */
const DATA_FIELDS = ['message', 'original', 'intercepted', 'decoded', 'entry', 'key', 'value', 'command', 'observed'];
/** The fields that readers compare with their own words, at any depth. */
const TAGS: ReadonlySet<string> = new Set(['kind', 'type']);
/** All other fields of a custom observation, such as a line of a log, hold a program's data. */
const NAMING_FIELDS: ReadonlySet<string> = new Set(['node', 'name']);
/** A shorter number in a message is more likely a term or an index than a credential with the same digits. */
const SHORTEST_MASKED_NUMBER = 4;

/** How to mask a text, and a text with one character per byte, which must keep its length. */
export type Mask = Readonly<Record<'text' | 'bytes', (text: string) => string>>;

const OWN_WORDS: Mask = { text: (text) => withoutOwnWords(text), bytes: withoutOwnWordsInBytes };

export function maskedViolation(violation: RunViolation): RunViolation {
  return hasOwnWords() ? maskedFields(violation, ['message', 'cause', 'status', 'topics'], OWN_WORDS) : violation;
}

export function maskedRows(rows: readonly TraceRow[]): readonly TraceRow[] {
  return hasOwnWords() ? rows.map((row) => withMaskedData(row, OWN_WORDS)) : rows;
}

export function withMaskedData(row: TraceRow, mask: Mask): TraceRow {
  if (row.kind === 'append' && row.name === FILES) {
    // The path remains, because a hunt derives its faults from it.
    const { data } = Object(row.entry);
    if (typeof data === 'string') return { ...row, entry: { ...Object(row.entry), data: mask.bytes(data) } };
    if ('inode' in Object(row.entry)) return row;
  }
  const isCustom = row.kind.includes(':');
  const fields = isCustom ? Object.keys(row).filter((field) => !NAMING_FIELDS.has(field)) : DATA_FIELDS;
  return maskedFields(row, fields, mask);
}

export function maskedHistory<Event extends object>(events: readonly Event[]): readonly Event[] {
  return hasOwnWords() ? events.map((event) => maskedFields(event, DATA_FIELDS, OWN_WORDS)) : events;
}

/** Returns the same object if it has nothing to mask. */
function maskedFields<Data extends object>(data: Data, fields: readonly string[], mask: Mask): Data {
  const changes = fields.flatMap((field) => {
    const before: unknown = data[field as keyof Data];
    const after = masked(before, mask, field);
    return Object.is(after, before) ? [] : [[field, after]];
  });
  return changes.length === 0 ? data : { ...data, ...Object.fromEntries(changes) };
}

function masked(value: unknown, mask: Mask, field = ''): unknown {
  if (typeof value === 'string') {
    if (TAGS.has(field)) return value;
    return field === '$bytes' ? mask.bytes(value) : mask.text(value);
  }
  if (typeof value === 'number') {
    const digits = String(value);
    // Fields that start with `$`, and times, are the simulator's.
    if (digits.length < SHORTEST_MASKED_NUMBER || /^\$|Us$/.test(field)) return value;
    return mask.text(digits) === digits ? value : mask.text(digits);
  }
  if (Array.isArray(value)) {
    const items = value.map((item) => masked(item, mask));
    return items.every((item, index) => Object.is(item, value[index])) ? value : items;
  }
  const isPlain = typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
  return isPlain ? maskedFields(value, Object.keys(value), mask) : value;
}
