/**
 * Tracks the changes that are not yet durable, and decides which of them survive a crash. Each change carries what is
 * needed to undo it, so a crash costs time in proportion to these changes only.
 */

import { assert } from '../../../core/base/assert.ts';
import type { FilePart } from '../../../core/sim/disk/file-record.ts';
import type { UndoneChange } from '../../../core/sim/disk/file-store.ts';
import { drawIndex, type RandomStream } from '../../../core/sim/random/random.ts';
import { FailedPages } from './failed-pages.ts';
import { type ByteRange, type DataChange, isSynced, pagesOf, tearingPointOf, undoDataChanges } from './file-crash.ts';
import type { Directory, Inode, RegularFile, Restore } from './inodes.ts';

/**
 * The rules of the file system.
 *
 * - `posix`: a change to a directory is durable when that directory is synced, which is all that fsync(2) promises.
 *   Syncing a directory also makes the creation of that directory and of its ancestors durable.
 * - `ext4`: directory changes and truncations share one ordered journal. A sync commits it up to the last change of the
 *   synced file. A file's data is written before its size, and before a rename by which it replaces another file.
 *   If a file is emptied, rewritten and closed, its data is written before the next commit.
 */
export type Durability = 'posix' | 'ext4';

/** Linux writes a page back within dirty_expire_centisecs plus dirty_writeback_centisecs. */
const WRITEBACK_US = 35_000_000;
/** The default of ext4's mount option `commit`. */
const COMMIT_US = 5_000_000;

export interface Step {
  /** Orders all changes of a node. */
  readonly sequence: number;
  readonly timeUs: number;
}

/** A change to names. On ext4, also a truncation or the closing of a rewritten file. */
export interface Transaction extends Step {
  isDurable: boolean;
  /** The transactions that must be durable before this one. */
  needs: Transaction[];
  /** The files whose changes up to `sequence` must be durable before this transaction. */
  flushes: RegularFile[];
  /** Null if no name changes. A truncation is undone with the file's data. */
  readonly names: NameChange | null;
}

export interface NameChange {
  readonly op: 'create' | 'rename' | 'remove';
  readonly inode: Inode;
  /** The entries that change, with their earlier values. The last one is the entry that reports name. */
  readonly entries: readonly { readonly directory: Directory; readonly name: string; readonly before?: Inode }[];
}

export class Unsynced {
  /** The sequence number of the latest change that a flush of a file or a commit has made durable. */
  latestDurable = 0;
  private readonly durability: Durability;
  private data = new Map<RegularFile, DataChange[]>();
  private transactions: Transaction[] = [];
  /** The transactions that a sync of each inode has to commit, oldest first. */
  private touching = new Map<Inode, Transaction[]>();
  /** The transaction that gave each inode its first name, and the last one that moved a directory. */
  private readonly creations = new WeakMap<Inode, Transaction>();
  private lastMove: Transaction | undefined;
  /** On ext4, the files that have been truncated to nothing and not closed since. */
  private emptied = new WeakSet<RegularFile>();
  private readonly failed = new FailedPages();

  constructor(durability: Durability) {
    this.durability = durability;
  }

  addData(file: RegularFile, change: DataChange): void {
    if (this.durability === 'ext4') {
      if (change.length === null) change.transaction = this.add(change, null, [file], []);
      // A write changes the file's times, and so becomes part of the running transaction.
      else change.after = this.transactions.at(-1);
      if (change.length === null && change.at === 0) this.emptied.add(file);
    }
    const changes = this.data.get(file) ?? [];
    for (const write of this.failed.redirty(file, change)) changes.push(write);
    assert((changes.at(-1)?.sequence ?? 0) <= change.sequence, 'the changes to a file are in order');
    changes.push(change);
    this.data.set(file, changes);
  }

  /** Returns the files that have dirty pages, or only `inode` if it is one of them. */
  dirtyFiles(inode: Inode | null): RegularFile[] {
    const files = inode === null ? [...this.data.keys()] : inode.type === 'file' ? [inode] : [];
    return files.filter((file) => this.data.get(file)?.some((change) => change.length !== null && !isSynced(change)));
  }

  /** Fails to write the dirty pages of a file. Its size still becomes durable. */
  failWrites(file: RegularFile, sequence: number): void {
    this.failed.add(file, this.data.get(file)!);
    this.sync(file, sequence, false);
  }

  /** The second pattern that ext4's default option auto_da_alloc detects: replace-via-truncate. */
  addClose(step: Step, file: RegularFile): void {
    if (this.emptied.delete(file) && file.size > 0) this.add(step, null, [], []).flushes.push(file);
  }

