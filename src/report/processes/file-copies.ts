import { DISK_WRITES } from '../../core/models/durable-writes.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { FileRecord } from '../../core/sim/disk/file-record.ts';
import type { UndoneChange } from '../../core/sim/disk/file-store.ts';
import { holds, type Sought } from '../diagnosis/holds.ts';
import { fileRecordInWords, pathInWords, undoneIn, undoneInWords } from './file-records.ts';
import { type FileOperation, fileOperationIn, operationInWords } from './file-windows.ts';

type Write = Extract<FileRecord, { readonly op: 'write' }>;

/** An event in which a file stores or loses a copy of the value. */
export interface FileEvent {
  readonly effect: 'stores' | 'loses';
  readonly text: string;
}

/** A write that contains the value. */
interface Copy extends Write {
  isSynced: boolean;
}

/** A buffered writer may split the value between two writes, so this many bytes of the first one are kept. */
const OVERLAP_BYTES = 256;

/** Tracks which of a node's files hold a value, and whether they have been synced since. */
export class FileCopies {
  private readonly sought: Sought;
  private copies: readonly Copy[] = [];
  /** The copies that have been destroyed since the last power failure, which may undo the change that did so. */
  private readonly destroyed = new Map<Copy, FileOperation>();
  /** The latest operation, if it has destroyed a copy. */
  private lastDestruction: FileOperation | null = null;
  /** The inode of each known path. A file with hard links has several paths. */
  private inodes = new Map<string, number>();
  private readonly lastWrites = new Map<number, Write>();
  /** For each disk write that is not yet durable, the copies that it syncs. */
  private unsynced: (readonly Copy[])[] = [];

  /** The number of writes to files so far, with or without the value. */
  writes = 0;

  constructor(sought: Sought) {
    this.sought = sought;
  }

  get hasCopy(): boolean {
    return this.copies.length > 0;
  }

  /** Whether a crash at this moment could leave no copy. */
  get isAtRisk(): boolean {
    return this.hasCopy && !this.copies.some(({ isSynced }) => isSynced);
  }

  follow(row: TraceRow, isWritten: boolean): readonly FileEvent[] {
    if (row.kind === 'crash') return [...this.interruption(row), ...this.crash(row)];
    if (row.kind === 'durable')
      for (const copy of this.unsynced.splice(0, Number(row.writes)).flat()) copy.isSynced = true;
    if (!DISK_WRITES.has(row.kind)) return [];
    const record = fileOperationIn(row);
    this.unsynced.push(record?.op === 'sync' ? this.copies.filter((copy) => syncs(record, copy)) : []);
    if (record === null) return [];
    const unlinked = this.followNames(record);
    if (!isWritten) return [];
    const hadCopy = this.hasCopy;
    for (const copy of this.copies)
      if (copy.inode === unlinked || destroys(record, copy)) this.destroyed.set(copy, record);
    this.lastDestruction = this.copies.some((copy) => this.destroyed.has(copy)) ? record : null;
    this.copies = this.copies.filter((copy) => !this.destroyed.has(copy));
    if (record.op === 'write') this.write(record);
    // Only the first and the last copy matter. An atomic rename, for example, replaces one copy by another.
    if (this.hasCopy === hadCopy) return [];
    const effect = this.hasCopy ? 'stores' : 'loses';
    return [{ effect, text: `${effect} it: ${fileRecordInWords(row.name, record)}` }];
  }

  private write(record: Write): void {
    this.writes += 1;
    const last = this.lastWrites.get(record.inode);
    this.lastWrites.set(record.inode, record);
    const tail = last !== undefined && last.at + last.data.length === record.at ? last.data.slice(-OVERLAP_BYTES) : '';
    const isIn = (data: string) => holdsInFile({ ...record, data }, this.sought);
    const isSplit = !isIn(tail) && isIn(tail + record.data.slice(0, OVERLAP_BYTES));
    if (isSplit || isIn(record.data)) this.copies = [...this.copies, { ...record, isSynced: false }];
  }

