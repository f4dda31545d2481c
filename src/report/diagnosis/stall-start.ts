// A stall is reported when the simulator stops waiting, which may be minutes after the events that explain it.

import { instant } from '../../core/base/text/quantities.ts';
import type { RunViolation, TraceRow } from '../../core/runner/scenario-result.ts';
import { operationInWords } from '../counterexample/narrate.ts';
import { printable } from '../terminal/text.ts';
import { stillRepeats } from './cycle.ts';
import { isCustom } from './related/observations.ts';

export interface StallStart {
  readonly timeUs: number;
  /** Gives the time, and the event from which it is taken. */
  readonly sentence: string;
  readonly row?: TraceRow;
}

/** A kind of operation counts as stopped if this many of its last invocations got no result. */
const ATTEMPTS_AT_LEAST = 3;

/** Returns the time since which the property of a liveness violation has been waiting. */
export function stallStartOf(
  trace: readonly TraceRow[],
  violation: RunViolation,
  leaderRole: string | null,
): StallStart {
  const rows = trace.filter(({ timeUs }) => timeUs <= violation.atUs);
  return (
    statedStart(violation) ??
    (violation.topics?.isLeadership ? lastChangeOfLeaders(rows, leaderRole) : null) ??
    firstUnservedRequest(rows, violation) ??
    lastApplied(rows, violation) ??
    (violation.awaitsNoMessage ? null : (lastReport(rows, violation) ?? firstMissedEntry(rows, violation))) ??
    lastFault(rows)
  );
}

function startAt(row: TraceRow, event: string): StallStart {
  return { timeUs: row.timeUs, row, sentence: printable(`The stall began at ${instant(row.timeUs)}, when ${event}.`) };
}

function statedStart({ topics, evidence = [], extent, awaitsNoMessage }: RunViolation): StallStart | null {
  // The evidence for a stopped operation begins with its last success.
  if (extent !== undefined) return null;
  const times = [...(topics?.timesUs ?? []), ...evidence.map(({ atUs }) => atUs)];
  if (times.length === 0) return null;
  const timeUs = Math.min(...times);
  return { timeUs, sentence: `The ${awaitsNoMessage ? 'violation' : 'stall'} began at ${instant(timeUs)}.` };
}

function lastChangeOfLeaders(rows: readonly TraceRow[], leaderRole: string | null): StallStart {
  const leaders = new Set<string | null>();
  let start: StallStart = { timeUs: 0, sentence: 'No node has been leader since the run began.' };
  for (const row of rows) {
    const { kind, node, role } = row;
    if (kind === 'role' && role === leaderRole) {
      if (!leaders.has(node)) start = startAt(row, `${node} became ${role}`);
      leaders.add(node);
    } else if ((kind === 'role' || kind === 'crash') && leaders.delete(node)) {
      start = startAt(row, `the ${leaderRole} ${node} ${kind === 'crash' ? 'went down' : 'stepped down'}`);
    }
  }
  // A single leader violates the property only if a fault has paused it or cut it off.
  return leaders.size === 1 ? lastFault(rows) : start;
}

function firstUnservedRequest(
  rows: readonly TraceRow[],
  { nodes, extent, evidence = [] }: RunViolation,
): StallStart | null {
  const ofClients = unservedBy(rows, ({ node }) => String(node)).map(([first]) => first!);
  const ofNamed = ofClients.filter(({ node }) => nodes.includes(node!));
  const namesClient = rows.some(({ kind, node }) => kind === 'invoke' && nodes.includes(node!));
  if (!namesClient && extent === undefined) return null;
  // The evidence gives the times at which operations ended.
  const cited = evidence.map(({ node, atUs }) =>
    rows.findLast((row) => row.kind === 'invoke' && row.node === node && row.timeUs < atUs),
  );
  // One key or one kind of operation may have stopped long ago, while its clients are served otherwise.
  const ofOperations = unservedBy(rows, ({ f, key }) => `${f} ${key}`)
    .filter((attempts) => attempts.length >= ATTEMPTS_AT_LEAST || attempts.some((row) => cited.includes(row)))
    .map(([first]) => first!);
  const candidates = [...(ofNamed.length > 0 ? ofNamed : ofClients), ...ofOperations];
  const [first] = candidates.toSorted((a, b) => a.timeUs - b.timeUs);
  if (first === undefined) return null;
  // The trace of a very long run lacks its earliest messages and operations.
  const isCut = Number(rows.find(({ kind }) => kind === 'send')?.id) > 1;
  if (isCut && !rows.some(isResult)) return null;
  return startAt(first, `${first.node} invoked ${operationInWords(first)}, which did not succeed`);
}

/** Groups the invocations, and returns those that follow the last result in each group. */
function unservedBy(rows: readonly TraceRow[], groupOf: (invocation: TraceRow) => string): readonly TraceRow[][] {
  const unserved = new Map<string, TraceRow[]>();
  const groupOfProcess = new Map<unknown, string>();
  for (const row of rows) {
    if (isResult(row)) unserved.delete(groupOfProcess.get(row.process) ?? '');
    if (row.kind !== 'invoke') continue;
    groupOfProcess.set(row.process, groupOf(row));
    unserved.getOrInsert(groupOf(row), []).push(row);
  }
  return [...unserved.values()];
}

function isResult({ kind, refused }: TraceRow): boolean {
  return kind === 'ok' || (kind === 'fail' && refused === true);
}

/** Returns the last entry that a named replica applied, if another replica got further. */
function lastApplied(rows: readonly TraceRow[], { nodes }: RunViolation): StallStart | null {
  const applied = rows.filter(({ kind }) => kind === 'apply');
  const lasts = [...new Map(applied.map((row) => [row.node, row])).values()];
  const highest = Math.max(...lasts.map(({ index }) => Number(index)));
  const behind = lasts.filter(({ node, index }) => nodes.includes(node!) && Number(index) < highest);
  const [first] = behind.toSorted((a, b) => a.timeUs - b.timeUs);
  return first === undefined ? null : startAt(first, `${first.node} applied its last entry`);
}

/** Returns the last observation of a named node that used to report them and has stopped. */
function lastReport(rows: readonly TraceRow[], { nodes, atUs }: RunViolation): StallStart | null {
  const reports = rows.filter(isCustom).map((row) => ({ row }));
  const lasts = nodes.flatMap((node) => {
    const own = reports.filter(({ row }) => row.node === node);
    return own.length < 2 || stillRepeats(own, atUs) ? [] : [own.at(-1)!.row];
  });
  const [first] = lasts.toSorted((a, b) => a.timeUs - b.timeUs);
  return first === undefined ? null : startAt(first, `${first.node} last reported ${first.kind.replaceAll(':', ' ')}`);
}

/** Returns the first entry that any replica applied, if a named replica has applied none. */
function firstMissedEntry(rows: readonly TraceRow[], { nodes, status }: RunViolation): StallStart | null {
  const applied = rows.filter(({ kind }) => kind === 'apply' || kind === 'restore');
  const empty = nodes.find((node) => node in status && !applied.some((row) => row.node === node));
  const [first] = applied;
  if (empty === undefined || first?.index !== 1) return null;
  return startAt(first, `${first.node} applied entry 1, which ${empty} never applied`);
}

function lastFault(rows: readonly TraceRow[]): StallStart {
  const row = rows.findLast(
    ({ kind, phase }) => kind === 'crash' || kind === 'pause' || (kind === 'fault' && phase === 'start'),
  );
  if (row === undefined) return { timeUs: 0, sentence: '' };
  return { timeUs: row.timeUs, row, sentence: `The last fault began at ${instant(row.timeUs)}.` };
}
