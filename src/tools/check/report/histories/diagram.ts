import { shortenedApart } from '../../../../core/base/text/shorten.ts';
import { valueText } from '../../../../core/models/exact-json.ts';
import type { HistoryEvent } from '../../../../core/workloads/history.ts';
import type { Painter } from '../../../../report/painter.ts';
import { cut, left, printable, widest } from '../../../../report/terminal/text.ts';

/** An operation in a time diagram. Events are identified by their index in the history. */
export interface DrawnOperation {
  readonly who: string;
  readonly asked: HistoryEvent;
  readonly call: number;
  /** The completion event, or null if there is none. */
  readonly answered: HistoryEvent | null;
  readonly end: number | null;
  /** True for the operation that cannot be linearized. */
  readonly isCulprit: boolean;
}

const LONGEST_LABEL = 34;
const LONGEST_NAME = 20;
/** The maximum number of columns between two events. */
const WIDEST_STEP = 4;

/**
 * Draws one row per operation, in invocation order. A bar `├──┤` spans the call and return, and `├┄┄` marks an
 * operation that may take effect at any later time. Events are evenly spaced, because only their order matters.
 */
export function timeDiagram(
  operations: readonly DrawnOperation[],
  lineOf: (event: number) => number,
  painter: Painter,
  columns: number,
): readonly string[] {
  const rows = [...operations].sort((first, second) => first.call - second.call);
  const processes = shortNames(rows.map(({ who }) => who));
  const labels = labelsOf(rows);
  const places = rows.map(({ call, end }) => placeOf(lineOf(call), end === null ? null : lineOf(end)));
  const start = 2 + widest(processes) + 2 + widest(labels) + 2;
  const events = [...new Set(rows.flatMap(({ call, end }) => (end === null ? [call] : [call, end])))].sort(
    (a, b) => a - b,
  );
  const room = columns - start - 2 - widest(places);
  const step = Math.max(1, Math.min(WIDEST_STEP, Math.floor((room - 1) / events.length)));
  const column = new Map(events.map((event, rank) => [event, rank * step]));
  const isOpen = rows.some(({ end }) => end === null);
  const width = (isOpen ? events.length : events.length - 1) * step + 1;
  return rows.map((row, index) => {
    const bar = left(barOf(row, column, width), width);
    const paint = row.isCulprit ? painter.bad : (text: string) => text;
    const mark = row.isCulprit ? painter.bad('✖') : ' ';
    const head = `${mark} ${left(painter.bold(processes[index]!), widest(processes))}  ${left(paint(labels[index]!), widest(labels))}`;
    return `${head}  ${paint(bar)}  ${painter.dim(places[index]!)}`;
  });
}

/** Shortens client names to fit the diagram. */
export function shortNames(names: readonly string[]): readonly string[] {
  return shortenedApart(names.map(printable), LONGEST_NAME);
}

/** Returns the labels, shortened in a way that keeps them distinguishable. */
function labelsOf(rows: readonly DrawnOperation[]): readonly string[] {
  const whole = rows.map((row) => printable(labelOf(row)));
  const short = whole.map((label) => cut(label, LONGEST_LABEL));
  const isAlike = whole.some((label, row) =>
    whole.some((other, place) => other !== label && short[place] === short[row]),
  );
  return isAlike ? shortenedApart(whole, LONGEST_LABEL) : short;
}

/** Formats a label, such as `write 5`, `cas [1,2], refused`, `read → 5` or `write 7, no response`. */
export function labelOf({ asked, answered }: Pick<DrawnOperation, 'asked' | 'answered'>): string {
  const question = asked.value === null || asked.value === undefined ? asked.f : `${asked.f} ${valueText(asked.value)}`;
  if (answered === null || answered.type === 'info') return `${question}, no response`;
  if (answered.type === 'fail') return `${question}, refused`;
  const says =
    answered.value !== undefined && (asked.value === null || asked.value === undefined || answered.value !== null);
  const echo = valueText(answered.value) === valueText(asked.value) && asked.value !== null;
  return says && !echo && !isSilent(asked, answered) ? `${question} → ${valueText(answered.value)}` : question;
}

/** Returns true if a null result carries no information, which is the case unless the operation is a read. */
function isSilent({ f }: HistoryEvent, answered: HistoryEvent): boolean {
  return answered.value === null && f !== 'read' && f !== 'get' && f !== 'dequeue';
}

/** Formats line numbers as `lines 3, 4`, or as `line 3` if one record holds both events. */
export function placeOf(first: number, last: number | null): string {
  return last === null || last === first ? `line ${first}` : `lines ${first}, ${last}`;
}

function barOf({ call, end }: DrawnOperation, column: ReadonlyMap<number, number>, width: number): string {
  const from = column.get(call)!;
  if (end === null) return `${' '.repeat(from)}├${'┄'.repeat(width - from - 1)}`;
  return `${' '.repeat(from)}├${'─'.repeat(column.get(end)! - from - 1)}┤`;
}
