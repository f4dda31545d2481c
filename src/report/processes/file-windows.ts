// A window is the place among a program's file operations at which a fault stopped the program or made a call fail.

import { entryOf, groupBy } from '../../collections/maps.js';
import { faultNamed } from '../../faults/traits.js';
import type { FilePart } from '../../programs/os/fs/durability.js';
import type { FaultEpisode, RunViolation, TraceRow } from '../../runner/result.js';
import type { FileRecord } from '../../sim/disk/file-record.js';
import type { UndoneChange } from '../../sim/disk/file-store.js';
import type { Microseconds } from '../../sim/message.js';
import type { Wait } from '../../sim/process/programs.js';
import { instant, span } from '../../text/quantities.js';
import { DISK_WRITES } from '../counterexample/disk-changes.js';
import { plural, printable, wrap } from '../terminal/text.js';
import { fileRecordOf, lossesIn, pathInWords, undoneIn } from './file-records.js';

/** Each window costs one more run of the seed. */
const MOST_WINDOWS = 3;
/** Each suspect costs one more run. */
const MOST_SUSPECTS = 8;
const MOST_FRAMES = 6;
const MOST_LOSSES = 4;
/** A program that has not touched a file for this long is probably between two tasks. */
const RECENT_US = 10_000;

export type FileOperation = Exclude<FileRecord, { readonly op: 'start' }>;

/** A part of a file that has lost changes, with the operation that stands for them. */
export interface Suspect extends FilePart {
  readonly index: number;
  readonly text: string;
}

export interface FileWindow {
  readonly node: string;
  readonly timeUs: Microseconds;
  readonly event: 'killed' | 'lost-power' | 'ENOSPC' | 'EIO' | 'short-write';
  /** The call that failed, or the last operation before the process ended. `index` identifies it within its node. */
  readonly operation: { readonly index: number; readonly timeUs: Microseconds; readonly text: string };
  /** The changes that a power failure has undone. */
  readonly lost: readonly string[];
  /** @internal The latest losses. `inspectWindows` tests them, and removes this field. */
  readonly suspects?: readonly Suspect[] | undefined;
  /** A lost change of a file, if the run passes when that file alone keeps its changes. */
  readonly firstLost?: { readonly index: number; readonly text: string; readonly call?: Wait | undefined } | undefined;
  /** The operation that followed a failed call, or that would have followed if the process had not ended. */
  readonly next?: string | undefined;
  /** Where the program made the operation. */
  readonly call?: Wait | undefined;
}

export function isFailedCall({ event }: FileWindow): boolean {
  return event !== 'killed' && event !== 'lost-power';
}

export function fileOperationOf(log: unknown, entry: unknown): FileOperation | null {
  const record = fileRecordOf(log, entry);
  return record === null || record.op === 'start' || typeof record.path !== 'string' ? null : record;
}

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
    const record = fileOperationOf(row.name, row.entry);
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
      if (fault !== undefined) yield { fault, window: { node, timeUs, event, operation, lost, suspects } };
    }
  }
}

/** Recognises the end of a sync that is still its node's latest operation. */
class SyncWatch {
  private readonly pending = new Map<string, TraceRow[]>();

