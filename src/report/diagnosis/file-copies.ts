import type { FileRecord } from '../../os/fs/storage.js';
import type { TraceRow } from '../../runner/result.js';
import type { UndoneChange } from '../../sim/disk/file-store.js';
import { DISK_WRITES } from '../counterexample/disk-changes.js';
import { fileRecordInWords, fileRecordOf, undoneIn, undoneInWords } from '../counterexample/file-records.js';
import { holds, type Sought } from './holds.js';

type Write = Extract<FileRecord, { readonly op: 'write' }>;

/** An event in which a file stores or loses a copy of the value. */
export interface FileEvent {
  readonly effect: 'stores' | 'loses';
  readonly text: string;
}

/** Tracks which of a node's files hold a value, and whether they have been synced since. */
export class FileCopies {
  private readonly sought: Sought;
  /** The latest write of the value to each file, by inode. */
  private readonly copies = new Map<number, Write>();
  private readonly synced = new Set<number>();
  /**
   * One entry for each disk write that is not yet durable. If the write syncs a file that holds the value, the entry is
   * that file's inode.
   */
  private unsynced: (number | null)[] = [];

  /** The number of writes to files so far, with or without the value. */
  writes = 0;

  constructor(sought: Sought) {
    this.sought = sought;
  }

  get hasCopy(): boolean {
    return this.copies.size > 0;
  }

  /** Whether a crash at this moment could leave no copy. */
  get isAtRisk(): boolean {
    return this.hasCopy && this.synced.size === 0;
  }

  follow(row: TraceRow, isWritten: boolean): readonly FileEvent[] {
    if (row.kind === 'crash') return this.crash(row);
    if (row.kind === 'durable') {
      for (const inode of this.unsynced.splice(0, Number(row.writes))) if (inode !== null) this.synced.add(inode);
    }
    if (!DISK_WRITES.has(row.kind)) return [];
    const record = fileRecordOf(row.name, row.entry);
    this.unsynced.push(record?.op === 'sync' && this.copies.has(record.inode) ? record.inode : null);
    if (record === null || !isWritten) return [];
    const text = fileRecordInWords(row.name, record)!;
    if (record.op === 'write') this.writes += 1;
    if (record.op === 'write' && holdsInFile(record, this.sought)) {
      const isNew = !this.hasCopy;
      this.copies.set(record.inode, record);
      return isNew ? [{ effect: 'stores', text: `stores it: ${text}` }] : [];
    }
    const lost = [...this.copies.values()].filter((copy) => destroys(record, copy));
    if (record.op === 'rename') this.rename(record.path, record.newPath);
    for (const { inode } of lost) {
      this.copies.delete(inode);
      this.synced.delete(inode);
    }
    // Replacing a file by a new version that holds the value, as an atomic rename does, loses nothing.
    return lost.length === 0 || this.hasCopy ? [] : [{ effect: 'loses', text: `loses it: ${text}` }];
  }

  private rename(from: string, to: string): void {
    for (const [inode, copy] of this.copies) {
      if (`${copy.path}/`.startsWith(`${from}/`))
        this.copies.set(inode, { ...copy, path: to + copy.path.slice(from.length) });
    }
  }

  /** Returns one event for each copy that the crash has undone, unless a copy remains. */
  private crash(row: TraceRow): readonly FileEvent[] {
    const events: FileEvent[] = [];
    for (const change of undoneIn(row)) {
      const copy = this.copies.get(change.inode);
      if (copy === undefined || !(change.op === 'create' || (change.op === 'write' && loses(change, copy)))) continue;
      this.copies.delete(change.inode);
      this.synced.delete(change.inode);
      events.push({ effect: 'loses', text: `crashes and loses ${undoneInWords(change)}` });
    }
    this.unsynced = [];
    return this.hasCopy ? [] : events;
  }
}

/** A few characters occur in binary data by chance: the byte 49 is also the digit 1. A key must then confirm the match. */
function holdsInFile({ data, path }: Write, sought: Sought): boolean {
  const isAmbiguous = sought.key === '' && String(sought.value).length < 4 && data.includes('\0');
  return !isAmbiguous && holds(data, sought, path);
}

/** A failed sync loses whole pages, and a crash loses whole writes. */
function loses({ at = 0, length = 0, hasFailed }: UndoneChange, copy: Write): boolean {
  return hasFailed ? at < copy.at + copy.data.length && copy.at < at + length : at === copy.at;
}

function destroys(record: FileRecord, { inode, path, at, data }: Write): boolean {
  if (record.op === 'rename') return record.inode !== inode && record.newPath === path;
  if (record.op === 'remove') return record.inode === inode;
  if (record.op === 'truncate') return record.inode === inode && record.size <= at;
  if (record.op !== 'write' || record.inode !== inode) return false;
  return record.at <= at && record.at + record.data.length >= at + data.length;
}