  /** Returns the inode that has lost its last name, if any. */
  private followNames(record: FileOperation): number | undefined {
    const { op, path, inode } = record;
    if (op === 'create' || op === 'link' || op === 'write') this.inodes.set(path, inode);
    if (op !== 'remove' && op !== 'rename') return undefined;
    const lostPath = op === 'rename' ? record.newPath : path;
    const unlinked = op === 'rename' ? this.inodes.get(lostPath) : inode;
    this.inodes.delete(lostPath);
    if (op === 'rename') {
      const moved = (each: string) => (`${each}/`.startsWith(`${path}/`) ? lostPath + each.slice(path.length) : each);
      this.inodes = new Map([...this.inodes].map(([each, number]) => [moved(each), number])).set(lostPath, inode);
    }
    return [...this.inodes.values()].includes(unlinked!) ? undefined : unlinked;
  }

  /** A kill between two steps of a replacement leaves the value in a file that the recovery may not read. */
  private interruption({ killed }: TraceRow): readonly FileEvent[] {
    const record = this.lastDestruction;
    this.lastDestruction = null;
    if (killed !== true || (record?.op !== 'remove' && record?.op !== 'truncate')) return [];
    const holders = [...this.inodes].filter(([, number]) => this.copies.some(({ inode }) => inode === number));
    const paths = holders.map(([path]) => pathInWords(path)).join(', ');
    const text = `is killed after ${operationInWords(record)}, so it remains only in ${paths}`;
    return holders.length === 0 ? [] : [{ effect: 'loses', text }];
  }

  /** Returns one event for each change that the crash has undone together with a copy, unless a copy remains in place. */
  private crash(row: TraceRow): readonly FileEvent[] {
    const undone = undoneIn(row).filter(({ isDeleted }) => !isDeleted);
    this.unsynced = [];
    if (row.killed === true || row.exited === true) return [];
    const fatal = undone.filter((change) => this.copies.some((copy) => loses(change, copy)));
    const kept = this.copies.filter((copy) => !fatal.some((change) => loses(change, copy)));
    const restored = [...this.destroyed].filter(([copy, record]) => {
      const isFileLost = undone.some(({ op, inode }) => op === 'create' && inode === copy.inode);
      return copy.isSynced && !isFileLost && undone.some((change) => reverts(change, record));
    });
    this.copies = [...kept, ...restored.map(([copy]) => copy)];
    this.destroyed.clear();
    const texts = this.hasCopy ? this.lostRenames(undone) : fatal.map(undoneInWords);
    return [...new Set(texts)].map((text) => ({ effect: 'loses', text: `crashes and loses ${text}` }));
  }

  /** A lost rename leaves the value in a file that the recovery may not read. */
  private lostRenames(undone: readonly UndoneChange[]): readonly string[] {
    const renames = this.copies.map((copy) => undone.find(({ op, inode }) => op === 'rename' && inode === copy.inode));
    if (!renames.every((change) => change !== undefined)) return [];
    return renames.map((change) => `${undoneInWords(change)}, so it remains only under an earlier name`);
  }
}

/** A few characters occur in binary data by chance: the byte 49 is also the digit 1. A key must then confirm the match. */
function holdsInFile({ data, path }: Write, sought: Sought): boolean {
  const isAmbiguous = sought.key === '' && String(sought.value).length < 4 && data.includes('\0');
  return !isAmbiguous && holds(data, sought, path);
}

/** A sync of the whole file system has no inode. */
function syncs({ inode }: FileOperation, copy: Copy): boolean {
  return inode === 0 || inode === copy.inode;
}

/** A failed sync loses whole pages, even if a later sync succeeds. A crash loses whole writes. */
function loses({ op, inode, at = 0, length = 0, hasFailed }: UndoneChange, copy: Copy): boolean {
  if (inode !== copy.inode) return false;
  if (op !== 'write') return op === 'create';
  if (hasFailed) return at < copy.at + copy.data.length && copy.at < at + length;
  return at === copy.at;
}

function reverts({ op, inode, at }: UndoneChange, record: FileOperation): boolean {
  return op === record.op && inode === record.inode && (record.op !== 'write' || at === record.at);
}

function destroys(record: FileOperation, { inode, at, data }: Write): boolean {
  if (record.inode !== inode) return false;
  if (record.op === 'truncate') return record.size <= at;
  return record.op === 'write' && record.at <= at && record.at + record.data.length >= at + data.length;
}
