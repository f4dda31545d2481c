import type { Json } from '../models/model.ts';
import { eventTypes } from './parsed-event.ts';

/** The fields of a record, under the names that the file uses. */
export type Fields = { readonly [name: string]: Json };

/**
 * The accepted names of each field, in lower case without hyphens and underscores. The first name in each list is the
 * canonical name.
 */
const namesOf = {
  process: ['process', 'client', 'clientid', 'processid', 'thread', 'threadid', 'worker', 'workerid', 'session'],
  type: ['type'],
  outcome: ['outcome', 'status', 'ok', 'success'],
  f: ['f', 'op', 'operation', 'function', 'method', 'command', 'action', 'kind'],
  key: ['key', 'k', 'object', 'register'],
  value: ['value', 'v', 'val', 'arg', 'args', 'argument', 'arguments'],
  input: ['input'],
  request: ['request'],
  output: ['output', 'result', 'response', 'returned', 'returnvalue'],
  start: ['start', 'call', 'begin', 'invoke', 'invoked', 'started', 'starttime', 'calltime', 'invoketime', 'begintime'],
  end: ['end', 'return', 'finish', 'complete', 'completed', 'finished', 'ended', 'endtime', 'returntime', 'finishtime'],
  error: ['error', 'err', 'exception'],
  time: ['time'],
  timeUs: ['timeus'],
  /** A time in an unknown unit, which is used only to verify the order of the lines. */
  timestamp: ['timestamp', '@timestamp', 'ts'],
  'final?': ['final?'],
} as const;

export type FieldName = keyof typeof namesOf;

/** The fields of a record, under their canonical names. */
export type KnownFields = { readonly [name in FieldName]?: Json };

const meanings: ReadonlyMap<string, FieldName> = new Map(
  Object.entries(namesOf).flatMap(([field, names]) => names.map((name) => [name, field as FieldName] as const)),
);

/** The name of one of these fields may include its unit: `start_ns`, `endMs`, `Start (ms)`. */
const withUnits: readonly FieldName[] = ['start', 'end', 'time', 'timestamp', 'value'];
const units: Readonly<Record<string, string>> = {
  ns: 'ns',
  nanos: 'ns',
  us: 'us',
  micros: 'us',
  ms: 'ms',
  millis: 'ms',
};
const UNIT = new RegExp(`(${Object.keys(units).join('|')})$`);

function plain(name: string): string {
  return name.toLowerCase().replace(/[-_()\s]/g, '');
}

/** Returns a field's canonical name, or null if the name is unknown. */
export function meaningOf(name: string): FieldName | null {
  const withoutUnit = meanings.get(plain(name).replace(UNIT, ''));
  return meanings.get(plain(name)) ?? withUnits.find((field) => field === withoutUnit) ?? null;
}

/** Beside the usual names of an event, such an alias may be a logger's own field, as Bunyan's `v` is. */
export function isDoubtfulAlias(name: string): boolean {
  const meaning = meaningOf(name);
  return (meaning === 'key' || meaning === 'value') && ![meaning, 'k', 'val'].includes(plain(name));
}

export function unitOf(name: string): string | null {
  return units[UNIT.exec(plain(name))?.[0] ?? ''] ?? null;
}

/** Lists the accepted names, with one line for each part of an operation. */
export function knownNamesText(): string {
  const { process, type, outcome, f, key, value, input, request, output, start, end, error, time, timeUs, timestamp } =
    namesOf;
  const parts = [
    process,
    [type, outcome],
    f,
    key,
    [value, input, request],
    output,
    start,
    end,
    error,
    [time, timeUs, timestamp],
  ];
  const lines = parts.map((names) => `  ${names.flat().join(', ')}`);
  return ['These names are understood, ignoring case, hyphens and underscores:', ...lines].join('\n');
}

/** Whether a record is an event as Jepsen and splitbrain write it. */
export function hasUsualNames({ process, type, f, start, call }: Fields): boolean {
  return (
    process !== undefined &&
    f !== undefined &&
    start === undefined &&
    call === undefined &&
    eventTypes.includes(type as string)
  );
}