  addNames(step: Step, names: NameChange): void {
    const { op, inode, entries } = names;
    const replaced = entries.flatMap(({ before }) => before ?? []);
    const touched = [...entries.map(({ directory }) => directory), ...replaced.filter((each) => each !== inode), inode];
    const isMove = op === 'rename' && inode.type === 'directory';
    // Moves stay in order, because a subset of them could form a cycle.
    const needs = [this.creations.get(inode), isMove ? this.lastMove : undefined];
    const ordered = touched.filter((each) => each.type === 'directory' && (each !== inode || op === 'remove'));
    for (const each of ordered) needs.push(this.touching.get(each)?.at(-1), this.creations.get(each));
    const transaction = this.add(step, names, this.durability === 'ext4' ? touched : ordered, needs);
    if (op === 'create' && inode.nameCount === 1) this.creations.set(inode, transaction);
    if (isMove) this.lastMove = transaction;
    // ext4's default option auto_da_alloc.
    if (this.durability === 'ext4' && op === 'rename' && inode.type === 'file' && entries[1]!.before !== undefined)
      transaction.flushes.push(inode);
  }

  private add(step: Step, names: NameChange | null, touched: readonly Inode[], needs: (Transaction | undefined)[]) {
    const earlier = this.durability === 'ext4' ? [this.transactions.at(-1)] : needs;
    const transaction: Transaction = {
      ...{ sequence: step.sequence, timeUs: step.timeUs, isDurable: false, flushes: [], names },
      needs: earlier.filter((each): each is Transaction => each?.isDurable === false),
    };
    this.transactions.push(transaction);
    for (const inode of touched) this.touching.getOrInsert(inode, []).push(transaction);
    return transaction;
  }

  /** Completes a sync that started at `sequence`. Null syncs everything. */
  sync(inode: Inode | null, sequence: number, dataOnly: boolean): void {
    const upTo = (step: Step) => step.sequence <= sequence;
    if (inode === null) {
      this.commit(this.transactions.filter(upTo));
      for (const file of [...this.data.keys()]) this.flush(file, sequence);
    } else {
      const needed = [this.touching.get(inode)?.findLast(upTo)];
      if (inode.type === 'directory') needed.push(this.creations.get(inode));
      const changes = inode.type === 'file' ? this.flush(inode, sequence) : [];
      for (const { after, at, length, sizeBefore } of changes)
        if (!dataOnly || at + (length ?? 0) > sizeBefore) needed.push(after);
      this.commit(needed);
    }
    this.dropDurable();
  }

  /** Completes a sync of some pages. It includes every truncation, because that is metadata on which reading depends. */
  syncRange(file: RegularFile, sequence: number, dataOnly: boolean, range: ByteRange): void {
    const changes = this.data.get(file) ?? [];
    const wanted = pagesOf(range);
    const needed = [this.touching.get(file)?.findLast((each) => each.sequence <= sequence)];
    for (const change of changes) {
      if (change.sequence > sequence) break;
      const { first, end } = pagesOf(change);
      const [from, to] = [Math.max(first, wanted.first), Math.min(end, wanted.end)];
      if (to - from < end - first) change.isOutsideSync = true;
      if (change.length !== null && from >= to) continue;
      change.syncedPages ??= new Set();
      for (let page = from; page < to; page += 1) change.syncedPages.add(page);
      if (!dataOnly || change.at + (change.length ?? 0) > change.sizeBefore) needed.push(change.after);
    }
    const firstUnsynced = changes.findIndex((change) => !isSynced(change));
    if (firstUnsynced < 0) this.data.delete(file);
    else changes.splice(0, firstUnsynced);
    this.commit(needed);
    this.dropDurable();
  }

  /** Makes durable what Linux would have written in the background by now. */
  writeBack(nowUs: number): void {
    const ageUs = this.durability === 'ext4' ? COMMIT_US : WRITEBACK_US;
    this.commit(this.transactions.filter(({ timeUs }) => timeUs <= nowUs - ageUs));
    for (const [file, changes] of [...this.data])
      if (changes[0]!.timeUs <= nowUs - WRITEBACK_US)
        this.flush(file, changes.findLast(({ timeUs }) => timeUs <= nowUs - WRITEBACK_US)!.sequence);
    this.dropDurable();
  }

