// A window is the place among a program's file operations at which a fault stopped the program or made a call fail.

import { instant, span } from '../../core/base/text/quantities.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { FilePart, FileRecord } from '../../core/sim/disk/file-record.ts';
import type { Microseconds } from '../../core/sim/message.ts';
import type { Wait } from '../../core/sim/process/programs.ts';
import { plural, printable, wrap } from '../terminal/text.ts';
import { fileRecordOf, isUnreached, pathInWords } from './file-records.ts';

const MOST_FRAMES = 6;
const MOST_LOSSES = 4;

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
  /** Set if the operation is a synchronous sync that had not ended. */
  readonly isInterrupted?: true;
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

/** Returns the file operation of a trace row, if it really happened. */
export function fileOperationIn(row: TraceRow): FileOperation | null {
  return isUnreached(row) ? null : fileOperationOf(row.name, row.entry);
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
  const relation = window.isInterrupted ? 'while' : 'after';
  const before = next === undefined ? '' : `, before ${next}`;
  const more = lost.length > MOST_LOSSES ? ` and ${lost.length - MOST_LOSSES} more` : '';
  const losses = lost.length === 0 ? '' : ` It lost ${lost.slice(0, MOST_LOSSES).join(', ')}${more}.`;
  return `${start} ${ending}${delay} ${relation} ${operation.text}${before}.${losses}`;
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
