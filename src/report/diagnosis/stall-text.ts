import { instant, span } from '../../core/base/text/quantities.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { Status } from '../../core/sim/world.ts';
import { clientTypeOf, leavesOf } from '../counterexample/message-fields.ts';
import { fateOf, timerInWords } from '../counterexample/narrate.ts';
import { statesTable, valueInWords } from '../counterexample/states.ts';
import type { Painter } from '../painter.ts';
import { cutAtWord, flow, plural, printable, wrap } from '../terminal/text.ts';
import { chainOf, pausesOf, type Repeated } from './cycle.ts';
import { messageTypeOf } from './step.ts';

/** The explanation of a liveness violation, as plain data. */
export interface Stall {
  /** @internal A sentence that says when the stall began. */
  readonly start?: string;
  /** A sentence about the last successful operation, or null if the run has no operations. */
  readonly lastSuccess: string | null;
  /** A sentence that says that the servers are silent, or null if they keep exchanging messages. */
  readonly silence: string | null;
  /** The actions that repeat from `fromUs` until the violation. */
  readonly cycle: readonly CycleLine[];
  readonly fromUs: number;
  /** The state of the servers at the violation, with their roles and pending timers; null if a server was down. */
  readonly states: Readonly<Record<string, Status | null>>;
}

/** One action of the cycle that repeats during a stall. */
export interface CycleLine {
  /** Whether the action starts a chain of messages. If so, the lines that follow describe the effects of the action. */
  readonly isFirst: boolean;
  readonly text: string;
  /** The fields of a repeated message, such as `term 8` for a constant and `term 3..17` for a range. */
  readonly fields: readonly string[];
}

const LINES_AT_MOST = 12;
const FIELDS_AT_MOST = 10;
const NAMES_AT_MOST = 6;
/** The number of occurrences to sample, from both the start and the end, when summarizing a message's fields. */
const SAMPLES = 250;
const VALUES_AT_MOST = 3;
const FIELD_WIDTH = 50;
/** The fields of client requests and replies that differ per operation and do not help to explain a stall. */
const CLIENT_FIELDS = /^(session|sequence|operation|msg_id|in_reply_to|result\.hint)\b/;

/** Describes the actions of a cycle. */
export function cycleLines(cycle: readonly Repeated[]): readonly CycleLine[] {
  const isSameChain = (a: Repeated, b?: Repeated) => b !== undefined && chainOf(a) === chainOf(b);
  const isIdle = (action: Repeated, at: number) =>
    action.rows[0]!.row.kind === 'timeout' && !isSameChain(action, cycle[at + 1]);
  const lines = cycle.slice(0, LINES_AT_MOST).map((action, at) => {
    const rows = action.rows.map(({ row }) => row);
    const isFirst = !isSameChain(action, cycle[at - 1]);
    const effect = isIdle(action, at) ? ', and nothing is sent' : '';
    const text = printable(`${actionInWords(action, rows)} (${frequencyOf(action, rows)})${effect}`);
    return { isFirst, text, fields: detailsOf(action) };
  });
  if (cycle.length <= LINES_AT_MOST) return lines;
  const more = { isFirst: true, text: `and ${plural(cycle.length - LINES_AT_MOST, 'other action')}`, fields: [] };
  return [...lines, more];
}

function actionInWords({ timer, rows: described }: Repeated, rows: readonly TraceRow[]): string {
  const last = rows.at(-1)!;
  const names = (field: string) => namesInWords(rows.map((row) => String(row[field])));
  switch (last.kind) {
    case 'timeout':
      return `${names('node')}: ${timerInWords(String(rows.every((row) => row.timer === last.timer) ? last.timer : timer))} expires`;
    case 'send':
      return `${names('from')} → ${names('to')}: ${messageTypeOf(last)}`;
    case 'drop':
      return `${messageTypeOf(last)} to ${names('to')} ${fateOf(last)}`;
    case 'deliver':
      return `${names('node')}: ${isConstant(described) ? described[0]!.text : 'receives a message'}`;
    case 'role':
      return `${names('node')}: ${described.every(({ remains }) => remains) ? 'remains' : 'becomes'} ${last.role}`;
    default:
      return `${names('node')}: ${isConstant(described) ? described[0]!.text : last.kind}`;
  }
}

function isConstant(rows: Repeated['rows']): boolean {
  return rows.every(({ text }) => text === rows[0]!.text);
}

