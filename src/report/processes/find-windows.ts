// Finds the places among a program's file operations at which a fault stopped the program or made a call fail.
import { faultNamed } from '../../core/faults/traits.ts';
import { DISK_WRITES } from '../../core/models/durable-writes.ts';
import type { FaultEpisode, RunViolation, TraceRow } from '../../core/runner/scenario-result.ts';
import type { FilePart } from '../../core/sim/disk/file-record.ts';
import type { UndoneChange } from '../../core/sim/disk/file-store.ts';
import { lossesIn, pathInWords, undoneIn } from './file-records.ts';
import {
  type FileOperation,
  type FileWindow,
  fileOperationIn,
  operationInWords,
  type Suspect,
} from './file-windows.ts';

/** Each window costs one more run of the seed. */
const MOST_WINDOWS = 3;
/** Each suspect costs one more run. */
const MOST_SUSPECTS = 8;
/** A program that has not touched a file for this long is probably between two tasks. */
const RECENT_US = 10_000;

/**
 * Returns the latest windows before a violation. The trace does not show their `next` and `call`.
 *
 * @param decisive the fault with which the run begins to fail, if it is known. Later faults are then left out.
 */
export function fileWindowsIn(
  trace: readonly TraceRow[],
  { atUs, nodes }: Pick<RunViolation, 'atUs' | 'nodes'>,
  decisive: FaultEpisode | null = null,
): readonly FileWindow[] {
  /** One window stands for each fault, although the fault may stop several nodes or make many calls fail. */
  const windows = new Map<TraceRow, FileWindow>();
  for (const { fault, window } of allWindows(trace.filter(({ timeUs }) => timeUs <= atUs))) {
    if (decisive !== null && fault.timeUs > decisive.startUs) continue;
    const isRecent = window.timeUs - window.operation.timeUs <= RECENT_US;
    if (!isRecent && window.lost.length === 0 && fault.timeUs !== decisive?.startUs) continue;
    const known = windows.get(fault);
    const isClearer = known?.event === 'short-write' && window.event === 'ENOSPC';
    if (known === undefined || isClearer || (nodes.includes(window.node) && !nodes.includes(known.node)))
      windows.set(fault, window);
  }
  return [...windows.values()].slice(-MOST_WINDOWS);
}

/** Yields each failed call and each abrupt end of a process that has used files, with the start of its fault. */
function* allWindows(trace: readonly TraceRow[]): Generator<{ readonly fault: TraceRow; readonly window: FileWindow }> {
  const latest = new Map<string, FileWindow['operation']>();
  const syncs = new SyncWatch();
  const faults: TraceRow[] = [];
  const faultOn = (node: string, isMeant: (fault: TraceRow) => boolean) =>
    faults.findLast((fault) => (fault.nodes as readonly string[]).includes(node) && isMeant(fault));
  for (const row of trace) {
    const { kind, node, timeUs } = row;
    if (kind === 'fault' && row.phase === 'start') faults.push(row);
    if (node === null) continue;
    if (kind === 'restart') latest.delete(node);
    const record = fileOperationIn(row);
    if (record !== null) latest.set(node, { index: Number(row.index), timeUs, text: operationInWords(record) });
    const synced = syncs.follow(row, node);
    const operation = latest.get(node);
    if (operation === undefined) continue;
    if (synced !== null) latest.set(node, { ...operation, timeUs, text: `syncing ${pathInWords(synced)}` });
    if (record?.op === 'fail' || (record?.op === 'write' && record.short)) {
      const [error, event] = record.op === 'fail' ? [record.code, record.code] : (['ENOSPC', 'short-write'] as const);
      // A disk with a size fills up without a fault.
      const fault = faultOn(node, ({ modifiers }) => Object(modifiers).error === error) ?? trace[0]!;
      const failed = { ...operation, text: pathInWords(record.path) };
      yield { fault, window: { node, timeUs, event, operation: failed, lost: [] } };
    } else if (kind === 'crash' && row.exited !== true) {
      const fault = faultOn(node, (each) => each.timeUs === timeUs && isAbrupt(each));
      const lost = lossesIn(row);
      const event = row.killed === true ? 'killed' : 'lost-power';
      const suspects = suspectsIn(row, trace).slice(-MOST_SUSPECTS);
      const window = { node, timeUs, event, operation, lost, suspects, ...interruptionBy(row, trace) } as const;
      if (fault !== undefined) yield { fault, window };
    }
  }
}

