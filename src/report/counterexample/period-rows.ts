import { printable } from '../../core/base/text/display.ts';
import { instant } from '../../core/base/text/quantities.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { extentInWords, type ShownPeriod } from '../measured-periods.ts';
import { refusalVerbs } from './aborts.ts';
import { operationInWords } from './narrate.ts';
import type { TimelineRow } from './timeline.ts';

/** The verb for each kind of row that ends an operation. */
const ENDINGS: Readonly<Record<string, string>> = { ok: 'succeeds', fail: 'fails', info: 'is given up' };

/** The invocation or completion of an operation. */
interface OperationEvent {
  readonly node: string | null;
  readonly text: string;
}

/**
 * Returns a row for the start and the end of each period. A timeline summarises routine operations, so the rows name
 * the operations that bound a period.
 */
export function periodRows(periods: readonly ShownPeriod[], trace: readonly TraceRow[]): readonly TimelineRow[] {
  if (periods.length === 0) return [];
  const operations = operationsAt(new Set(periods.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs])), trace);
  const common = { node: null, tone: 'accent' } as const;
  // Several clients may get their responses at the same instant.
  const operationOf = ({ client }: ShownPeriod, timeUs: number) =>
    operations.get(timeUs)?.find(({ node }) => client === undefined || node === client)?.text;
  const byStart = Map.groupBy(periods, (period) => `${period.fromUs} ${operationOf(period, period.fromUs)}`);
  const starts = [...byStart.values()].map((own) => {
    const timeUs = own[0]!.fromUs;
    const text = `start of ${own.map(({ name }) => name).join(', ')}`;
    return { ...common, timeUs, glyph: '┌', text, note: operationOf(own[0]!, timeUs) ?? null };
  });
  const ends = periods.map((period) => {
    const { name, figure, untilUs: timeUs } = period;
    const note = [extentInWords(period), operationOf(period, timeUs)].filter((part) => part !== undefined).join('; ');
    return { ...common, timeUs, glyph: '└', text: `${name} ${figure}`, note };
  });
  return [...ends, ...starts];
}

/** Describes the invocations and completions at each of some times. */
function operationsAt(
  times: ReadonlySet<number>,
  trace: readonly TraceRow[],
): ReadonlyMap<number, readonly OperationEvent[]> {
  const descriptions = new Map<number, OperationEvent[]>();
  const invocations = new Map<unknown, TraceRow>();
  const refusal = refusalVerbs(trace);
  for (const row of trace) {
    if (row.kind === 'invoke') invocations.set(row.process, row);
    if (!times.has(row.timeUs)) continue;
    const invocation = invocations.get(row.process);
    const text = invocation === undefined ? null : inWords(row, invocation, refusal(row));
    if (text !== null) descriptions.getOrInsert(row.timeUs, []).push({ node: row.node, text: printable(text) });
  }
  return descriptions;
}

function inWords({ kind, node, refused }: TraceRow, invocation: TraceRow, refusal: string): string | null {
  const operation = operationInWords(invocation);
  if (kind === 'invoke') return `${node} invokes ${operation}`;
  if (!Object.hasOwn(ENDINGS, kind)) return null;
  const ending = refused === true ? refusal : ENDINGS[kind];
  return `${node}'s ${operation}, invoked at ${instant(invocation.timeUs)}, ${ending}`;
}
