import { shortenedMessage } from '../../core/base/text/shorten.ts';
import { transactionName } from '../../core/base/text/transaction-name.ts';
import type { RunViolation, TraceRow } from '../../core/runner/scenario-result.ts';
import type { ShownPeriod } from '../measured-periods.ts';
import type { Painter } from '../painter.ts';
import { printable, stack } from '../terminal/text.ts';
import { collapse } from './collapse.ts';
import { type DescribedRow, describeEvents, describeTrace } from './counterexample.ts';
import { withReasons } from './explained-rows.ts';
import type { Notation } from './notation.ts';
import { periodRows } from './period-rows.ts';
import { withRoutineSteps } from './routine-steps.ts';
import { inFull, isShortened } from './states.ts';
import { type TimelineRow, timelineTable } from './timeline.ts';

/** The filters and layout of a timeline. */
export interface TimelineOptions {
  readonly painter: Painter;
  readonly columns: number;
  /** The leader role from the protocol's definition. */
  readonly leaderRole?: string | null;
  /** The protocol's notation for epochs and values. Default: plain numbers and fields. */
  readonly notation?: Notation | undefined;
  /** If true, every message, write, timer and operation gets its own row. */
  readonly verbose?: boolean;
  /** Restricts the timeline to events on these nodes and events that do not belong to any node. */
  readonly nodes?: readonly string[];
  /** Inclusive bounds in microseconds of virtual time. */
  readonly fromUs?: number;
  readonly untilUs?: number;
  /** Shows only rows that contain this string, ignoring case. The contents of messages and writes are searched too. */
  readonly grep?: string;
  /** The violations to show at the times at which they occurred. */
  readonly violations?: readonly RunViolation[];
  /** @internal The measured periods to show. `grep` selects them by the start of their names. */
  readonly periods?: readonly ShownPeriod[] | undefined;
}

/**
 * Formats a recorded run as a timeline of elections, votes, commits, faults, suspicions and operations. Routine work
 * between these events is summarized.
 *
 * @returns lines without trailing spaces or a final newline, or an empty string if no rows match
 */
export function formatTimeline(rows: readonly TraceRow[], options: TimelineOptions): string {
  return stack([timelineTable(timelineRows(rows, options), options.painter, options.columns)]);
}

/** Returns the rows of `formatTimeline` before they are laid out. The player lists the same rows. */
export function timelineRows(
  rows: readonly TraceRow[],
  options: Omit<TimelineOptions, 'painter' | 'columns'>,
): readonly TimelineRow[] {
  const { fromUs = 0, untilUs = Number.POSITIVE_INFINITY, grep, nodes, verbose } = options;
  const leaderRole = options.leaderRole ?? null;
  const unexplained =
    verbose || grep !== undefined
      ? describeTrace(rows, leaderRole, untilUs, options.notation)
      : describeEvents(rows, leaderRole, untilUs, options.notation, fromUs);
  const past = rows.filter(({ timeUs }) => timeUs <= untilUs);
  const reasons = options.notation?.reasons?.(past);
  const described = withReasons(unexplained, past, reasons)
    .filter((row) => row.timeUs >= fromUs && (nodes === undefined || row.node === null || nodes.includes(row.node)))
    .flatMap((row) => row.parts?.map((part) => ({ ...row, ...part })) ?? row);
  const violationsUs = (options.violations ?? []).map(({ atUs }) => atUs);
  const condensed = () => collapse(withRoutineSteps(described, reasons, violationsUs));
  const shownRows =
    grep !== undefined
      ? described.filter((row) => says(row, grep) || says(row, transactionName(grep)))
      : verbose
        ? described
        : condensed();
  const periods = (options.periods ?? []).filter(({ name }) =>
    name.toLowerCase().startsWith(grep?.toLowerCase() ?? ''),
  );
  const violations = (options.violations ?? []).map((violation) => violationRow(violation, verbose));
  const findings = [...periodRows(periods, rows), ...violations].filter(
    ({ timeUs }) => timeUs >= fromUs && timeUs <= untilUs,
  );
  return inOrder(shownRows, findings);
}

/**
 * Returns true if the string occurs in a row's description, or in the full text of a value that the description
 * abbreviates.
 */
function says({ node, text, note, row }: DescribedRow, wanted: string): boolean {
  const { timeUs: _time, node: _node, kind: _kind, decoded: _decoded, ...held } = row;
  const described = [node, text, note, ...Object.values(held).map(inFull).filter(isShortened)];
  return described.join(' ').toLowerCase().includes(wanted.toLowerCase());
}

function violationRow({ atUs, property, message }: RunViolation, isWhole = false): TimelineRow {
  const text = printable(`${property}: ${isWhole ? message : shortenedMessage(message)}`);
  return { timeUs: atUs, node: null, glyph: '✖', tone: 'bad', text, note: null };
}

/** Inserts each finding into the timeline after the last row that is not later than the finding. */
function inOrder(shownRows: readonly TimelineRow[], findings: readonly TimelineRow[]): readonly TimelineRow[] {
  const merged: TimelineRow[] = [];
  const waiting = findings.toSorted((a, b) => a.timeUs - b.timeUs);
  for (const row of shownRows) {
    while (waiting.length > 0 && waiting[0]!.timeUs < row.timeUs) merged.push(waiting.shift()!);
    merged.push(row);
  }
  return [...merged, ...waiting];
}