/** The row of an interrupted sync has the time at which its handler began, but the program waited there until the crash. */
function interruptionBy({ node, timeUs, interruptedSync }: TraceRow, trace: readonly TraceRow[]): Partial<FileWindow> {
  if (typeof interruptedSync !== 'number') return {};
  const rows = trace.filter((each) => each.node === node && each.index === interruptedSync);
  const sync = rows.map(fileOperationIn).find((operation) => operation !== null);
  if (!sync) return {};
  const text = `syncing ${pathInWords(sync.path)}`;
  return { operation: { index: interruptedSync, timeUs, text }, isInterrupted: true };
}

/** Recognises the end of a sync that is still its node's latest operation. */
class SyncWatch {
  private readonly pending = new Map<string, TraceRow[]>();

  /** Returns the synced path if this row completes such a sync. */
  follow(row: TraceRow, node: string): string | null {
    const pending = this.pending.getOrInsert(node, []);
    if (DISK_WRITES.has(row.kind)) pending.push(row);
    if (row.kind === 'crash') this.pending.delete(node);
    if (row.kind !== 'durable') return null;
    const last = pending.splice(0, Number(row.writes)).at(-1);
    const record = last && fileOperationIn(last);
    return record?.op === 'sync' && pending.length === 0 ? record.path : null;
  }
}

export function partOf({ op, inode }: FileOperation | UndoneChange): FilePart {
  return { inode, part: op === 'write' || op === 'truncate' ? 'contents' : 'names' };
}

/**
 * Lists the parts that a crash has damaged, oldest first. The first lost change stands for a part, unless the file was
 * renamed, because its directory then needs a sync after the rename. A write whose sync has failed is left out, because
 * the failed call has a window of its own.
 */
export function suspectsIn(crash: TraceRow, trace: readonly TraceRow[]): readonly Suspect[] {
  const changes = undoneIn(crash).filter(({ hasFailed, isDeleted }) => !hasFailed && !isDeleted);
  return [...Map.groupBy(changes, (change) => JSON.stringify(partOf(change))).values()]
    .map((ofPart) => ofPart.findLast(({ op }) => op === 'rename') ?? ofPart[0]!)
    .flatMap((change) => operationBehind(change, crash, trace) ?? []);
}

function operationBehind(change: UndoneChange, crash: TraceRow, trace: readonly TraceRow[]): Suspect | undefined {
  const { op, inode, at = 0, length = 0 } = change;
  for (let position = trace.indexOf(crash); position >= 0; position -= 1) {
    const row = trace[position]!;
    const record = row.node === crash.node ? fileOperationIn(row) : null;
    if (record === null || record.inode !== inode) continue;
    if ((record.op === 'mkdir' || record.op === 'link' ? 'create' : record.op) !== op) continue;
    if (record.op === 'write' && record.at + record.data.length !== at + length) continue;
    const tear = record.op === 'write' && record.at < at ? `, which was cut off at offset ${at}` : '';
    return { ...partOf(change), index: Number(row.index), text: operationInWords(record) + tear };
  }
  return undefined;
}

/** Whether a failed call was the last file operation of a program that then exited. */
export function exitsAtError(trace: readonly TraceRow[], node: string): boolean {
  const rows = trace.filter((row) => row.node === node && (row.kind === 'crash' || fileOperationIn(row) !== null));
  return rows.some((row, at) => fileOperationIn(row)?.op === 'fail' && rows[at + 1]?.exited === true);
}

function isAbrupt({ verb }: TraceRow): boolean {
  const { disables = false, isGraceful = false, altersDisks = false } = faultNamed(String(verb)) ?? {};
  return disables && !isGraceful && !altersDisks;
}
