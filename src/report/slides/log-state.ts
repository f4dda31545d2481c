import { printable } from '../../core/base/text/display.ts';
import type { PictureColour } from '../../core/protocol/picture.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { attempt } from '../counterexample/attempt.ts';
import { inFull } from '../counterexample/states.ts';
import { drawnLogOf, TracedDisks } from '../narration/traced-disks.ts';
import { cut } from '../terminal/text.ts';
import type { TracePart } from '../traces/trace-format.ts';
import { narratorContextOf, type TraceSetting } from '../traces/trace-setting.ts';

/** The servers' logs at one moment, limited to a range of indexes. Figures and the terminal both draw this. */
export interface LogState {
  readonly timeUs: number;
  readonly indexes: readonly number[];
  readonly logs: readonly ServerLog[];
  /** The number of servers for which there is no room. */
  readonly omitted: number;
  readonly legend: string | undefined;
}

export interface ServerLog {
  readonly name: string;
  /** The leader's role, `down`, or an empty string. */
  readonly state: string;
  /** One cell for each of the indexes that the log reaches, or null if the trace does not determine the log. */
  readonly cells: readonly LogCell[] | null;
  /** The numbers of entries outside the range. */
  readonly earlier: number;
  readonly later: number;
}

export interface LogCell {
  readonly text: string;
  readonly title: string;
  readonly colour: PictureColour | undefined;
  /** `known` if this server knows that the entry is committed, and `unknown` if it does not. */
  readonly commitment: 'known' | 'unknown' | null;
}

const COMPACTED: LogCell = { text: '·', title: 'snapshot', colour: 0, commitment: null };
export const UNKNOWN_LOG = 'the trace does not show this disk';
const CELL_TEXT = 3;

const MOST_LOGS = 12;
/** The number of common entries that are shown before the first conflict. */
const LEAD_IN = 2;

/** Returns the logs at the end of a part of a trace, or null if the protocol's picture has no entries to draw. */
export function logStateOf(
  trace: readonly TraceRow[],
  setting: TraceSetting,
  part: TracePart,
  mostEntries: number,
): LogState | null {
  const picture = setting.protocol.picture?.log;
  if (picture?.entry === undefined) return null;
  const { untilUs = trace.at(-1)?.timeUs ?? 0, nodes } = part;
  const isReplicated = drawnLogOf(setting) === setting.protocol.replicatedLog;
  const { disks, states, commitIndexes, committed } = replayed(trace, setting, untilUs);
  const selected = setting.nodes.filter(({ name }) => nodes?.includes(name) ?? true);
  const servers = selected.slice(0, MOST_LOGS);
  const indexes = rangeOf(
    servers.map(({ name }) => disks.of(name)?.log ?? []),
    mostEntries,
    isReplicated,
  );
  if (indexes.length === 0) return null;
  const context = narratorContextOf(trace, setting);
  const cellOf = (name: string, index: number, entry: unknown): LogCell => {
    if (entry === undefined) return COMPACTED;
    const { text = '', title = '', colour } = attempt(() => picture.entry!(entry, context)) ?? {};
    const isCommitted = committed.has(index) && inFull(committed.get(index)) === inFull(entry);
    const commitment = index <= (commitIndexes.get(name) ?? 0) ? 'known' : isCommitted ? 'unknown' : null;
    return {
      text: cut(printable(String(text)), CELL_TEXT),
      title: String(title),
      colour,
      commitment: isReplicated ? commitment : null,
    };
  };
  const logs = servers.map(({ name }): ServerLog => {
    const log = disks.of(name)?.log;
    const length = log?.length ?? 0;
    return {
      name: printable(name),
      state: printable(states.get(name) ?? ''),
      cells: log
        ? indexes.filter((index) => index <= length).map((index) => cellOf(name, index, log[index - 1]))
        : null,
      earlier: Math.min(length, indexes[0]! - 1),
      later: Math.max(0, length - indexes.at(-1)!),
    };
  });
  return { timeUs: untilUs, indexes, logs, omitted: selected.length - servers.length, legend: picture.legend };
}

function replayed(trace: readonly TraceRow[], setting: TraceSetting, untilUs: number) {
  const disks = new TracedDisks(trace, setting);
  const states = new Map<string | null, string>();
  const commitIndexes = new Map<string | null, number>();
  /** The entry that was first committed at each index. */
  const committed = new Map<number, unknown>();
  for (const row of trace) {
    const { kind, node, timeUs } = row;
    if (timeUs > untilUs) break;
    disks.follow(row);
    if (kind === 'role' && row.role === setting.protocol.leaderRole) states.set(node, String(row.role));
    else if (kind === 'role' || kind === 'restart') states.delete(node);
    if (kind === 'crash') states.set(node, 'down');
    if (kind === 'crash' || kind === 'restore') commitIndexes.set(node, Number(row.index ?? 0));
    if (kind !== 'commit') continue;
    const log = disks.of(node)?.log ?? [];
    for (let index = (commitIndexes.get(node) ?? 0) + 1; index <= Math.min(Number(row.index), log.length); index += 1) {
      if (committed.get(index) === undefined) committed.set(index, log[index - 1]);
    }
    commitIndexes.set(node, Number(row.index));
  }
  return { disks, states, commitIndexes, committed };
}

/** Chooses the last indexes, unless that would hide the first conflict between replicas. */
function rangeOf(logs: readonly (readonly unknown[])[], most: number, isReplicated: boolean): readonly number[] {
  const longest = Math.max(0, ...logs.map(({ length }) => length));
  const conflicts = (at: number) =>
    new Set(logs.flatMap((log) => (log[at] === undefined ? [] : inFull(log[at])))).size > 1;
  const latest = Math.max(0, longest - most);
  let skipped = isReplicated ? 0 : latest + LEAD_IN;
  while (skipped < latest + LEAD_IN && !conflicts(skipped)) skipped += 1;
  const first = Math.max(0, skipped - LEAD_IN) + 1;
  return Array.from({ length: Math.min(most, longest) }, (_, offset) => first + offset);
}

/** Explains the marks that occur in the logs, given how each kind of commitment is drawn. */
export function legendOf(
  { logs, indexes, omitted }: LogState,
  looks: Readonly<Record<'known' | 'unknown', string>>,
): readonly string[] {
  const cells = logs.flatMap((log) => log.cells ?? []);
  const has = (wanted: LogCell['commitment']) => cells.some(({ commitment }) => commitment === wanted);
  return [
    has('known') && `${looks.known}: known to be committed`,
    has('unknown') && `${looks.unknown}: committed, but not known here`,
    cells.includes(COMPACTED) && 'dot: in a snapshot',
    (indexes[0]! > 1 || logs.some(({ later }) => later > 0)) && '+N: more entries',
    omitted > 0 && `servers not shown: ${omitted}`,
  ].filter((part) => part !== false);
}

export const hiddenCount = (count: number): string => (count === 0 ? '' : `+${count}`);
