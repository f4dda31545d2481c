// A counterexample never prints a nested payload. It names the operation or the few plain fields that a value has.

import { printable, widthOf } from '../terminal/text.ts';
import { operationInWords } from './narrate.ts';
import { valueInWords } from './states.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Fields that do not fit are left out whole. */
const GIST_COLUMNS = 72;
const LIST_ITEMS_AT_MOST = 7;
const NESTING_AT_MOST = 4;
const FRACTION_DIGITS = 4;
/** These fields only identify a client's request, which its operation does better. */
const BOOKKEEPING: ReadonlySet<string> = new Set(['type', 'session', 'sequence', 'client']);

/** Summarises a value, as in `term 2, write x1 = 85`. Returns null if it has nothing that is short and plain. */
export function gistOf(value: unknown): string | null {
  if (!isRecord(value)) return isPlain(value) && fits(valueInWords(value)) ? valueInWords(value) : null;
  const operation = operationIn(value, NESTING_AT_MOST);
  const fields = operation === value ? [] : plainFieldsOf(value, operation !== undefined);
  const parts = operation === undefined ? fields : [...fields, operationInWords(operation)];
  const kept: string[] = [];
  for (const part of parts) if (fits([...kept, part].join(', '))) kept.push(part);
  return kept.length === 0 ? null : kept.join(', ');
}

/** The fields of a nested object count as fields of their own, as in `ballot.round 2`. */
function plainFieldsOf(value: Fields, hasOperation: boolean): readonly string[] {
  const own = Object.entries(value).filter(([name]) => name !== 'type' && !(hasOperation && BOOKKEEPING.has(name)));
  const outer = own.filter(([, field]) => isPlain(field));
  const inner = own.flatMap(([name, field]) =>
    isRecord(field) && operationIn(field, NESTING_AT_MOST) === undefined
      ? Object.entries(field).map(([key, each]) => [`${name}.${key}`, each] as const)
      : [],
  );
  return [...outer, ...inner.filter(([, field]) => isPlain(field))].map(
    ([name, field]) => `${printable(name)} ${valueInWords(rounded(field))}`,
  );
}

/** A random number serves as an identifier, for which a few digits are enough. */
function rounded(value: unknown): unknown {
  const isFraction = typeof value === 'number' && Math.abs(value) < 1;
  return isFraction ? Number(value.toPrecision(FRACTION_DIGITS)) : value;
}

function operationIn(value: Fields, depth: number): Fields | undefined {
  if (typeof value.f === 'string') return value;
  const inner = depth === 0 ? [] : Object.values(value).filter(isRecord);
  return inner.map((each) => operationIn(each, depth - 1)).find((found) => found !== undefined);
}

function isPlain(value: unknown): boolean {
  if (Array.isArray(value)) return value.length <= LIST_ITEMS_AT_MOST && value.every((item) => !isObject(item));
  return !isObject(value);
}

function fits(text: string): boolean {
  return widthOf(text) <= GIST_COLUMNS;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

function isRecord(value: unknown): value is Fields {
  return isObject(value) && !Array.isArray(value);
}
