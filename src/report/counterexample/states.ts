import type { RunViolation } from '../../core/runner/scenario-result.ts';
import type { Status } from '../../core/sim/world.ts';
import type { Painter } from '../painter.ts';
import { tableLines } from '../terminal/table.ts';
import { flow, hang, left, plural, printable, widest, widthOf } from '../terminal/text.ts';

type States = readonly (readonly [name: string, status: Status | null])[];

/** Formats the state of the nodes involved in a violation as a table, or as paragraphs if the table is too wide. */
export function statesTable(
  violation: Pick<RunViolation, 'nodes' | 'status'>,
  painter: Painter,
  columns: number,
): readonly string[] {
  const involved = Object.entries(violation.status)
    .filter(([name]) => violation.nodes.length === 0 || violation.nodes.includes(name))
    .map(([name, status]) => [printable(name), status] as const);
  // Omit the table if every status is empty, which is common for programs.
  if (involved.every(([, status]) => status !== null && Object.keys(status).length === 0)) return [];
  const table = asTable(involved, painter);
  return table.every((line) => widthOf(line) <= columns) ? table : asParagraphs(involved, painter, columns);
}

function asTable(states: States, painter: Painter): readonly string[] {
  const fields = [...new Set(states.flatMap(([, status]) => Object.keys(status ?? {})))];
  const isNumeric = (field: string) => states.every(([, status]) => typeof (status?.[field] ?? 0) === 'number');
  const header = ['states', ...fields.map((field) => painter.dim(printable(field)))];
  const rows = states.map(([name, status]) => [
    `  ${painter.bold(name)}`,
    ...fields.map((field) => (status?.[field] === undefined ? '' : valueInWords(status[field]))),
  ]);
  const align = ['left', ...fields.map((field) => (isNumeric(field) ? 'right' : 'left'))] as const;
  const nameWidth = widest([header, ...rows].map(([name]) => name!)) + 2;
  return tableLines([header, ...rows], { gap: 2, align }).map((line, row) =>
    states[row - 1]?.[1] === null ? `${left(line, nameWidth)}down` : line,
  );
}

function asParagraphs(states: States, painter: Painter, columns: number): readonly string[] {
  const nameWidth = widest(states.map(([name]) => name)) + 4;
  return [
    'states',
    ...states.flatMap(([name, status]) => {
      const label = left(`  ${painter.bold(name)}`, nameWidth);
      if (status === null) return [`${label}down`];
      const pieces = Object.entries(status).map(
        ([field, value]) => `${painter.dim(printable(field))} ${valueInWords(value)}`,
      );
      return hang(label, flow(pieces, ' · ', columns - nameWidth));
    }),
  ];
}

/** Values up to WHOLE characters are shown in full. Each part of a longer value is limited to PART characters. */
const WHOLE = 120;
const PART = 40;
/** An object with more fields than this is treated as a map, and only its size is shown. */
const fieldsAtMost = 12;

/**
 * Formats a value from a node's state or a message, such as `none`, `n2`, `[1 2 3]` or `{term 4 value "a"}`. In a long
 * value, large parts are replaced by their size, as in `{lastIndex 400 state {objects [50 items]}}`.
 */
export function valueInWords(value: unknown): string {
  const whole = inFull(value);
  return isShortened(whole) ? shortened(value, whole) : whole;
}

/** Returns true if a formatted value is too long to show in full. */
export function isShortened(whole: string): boolean {
  return whole.length > WHOLE;
}

/** Formats an object's fields, such as `term 4 lastLogIndex 12`. */
export function fieldsInWords(fields: object): string {
  return Object.entries(fields)
    .map(([name, value]) => `${printable(name)} ${valueInWords(value)}`)
    .join(' ');
}

/** Formats a value without shortening it, for searching. */
export function inFull(value: unknown): string {
  if (value === null || value === undefined) return 'none';
  if (typeof value === 'string') return value === '' ? '""' : printable(value);
  if (Array.isArray(value)) return `[${value.map(inFull).join(' ')}]`;
  if (value instanceof Set) return inFull([...value]);
  if (value instanceof Map) return inFull(Object.fromEntries(value));
  if (typeof value !== 'object') return printable(String(value));
  if ('$integer' in value) return printable(String(value.$integer));
  return `{${Object.entries(value)
    .map(([name, field]) => `${printable(name)} ${inFull(field)}`)
    .join(' ')}}`;
}

function shortened(value: unknown, whole: string): string {
  if (whole.length <= PART) return whole;
  if (value instanceof Set) return shortened([...value], whole);
  if (value instanceof Map) return shortened(Object.fromEntries(value), whole);
  if (Array.isArray(value)) return shortenedList(value);
  if (typeof value !== 'object' || value === null) return bothEnds(whole);
  const fields = Object.entries(value);
  if ('$integer' in value) return printable(String(value.$integer));
  if (fields.length > fieldsAtMost) return `{${plural(fields.length, 'entry', 'entries')}}`;
  return `{${fields.map(([name, field]) => `${printable(name)} ${shortened(field, inFull(field))}`).join(' ')}}`;
}

/**
 * Abbreviates a list. For a list of primitives, the first and last items are shown, because new items are added at the
 * end. For any other list, only the length is shown.
 */
function shortenedList(items: readonly unknown[]): string {
  const texts = items.map(inFull);
  const [first, second] = texts;
  if (items.some((item) => typeof item === 'object' && item !== null)) return `[${plural(items.length, 'item')}]`;
  if (items.length < 5 || texts.some((text) => text.length > PART / 4)) {
    return items.length < 5 ? `[${texts.map(bothEnds).join(' ')}]` : `[${plural(items.length, 'item')}]`;
  }
  return `[${first} ${second} … ${texts.at(-1)}, ${plural(items.length, 'item')}]`;
}

function bothEnds(text: string): string {
  if (text.length <= PART) return text;
  const characters = [...text];
  return `${characters.slice(0, PART / 2).join('')}…${characters.slice(1 - PART / 2).join('')}`;
}