/** Returns the fields of a repeated message, or the last occurrence of any other action that varies. */
function detailsOf({ rows }: Repeated): readonly string[] {
  const { row, node, text } = rows.at(-1)!;
  if (row.kind === 'send')
    return fieldsOf([...rows.slice(0, SAMPLES), ...rows.slice(-SAMPLES)].map((each) => each.row));
  return row.kind === 'timeout' || row.kind === 'drop' || isConstant(rows) ? [] : [printable(`last: ${node} ${text}`)];
}

/** Lists node names, as in `n1 n2` or `n1..n5`. */
export function namesInWords(all: readonly string[]): string {
  const names = [...new Set(all)].toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1));
  const [, prefix, first] = /^(.*?)(\d+)$/.exec(names[0]!) ?? [];
  const isRange = names.length > 2 && names.every((name, at) => name === `${prefix}${Number(first) + at}`);
  if (isRange) return `${names[0]}..${names.at(-1)}`;
  return names.length <= NAMES_AT_MOST ? names.join(' ') : `${names[0]} and ${names.length - 1} others`;
}

function frequencyOf({ isUncertain }: Repeated, rows: readonly TraceRow[]): string {
  const times = plural(rows.length, 'time');
  if (rows[0]!.kind !== 'timeout') return isUncertain ? 'repeatedly' : times;
  const pauses = pausesOf(rows).toSorted((a, b) => a - b);
  const [shortest, longest] = [pauses[0]!, pauses.at(-1)!].map((pause) => span(pause));
  return `${times}, every ${shortest === longest ? shortest : `${shortest} to ${longest}`}`;
}

function fieldsOf(sends: readonly TraceRow[]): readonly string[] {
  const isClientMessage = clientTypeOf(sends[0]!.message) !== null;
  const values = new Map<string, unknown[]>();
  const senders = new Map<string, string[]>();
  for (const { message, from } of sends) {
    for (const [name, value] of leavesOf(message)) {
      if ((isClientMessage && CLIENT_FIELDS.test(name)) || name === 'data.$bytes') continue;
      values.getOrInsert(name, []).push(value);
      senders.getOrInsert(name, []).push(String(from));
    }
  }
  const senderCount = new Set(sends.map(({ from }) => from)).size;
  const fields = [...values].map(([name, all]) => {
    const own = senders.get(name)!;
    const whose = new Set(own).size < senderCount ? printable(` (only ${namesInWords(own)})`) : '';
    return `${printable(name)} ${cutAtWord(valuesInWords(all), FIELD_WIDTH)}${whose}`;
  });
  return fields.length > FIELDS_AT_MOST ? [...fields.slice(0, FIELDS_AT_MOST), '…'] : fields;
}

/** Summarizes the values of a field as `8`, `true or false`, `3..17` or `varies`. */
function valuesInWords(values: readonly unknown[]): string {
  const distinct = new Set<string>();
  for (const value of new Set(values)) if (distinct.size <= VALUES_AT_MOST) distinct.add(valueInWords(value));
  const numbers = values.filter((value) => typeof value === 'number').toSorted((a, b) => a - b);
  if (distinct.size > 2 && numbers.length === values.length) return `${numbers[0]}..${numbers.at(-1)}`;
  return distinct.size <= VALUES_AT_MOST ? [...distinct].toSorted().join(' or ') : 'varies';
}

/** Says when a stall began, and when an operation last succeeded. */
export function stallCaption(stall: Stall | undefined): string {
  return `${stall?.start ?? ''} ${stall?.lastSuccess ?? ''}`.trim();
}

/** Formats the state in which a stall leaves the servers, and what they keep doing. */
export function stallLines(stall: Stall, painter: Painter, columns: number): readonly string[] {
  const states = statesTable({ nodes: [], status: stall.states }, painter, columns);
  const activity = activityLines(stall, painter, columns);
  return [...states, ...(states.length > 0 && activity.length > 0 ? [''] : []), ...activity];
}

function activityLines({ silence, cycle, fromUs }: Stall, painter: Painter, columns: number): readonly string[] {
  if (cycle.length === 0) return wrap(silence ?? '', columns);
  return [
    ...wrap(silence ?? '', columns),
    `repeats since ${instant(fromUs)}`,
    ...cycle.flatMap(({ isFirst, text, fields }) => {
      const indent = isFirst ? '  ' : '    ';
      const room = columns - indent.length - 4;
      const below = flow(
        fields.map((field) => cutAtWord(field, room)),
        ' · ',
        room,
      ).map(painter.dim);
      const [first = '', ...rest] = wrap(text, room);
      return [indent + first, ...[...rest, ...below].map((line) => `${indent}    ${line}`)];
    }),
  ];
}
