// Finds the steps that a protocol repeats for every operation. They are recognised by their number, so that a user's own
// protocol has nothing to declare.

import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { Reasons } from '../narration/reasons.ts';
import type { DescribedRow } from './counterexample.ts';

/** A timeline with at most this many events is shown in full. */
const SHORT_TIMELINE = 80;
/** A kind of step is routine if the timeline has more than this many. */
const RARE = 20;
/** This many routine steps are shown on each side of a fault or a violation. */
const CONTEXT = 6;

const FAULTS: ReadonlySet<string> = new Set(['fault', 'crash', 'restart', 'pause', 'resume']);
/** These kinds have the form of a protocol's own observations, but the simulator defines them. */
const ALWAYS_SHOWN: ReadonlySet<string> = new Set(['console:output', 'program:assertion', 'group:role']);

/** Lowers the weight of frequent steps, except around faults and violations. */
export function withRoutineSteps(
  described: readonly DescribedRow[],
  reasons: Reasons | undefined,
  violationsUs: readonly number[],
): readonly DescribedRow[] {
  const events = described.filter(({ weight }) => weight === 'event');
  if (events.length <= SHORT_TIMELINE) return described;
  const frequent = frequentSteps(events, reasons);
  // If a protocol explains its decisions, its marks and its other frequent observations are only their mechanics.
  const isDetail = (line: DescribedRow) =>
    Boolean(reasons?.size) && (isMark(line) || (frequent.has(line) && !reasons?.has(line.row)));
  const steps = events.filter((line) => frequent.has(line) && !isDetail(line));
  const rare = events.filter((line) => !frequent.has(line) && !isDetail(line));
  const faultsUs = events.filter(({ row }) => FAULTS.has(row.kind)).map(({ timeUs }) => timeUs);
  const momentsUs = [...faultsUs, ...violationsUs].sort((a, b) => a - b);
  const shown = new Set([
    ...rare,
    ...stepsAround(steps, momentsUs),
    ...stepsBeside(steps, rare),
    ...affectedSteps(steps, rare, momentsUs),
  ]);
  // Each site of a commit protocol has its own log, so a summary of their indexes would mean nothing.
  const hasTransactions = steps.some(({ row }) => transactionOf(row) !== undefined);
  return described.map((line) => {
    if (hasTransactions && line.row.kind === 'apply') return { ...line, weight: 'detail' };
    if (line.weight !== 'event' || shown.has(line)) return line;
    return isDetail(line) ? { ...line, weight: 'detail' } : { ...line, weight: 'routine', isStep: true };
  });
}

function isMark({ row, isReason }: DescribedRow): boolean {
  return row.kind === 'mark' && !isReason;
}

function frequentSteps(events: readonly DescribedRow[], reasons: Reasons | undefined): ReadonlySet<DescribedRow> {
  const byKind = new Map<string, DescribedRow[]>();
  for (const line of events) {
    const { kind } = line.row;
    const reason = reasons?.get(line.row);
    const isOwn = kind === 'measure' || (kind.includes(':') && !ALWAYS_SHOWN.has(kind));
    if (isMark(line)) byKind.getOrInsert(`${kind} ${line.row.name}`, []).push(line);
    else if ((isOwn || line.isReason) && reason?.importance !== 'breach')
      byKind.getOrInsert(reason?.kind ?? kind, []).push(line);
  }
  return new Set(byKind.values().flatMap((lines) => (lines.length > RARE ? lines : [])));
}

function stepsAround(steps: readonly DescribedRow[], momentsUs: readonly number[]): readonly DescribedRow[] {
  let next = 0;
  return momentsUs.flatMap((momentUs) => {
    while (next < steps.length && steps[next]!.timeUs <= momentUs) next += 1;
    return steps.slice(Math.max(0, next - CONTEXT), next + CONTEXT);
  });
}

/** Returns what a node decided at the instant of a rare event, such as an abort after a suspicion. */
function stepsBeside(steps: readonly DescribedRow[], rare: readonly DescribedRow[]): readonly DescribedRow[] {
  const instantOf = ({ node, timeUs }: DescribedRow) => `${node} ${timeUs}`;
  const instants = new Set(rare.map(instantOf));
  return steps.filter((step) => instants.has(instantOf(step)));
}

/** Returns all steps of the transactions that were open at one of the moments, or in which something went wrong. */
function affectedSteps(
  steps: readonly DescribedRow[],
  rare: readonly DescribedRow[],
  momentsUs: readonly number[],
): readonly DescribedRow[] {
  const byTransaction = Map.groupBy(steps, ({ row }) => transactionOf(row));
  byTransaction.delete(undefined);
  const troubled = new Set(rare.filter(({ tone }) => tone !== 'plain').map(({ row }) => transactionOf(row)));
  return [...byTransaction].flatMap(([transaction, own]) => {
    const wasOpen = momentsUs.some((momentUs) => own[0]!.timeUs <= momentUs && momentUs <= own.at(-1)!.timeUs);
    return wasOpen || troubled.has(transaction) ? own : [];
  });
}

function transactionOf(row: TraceRow): unknown {
  return ((row.message ?? row) as { readonly transaction?: unknown }).transaction;
}
