import type { PicturedOperation } from '../../src/report/page/history-picture.ts';

export const ROW = 24;
/** The width of the column of names. */
export const GUTTER = 92;
const PADDING = 4;

/** With more rows than this, only those that have an operation in view are shown. */
const MOST_FIXED_ROWS = 40;
/** Further rows make all rows thinner, because browsers limit the size of a canvas. */
const MOST_ROWS = 120;

/** The length, in events, of the bar of an operation without a response. A dotted line continues it. */
const UNANSWERED = 2;
/** The number of events before and after the operations in focus. */
const MARGIN = 0.5;
const FEWEST_EVENTS = 4;

export interface Bar {
  readonly operation: PicturedOperation;
  /** Positions in the sequence of displayed events. */
  readonly from: number;
  readonly to: number;
}

/** The visible events. They do not depend on the width of the screen. */
export interface Span {
  readonly from: number;
  readonly events: number;
}

export interface Row {
  readonly who: string;
  /** The bars in view, from left to right. */
  readonly bars: readonly Bar[];
}

export const isInConflict = ({ operation }: Bar): boolean => operation.part !== null;

/** A step of the conflict takes at least about this fraction of its span, however many other events lie within it. */
const LEAST_STEP = 0.05;

function eventsOf(operations: readonly PicturedOperation[]): readonly number[] {
  const events = new Set(operations.flatMap(({ start, end }) => (end === null ? [start] : [start, end])));
  return [...events].sort((a, b) => a - b);
}

export function barsOf(operations: readonly PicturedOperation[]): readonly Bar[] {
  const events = eventsOf(operations);
  const conflict = eventsOf(operations.filter(({ part }) => part !== null));
  const stretch = Math.floor(LEAST_STEP * (events.indexOf(conflict.at(-1)!) - events.indexOf(conflict[0]!)));
  const stretched = new Set(conflict.slice(0, -1));
  const places = new Map<number, number>();
  let place = 0;
  for (const event of events) {
    places.set(event, place);
    place += stretched.has(event) ? 1 + stretch : 1;
  }
  return operations.map((operation) => {
    const from = places.get(operation.start)!;
    const unanswered = UNANSWERED + (operation.part === null ? 0 : stretch);
    return { operation, from, to: operation.end === null ? from + unanswered : places.get(operation.end)! };
  });
}

export function spanOf(bars: readonly Bar[]): Span {
  const from = (bars[0]?.from ?? 0) - MARGIN;
  const to = bars.reduce((last, bar) => Math.max(last, bar.to), 0) + MARGIN;
  return { from, events: Math.max(FEWEST_EVENTS, to - from) };
}

/** Moves and scales a span, and keeps it within the whole history. `anchor` is the fraction of it that stays in place. */
export function zoomed({ from, events }: Span, factor: number, anchor: number, whole: Span): Span {
  const scaled = Math.min(whole.events, Math.max(FEWEST_EVENTS, events / factor));
  const start = from + (events - scaled) * anchor;
  return { from: Math.max(whole.from, Math.min(whole.from + whole.events - scaled, start)), events: scaled };
}

/**
 * Each operation of the conflict gets a row at the top, where its label has room and is on the screen. The other
 * operations lie in one row for each process.
 */
export function rowsOf(bars: readonly Bar[], span: Span): readonly Row[] {
  const isInView = ({ from, to }: Bar) => from <= span.from + span.events && to >= span.from;
  const rowOf = (own: readonly Bar[]): Row => ({ who: own[0]!.operation.who, bars: own.filter(isInView) });
  const conflict = bars.filter(isInConflict).map((bar) => [bar]);
  const others = bars.filter((bar) => !isInConflict(bar));
  const processes = [...Map.groupBy(others, ({ operation }) => operation.process)].sort(([a], [b]) => a - b);
  const rows = [...conflict, ...processes.map(([, own]) => own)].map(rowOf);
  return rows.length <= MOST_FIXED_ROWS ? rows : rows.filter((row) => row.bars.length > 0);
}

/** Converts between the diagram and its pixels, for drawing and for pointing alike. */
export class Scale {
  readonly row: number;
  private readonly span: Span;
  private readonly perEvent: number;

  constructor(rows: number, span: Span, width: number) {
    this.row = ROW * Math.min(1, MOST_ROWS / rows);
    this.span = span;
    this.perEvent = (width - GUTTER) / span.events;
  }

  static heightOf(rows: number): number {
    return Math.min(MOST_ROWS, Math.max(1, rows)) * ROW + 2 * PADDING;
  }

  x(place: number): number {
    return GUTTER + (place - this.span.from) * this.perEvent;
  }

  top(row: number): number {
    return PADDING + row * this.row;
  }

  barAt(rows: readonly Row[], x: number, y: number): Bar | undefined {
    if (x < GUTTER) return undefined;
    // The last match is drawn on top.
    return rows[Math.floor((y - PADDING) / this.row)]?.bars.findLast(({ from, to }) => {
      return this.x(from) <= x && x <= this.x(to);
    });
  }
}