  private flush(file: RegularFile, sequence: number): readonly DataChange[] {
    const changes = this.data.get(file) ?? [];
    const flushed = changes.splice(0, changes.findLastIndex((change) => change.sequence <= sequence) + 1);
    if (changes.length === 0) this.data.delete(file);
    this.latestDurable = Math.max(this.latestDurable, flushed.at(-1)?.sequence ?? 0);
    return flushed;
  }

  private commit(transactions: (Transaction | undefined)[]): void {
    while (transactions.length > 0) {
      const next = transactions.pop();
      if (next === undefined || next.isDurable) continue;
      next.isDurable = true;
      this.latestDurable = Math.max(this.latestDurable, next.sequence);
      transactions.push(...next.needs);
      for (const file of next.flushes) this.flush(file, next.sequence);
      [next.needs, next.flushes] = [[], []];
    }
  }

  private dropDurable(): void {
    if (!this.transactions[0]?.isDurable && !this.transactions.at(-1)?.isDurable) return;
    this.transactions = this.transactions.filter(({ isDurable }) => !isDurable);
    for (const [inode, list] of this.touching) if (list.at(-1)!.isDurable) this.touching.delete(inode);
  }

  /** Undoes every change from `sequence` on, because the process did not live to make it. */
  revert(sequence: number): void {
    for (const [file, changes] of [...this.data]) {
      const first = changes.findIndex((change) => change.sequence >= sequence);
      if (first >= 0) undoDataChanges(file, changes.splice(first), null);
      if (changes.length === 0) this.data.delete(file);
    }
    while ((this.transactions.at(-1)?.sequence ?? -1) >= sequence) undoNames(this.transactions.pop()!);
    for (const [inode, list] of [...this.touching]) {
      while ((list.at(-1)?.sequence ?? -1) >= sequence) list.pop();
      if (list.length === 0) this.touching.delete(inode);
    }
    if (this.lastMove !== undefined && this.lastMove.sequence >= sequence) this.lastMove = undefined;
  }

  /** The number of changes that a crash could undo. */
  get count(): number {
    let count = this.transactions.filter(({ isDurable, names }) => !isDurable && names !== null).length;
    for (const changes of this.data.values()) count += changes.length;
    return count;
  }

  /** Saves all that syncs and a crash change, including the files. */
  checkpoint(): Restore {
    const { data, transactions, touching, lastMove, emptied, latestDurable } = this;
    const names = transactions.flatMap((transaction) => transaction.names ?? []);
    const entries = names.flatMap((change) => change.entries);
    const changed = new Set([...data.keys(), ...entries.map(({ directory }) => directory)]);
    const named = [...names.map(({ inode }) => inode), ...entries.flatMap(({ before }) => before ?? [])];
    const restores = [
      ...[...changed, this.failed].map((each) => each.checkpoint()),
      ...named.map((inode) => inode.checkpointName()),
    ];
    const saved = transactions.map((transaction) => ({ ...transaction }));
    this.data = new Map([...data].map(([file, changes]) => [file, changes.map(copyOf)]));
    this.touching = new Map(touching);
    return () => {
      for (const restore of restores) restore();
      for (const [index, transaction] of transactions.entries()) Object.assign(transaction, saved[index]);
      Object.assign(this, { data, transactions, touching, lastMove, emptied, latestDurable });
    };
  }

  /** Saves a part of one file, so that it alone can be brought back after a crash. */
  checkpointOf({ inode: number, part }: FilePart): Restore {
    const file = this.data.keys().find((each) => each.number === number);
    if (part === 'contents') return file?.checkpoint() ?? (() => {});
    const pending = this.transactions.flatMap(({ names, isDurable }) => (isDurable ? [] : (names ?? [])));
    // A name is of no use without the directories that lead to it.
    const lineage = new Set<Inode>();
    const meant = file ?? pending.find(({ inode }) => inode.number === number)?.inode;
    for (let inode = meant ?? null; inode !== null; inode = inode.parent) lineage.add(inode);
    const entries = pending
      .flatMap((change) => (lineage.has(change.inode) ? change.entries : []))
      .map(({ directory, name }) => ({ directory, name, inode: directory.get(name) }));
    return () => {
      for (const { directory, name, inode } of entries) directory.set(name, inode);
    };
  }

  /** Makes the latest change durable, with only what the file system writes before it. */
  keepLatest(): void {
    const latest = this.latestData();
    if (latest === null) {
      this.commit([this.latestNames()]);
      return;
    }
    const { file, change } = latest;
    const { sequence, at, length } = change;
    const isOverwrite = length !== null && this.data.get(file)!.every(({ sizeBefore }) => at + length <= sizeBefore);
    // ext4 writes all appended data before the size that covers it.
    if (this.durability === 'ext4' && !isOverwrite) this.sync(file, sequence, true);
    else this.syncRange(file, sequence, true, { at, length: length ?? 0 });
  }

