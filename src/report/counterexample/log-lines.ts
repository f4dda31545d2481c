// Selects the log lines for a counterexample. A server logs hundreds of lines in a run, so a counterexample shows only
// the lines whose pattern did not occur before the first fault.
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { Painter } from '../painter.ts';
import { cutAtWord, printable, wrap } from '../terminal/text.ts';
import { type TimelineRow, timelineTable } from './timeline.ts';

const LINES_SHOWN = 8;
const LINE_WIDTH = 180;
/** The names that common loggers give to the levels above `info`. */
const WARNING = /\b(warn|warning|wrn|error|err|fatal|ftl|panic)\b/i;

/** Lines from the same logging statement usually differ only in numbers, times, addresses and ids. */
function patternOf({ text }: TraceRow): string {
  return String(text)
    .split(/([^\w.:-]+)/)
    .map((word) => (/\d/.test(word) ? '0' : word))
    .join('');
}

/**
 * Selects the log lines in an interval whose pattern had not occurred before the first fault, or before the interval in
 * a run without faults. Warnings are preferred, and then rare patterns. Each pattern is shown once.
 */
export function unusualLogLines(trace: readonly TraceRow[], fromUs: number, untilUs: number): readonly TimelineRow[] {
  const firstFault = trace.findIndex(({ kind, timeUs }) => kind === 'fault' && timeUs < untilUs);
  const healthy = firstFault < 0 ? trace.filter(({ timeUs }) => timeUs < fromUs) : trace.slice(0, firstFault);
  const isLogged = ({ stream }: TraceRow) => stream === 'stderr';
  const usual = new Set(healthy.filter(isLogged).map(patternOf));
  const unusual = new Map<string, { readonly row: TraceRow; count: number }>();
  for (const row of trace) {
    if (!isLogged(row) || row.timeUs < fromUs || row.timeUs >= untilUs) continue;
    const pattern = patternOf(row);
    if (usual.has(pattern)) continue;
    unusual.getOrInsert(pattern, { row, count: 0 }).count += 1;
  }
  return [...unusual.values()]
    .map(({ row, count }, index) => ({ row, count, index, isWarning: WARNING.test(String(row.text)) }))
    .sort((a, b) => Number(b.isWarning) - Number(a.isWarning) || a.count - b.count || b.index - a.index)
    .slice(0, LINES_SHOWN)
    .sort((a, b) => a.index - b.index)
    .map(({ row: { timeUs, node, text }, count, isWarning }) => ({
      timeUs,
      node,
      glyph: '›',
      tone: isWarning ? 'warn' : 'plain',
      text: cutAtWord(printable(String(text)), LINE_WIDTH),
      note: count === 1 ? null : `and ${count - 1} more like it`,
    }));
}

export function logLines(log: readonly TimelineRow[] | undefined, painter: Painter, columns: number): string[] {
  if (log === undefined) return [];
  return [
    ...wrap('Unusual log lines (replay shows every line):', columns),
    ...timelineTable(log, painter, columns, true),
  ];
}
