import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { FileRecord } from '../../core/sim/disk/file-record.ts';
import type { UndoneChange } from '../../core/sim/disk/file-store.ts';
import { plural, printable } from '../terminal/text.ts';

/** Returns the entry as a file record if it belongs to the log that stores a node's files, and null otherwise. */
export function fileRecordOf(log: unknown, entry: unknown): FileRecord | null {
  return log === 'files' && typeof entry === 'object' && entry !== null && 'op' in entry ? (entry as FileRecord) : null;
}

/** Whether a program had only run ahead to this file operation, and was stopped in an earlier synchronous sync. */
export function isUnreached(row: TraceRow): boolean {
  return row.kind === 'append' && row.unreached === true;
}

/** Paths are stored with one character per byte. */
export function pathInWords(path: string): string {
  return new TextDecoder().decode(Uint8Array.from(path, (byte) => byte.charCodeAt(0))) || '/';
}

/** Describes a change to a file. Returns null for any other log entry. */
export function fileRecordInWords(log: unknown, entry: unknown): string | null {
  const record = fileRecordOf(log, entry);
  if (record === null) return null;
  if (record.op === 'start') return 'starts changing files';
  if (typeof record.path !== 'string') return null;
  const path = pathInWords(record.path);
  switch (record.op) {
    case 'write':
      return `writes ${plural(record.data.length, 'byte')} to ${path} at offset ${record.at}`;
    case 'truncate':
      return `truncates ${path} to ${plural(record.size, 'byte')}`;
    case 'sync':
      return `starts to sync ${path}`;
    case 'fail':
      return record.code === 'EIO' ? `fails to sync ${path} (EIO)` : `finds no space for ${path} (ENOSPC)`;
    case 'create':
    case 'link':
      return `creates ${path}`;
    case 'mkdir':
      return `creates the directory ${path}`;
    case 'rename':
      return `renames ${path} to ${pathInWords(record.newPath)}`;
    case 'remove':
      return `removes ${path}`;
    default:
      return null;
  }
}

/** Returns the changes to files that a crash has undone. */
export function undoneIn(row: TraceRow): readonly UndoneChange[] {
  return Array.isArray(row.undone) ? row.undone : [];
}

/** Describes each loss of a crash once. The changes to deleted files are no loss. */
export function lossesIn(row: TraceRow): readonly string[] {
  return [...new Set(undoneIn(row).flatMap((change) => (change.isDeleted ? [] : undoneInWords(change))))];
}

export const UNDONE = {
  write: 'writes to',
  truncate: 'the truncation of',
  create: 'the creation of',
  rename: 'the rename to',
  remove: 'the removal of',
} as const;

/** Describes a lost change, as in `the creation of /home/journal (/home was not synced)`. */
export function undoneInWords(change: UndoneChange): string {
  const { op, path, missingSync, hasFailed, isRangeFlushed, isOutsideSync } = change;
  if (hasFailed) return printable(`${UNDONE[op]} ${pathInWords(path)} (its sync failed)`);
  const unsynced = missingSync === path ? 'not synced' : `${pathInWords(missingSync)} was not synced`;
  const reasons = [unsynced];
  if (isRangeFlushed) reasons.push('sync_file_range makes nothing durable');
  if (isOutsideSync) reasons.push('a later sync covered only other pages');
  return printable(`${UNDONE[op]} ${pathInWords(path)} (${reasons.join('; ')})`);
}