  /** Returns the synced path if this row completes such a sync. */
  follow(row: TraceRow, node: string): string | null {
    const pending = entryOf(this.pending, node, () => []);
    if (DISK_WRITES.has(row.kind)) pending.push(row);
    if (row.kind === 'crash') this.pending.delete(node);
    if (row.kind !== 'durable') return null;
    const last = pending.splice(0, Number(row.writes)).at(-1);
    const record = fileOperationOf(last?.name, last?.entry);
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
  return [...groupBy(changes, (change) => JSON.stringify(partOf(change))).values()]
    .map((ofPart) => ofPart.findLast(({ op }) => op === 'rename') ?? ofPart[0]!)
    .flatMap((change) => operationBehind(change, crash, trace) ?? []);
}

function operationBehind(change: UndoneChange, crash: TraceRow, trace: readonly TraceRow[]): Suspect | undefined {
  const { op, inode, at = 0, length = 0 } = change;
  for (let position = trace.indexOf(crash); position >= 0; position -= 1) {
    const { node, name, entry, index } = trace[position]!;
    const record = node === crash.node ? fileOperationOf(name, entry) : null;
    if (record === null || record.inode !== inode) continue;
    if ((record.op === 'mkdir' || record.op === 'link' ? 'create' : record.op) !== op) continue;
    if (record.op === 'write' && record.at + record.data.length !== at + length) continue;
    const tear = record.op === 'write' && record.at < at ? `, which was cut off at offset ${at}` : '';
    return { ...partOf(change), index: Number(index), text: operationInWords(record) + tear };
  }
  return undefined;
}

/** Whether a failed call was the last file operation of a program that then exited. */
export function exitsAtError(trace: readonly TraceRow[], node: string): boolean {
  const operationOf = ({ name, entry }: TraceRow) => fileOperationOf(name, entry);
  const rows = trace.filter((row) => row.node === node && (row.kind === 'crash' || operationOf(row) !== null));
  return rows.some((row, at) => operationOf(row)?.op === 'fail' && rows[at + 1]?.exited === true);
}

function isAbrupt({ verb }: TraceRow): boolean {
  const { disables = false, isGraceful = false, altersDisks = false } = faultNamed(String(verb)) ?? {};
  return disables && !isGraceful && !altersDisks;
}

/** Returns a phrase that can follow `before` or `after`, such as `removing /home/log`. */
export function operationInWords(operation: FileOperation, isStore = false): string {
  const path = pathInWords(operation.path);
  switch (operation.op) {
    case 'write':
      if (isStore) return `storing to the mapped page at offset ${operation.at} of ${path}`;
      return `writing ${plural(operation.data.length, 'byte')} to ${path} at offset ${operation.at}`;
    case 'truncate':
      return `truncating ${path} to ${plural(operation.size, 'byte')}`;
    case 'sync':
      return `starting to sync ${path}`;
    case 'fail':
      return `failing to ${operation.code === 'EIO' ? 'sync' : 'write'} ${path}`;
    case 'rename':
      return `renaming ${path} to ${pathInWords(operation.newPath)}`;
    case 'remove':
      return `removing ${path}`;
    default:
      return `creating ${path}`;
  }
}

export function windowInWords(window: FileWindow): string {
  const { node, timeUs, event, operation, lost, next, call } = window;
  const start = `At ${instant(timeUs)}, ${node}`;
  if (isFailedCall(window)) {
    const name = call?.reason == null ? (event === 'EIO' ? 'a sync' : 'a write') : `${call.reason}()`;
    const sequel = next === undefined ? '' : ` It continued by ${next}.`;
    const result = event === 'short-write' ? 'a short count, because the disk was full,' : event;
    return `${start} got ${result} from ${name} on ${operation.text}.${sequel}`;
  }
  const ending = event === 'killed' ? 'was killed' : 'lost power';
  const delay = timeUs === operation.timeUs ? '' : ` ${span(timeUs - operation.timeUs)}`;
  const before = next === undefined ? '' : `, before ${next}`;
  const more = lost.length > MOST_LOSSES ? ` and ${lost.length - MOST_LOSSES} more` : '';
  const losses = lost.length === 0 ? '' : ` It lost ${lost.slice(0, MOST_LOSSES).join(', ')}${more}.`;
  return `${start} ${ending}${delay} after ${operation.text}${before}.${losses}`;
}

export function windowLines(windows: readonly FileWindow[] | undefined, columns: number): readonly string[] {
  const block = (text: string, call?: Wait) => [
    ...wrap(printable(text), columns),
    ...(call?.frames ?? []).slice(0, MOST_FRAMES).map((frame) => `    at ${printable(frame)}`),
  ];
  return (windows ?? []).flatMap((window) => {
    const { firstLost, operation, timeUs, call } = window;
    // After a delay, the program is no longer where it made the operation.
    const showsCall = timeUs === operation.timeUs && firstLost?.index !== operation.index;
    return [
      ...block(windowInWords(window), showsCall ? call : undefined),
      ...(firstLost === undefined
        ? []
        : block(`The run passes if one file keeps its lost changes, which include ${firstLost.text}.`, firstLost.call)),
    ];
  });
}