  /** If the latest change is a write to several sectors, undoes its second half and returns that. */
  tearLatest(): UndoneChange[] {
    const latest = this.latestData();
    if (latest === null || latest.change.syncedPages !== undefined) return [];
    const { file, change } = latest;
    const length = change.length ?? 0;
    const at = tearingPointOf({ at: change.at, length });
    if (at === null) return [];
    const kept = file.slice(change.at, at - change.at);
    undoDataChanges(file, [change], null);
    file.write(change.at, kept);
    const { path, number: inode } = file;
    return [{ op: 'write', at, length: length - kept.length, path, inode, missingSync: path }];
  }

  private latestNames(): Transaction | undefined {
    return this.transactions.findLast(({ isDurable, names }) => !isDurable && names !== null);
  }

  /** Returns null unless the latest unsynced change is a write or a truncation. */
  private latestData(): { readonly file: RegularFile; readonly change: DataChange } | null {
    const candidates = [...this.data].map(([file, changes]) => ({ file, change: changes.at(-1)! }));
    const [latest] = candidates.sort((a, b) => b.change.sequence - a.change.sequence);
    return latest !== undefined && latest.change.sequence > (this.latestNames()?.sequence ?? 0) ? latest : null;
  }

  /**
   * Undoes the changes that do not survive a crash, and returns them in order.
   *
   * @param random null if no change survives
   */
  crash(random: RandomStream | null): UndoneChange[] {
    if (random !== null) this.commit(this.drawSurvivors(random));
    const lost = this.transactions.filter(({ isDurable }) => !isDurable);
    const undone: (readonly [number, UndoneChange])[] = [];
    const nameless = [...this.data.keys()].filter(({ nameCount }) => nameCount === 0);
    for (const [file, changes] of this.data) {
      const isInvisible = file.nameCount === 0 && !this.touching.has(file) && lost.length === 0;
      const choices = { random, writesDataFirst: this.durability === 'ext4' };
      if (isInvisible) continue;
      for (const { sequence, at, length, isOutsideSync } of undoDataChanges(file, changes, choices)) {
        const { path, number: inode } = file;
        const what = length === null ? ({ op: 'truncate' } as const) : ({ op: 'write', at, length } as const);
        const { isRangeFlushed } = file;
        const remarks = { ...(isRangeFlushed && { isRangeFlushed }), ...(isOutsideSync && { isOutsideSync }) };
        undone.push([sequence, { ...what, path, inode, missingSync: path, ...remarks }]);
      }
    }
    for (const { file, at, length } of this.failed.crash()) {
      const { path, number: inode } = file;
      if (file.nameCount > 0)
        undone.push([0, { op: 'write', at, length, path, inode, missingSync: path, hasFailed: true }]);
    }
    for (const { sequence, names } of lost) {
      if (names === null) continue;
      const { directory, name } = names.entries.at(-1)!;
      undone.push([
        sequence,
        { op: names.op, path: directory.pathOf(name), inode: names.inode.number, missingSync: directory.path },
      ]);
    }
    for (const transaction of lost.reverse()) undoNames(transaction);
    for (const transaction of lost) transaction.isDurable = true;
    [this.data, this.transactions, this.touching, this.lastMove] = [new Map(), [], new Map(), undefined];
    this.emptied = new WeakSet();
    const deleted = new Set(nameless.filter(({ nameCount }) => nameCount === 0).map(({ number }) => number));
    return undone
      .sort(([a], [b]) => a - b)
      .map(([, change]) => (deleted.has(change.inode) ? { ...change, isDeleted: true } : change));
  }

  /** The journal keeps a prefix of its transactions. Without a journal, each directory keeps a prefix of its own. */
  private drawSurvivors(random: RandomStream): (Transaction | undefined)[] {
    const lists = this.durability === 'ext4' ? [this.transactions] : [...this.touching.values()];
    return lists.map((list) => {
      const pending = list.filter(({ isDurable }) => !isDurable);
      return random() < 0.25 ? pending.at(-1) : pending[drawIndex(random, pending.length + 1) - 1];
    });
  }
}

function copyOf(change: DataChange): DataChange {
  return { ...change, ...(change.syncedPages && { syncedPages: new Set(change.syncedPages) }) };
}

function undoNames({ names }: Transaction): void {
  for (const { directory, name, before } of [...(names?.entries ?? [])].reverse()) directory.set(name, before);
}
