import { RollingHash } from '../hash.ts';
import type { Log } from './disk-types.ts';
import type { Journal, StoredHandle } from './journal.ts';

/** The undo record for one write to a log. */
type Undo<Entry> =
  | { readonly kind: 'append' }
  | { readonly kind: 'truncate'; readonly removed: readonly Entry[] }
  | { readonly kind: 'compact'; readonly entries: Entry[]; readonly first: number; readonly droppedHash: number };

interface LogCopy<Entry> {
  readonly entries: readonly Entry[];
  readonly first: number;
  readonly droppedHash: number;
}

const EMPTY_LOG: LogCopy<never> = { entries: [], first: 1, droppedHash: 0 };

const APPENDED = { kind: 'append' } as const;

const NOTHING: readonly never[] = [];

/** A write-ahead log on a simulated disk. */
export class StoredLog<Entry> implements Log<Entry>, StoredHandle {
  readonly name: string;
  /**
   * The index of the last log entry. The index is stored in a field because protocols and properties read it several
   * times per event.
   */
  length = 0;
  private readonly journal: Journal;
  private entries: Entry[] = [];
  /** Index of `entries[0]`. */
  firstIndex = 1;
  durableLength = 0;
  survivingLength = 0;
  /** The length of the prefix that the sync in progress will make durable. */
  private syncingPrefix = 0;
  /** The hash of the compacted prefix. The hash is NaN if a snapshot replaced entries that were never in this log. */
  private droppedHash = 0;
  /** For each element of `entries`, the lazily computed hash of the log prefix that ends with that element. */
  private readonly prefixHashes: number[] = [];

  constructor(journal: Journal, name: string) {
    this.journal = journal;
    this.name = name;
  }

  at(index: number): Entry | undefined {
    // V8 treats index -1 as a named property, which would deoptimize all later lookups here.
    return index < this.firstIndex ? undefined : this.entries[index - this.firstIndex];
  }

  slice(first: number, last: number): readonly Entry[] {
    if (!(first >= this.firstIndex && last >= this.firstIndex)) this.checkRange(first, last);
    const from = Math.max(0, first - this.firstIndex);
    const end = Math.min(this.entries.length, last - this.firstIndex + 1);
    if (from >= end) return NOTHING;
    // Most slices have one or two entries, and an array literal avoids a call into the V8 runtime.
    const { entries } = this;
    if (end - from > 2) return entries.slice(from, end);
    return end - from === 1 ? [entries[from]!] : [entries[from]!, entries[from + 1]!];
  }

  /** Throws if the range is invalid or includes compacted entries. Empty ranges and index 0 are allowed. */
  private checkRange(first: number, last: number): void {
    if (!Number.isInteger(first) || !Number.isInteger(last)) {
      const example = `slice(${this.firstIndex}, ${this.length})`;
      throw new TypeError(
        `log ${this.name}: slice takes two inclusive indexes, as in ${example}; got ${first}, ${last}`,
      );
    }
    const missed = Math.max(1, first);
    if (missed >= this.firstIndex || last < missed) return;
    throw new RangeError(
      `log ${this.name}: entry ${missed} was removed by compact; the first remaining entry is ${this.firstIndex}. ` +
        'Read from firstIndex onward, and send a snapshot instead of the compacted entries',
    );
  }

  append(entry: Entry): void {
    this.add(entry, true);
  }

  appendUnforced(entry: Entry): void {
    this.add(entry, false);
  }

  force(): void {
    this.journal.force();
  }

  private add(entry: Entry, forced: boolean): void {
    this.journal.strict?.(entry);
    this.entries.push(entry);
    this.length += 1;
    if (this.journal.record(this, APPENDED, forced)) this.becomeDurable(this.length);
    this.journal.watcher?.appended(this.name, this.length, entry, forced);
  }

  truncate(length: number): void {
    if (length >= this.length) return;
    if (length < this.firstIndex - 1)
      throw new Error(
        `log ${this.name}: cannot truncate to ${length} because entries before ${this.firstIndex} were compacted`,
      );
    const removed = this.entries.splice(length - this.firstIndex + 1);
    this.length = length;
    this.forgetAfter(length);
    this.journal.record(this, { kind: 'truncate', removed } satisfies Undo<Entry>, true);
    this.journal.watcher?.truncated(this.name, length);
  }

  compact(firstKept: number): void {
    if (firstKept <= this.firstIndex) return;
    const undo: Undo<Entry> = {
      kind: 'compact',
      entries: this.entries,
      first: this.firstIndex,
      droppedHash: this.droppedHash,
    };
    const beyond = firstKept > this.length + 1;
    this.droppedHash = this.prefixHash(firstKept - 1);
    this.prefixHashes.splice(0, firstKept - this.firstIndex);
    this.entries = this.entries.slice(firstKept - this.firstIndex);
    this.firstIndex = firstKept;
    this.length = this.lastIndex();
    if (beyond) this.syncingPrefix = this.durableLength = this.survivingLength = 0;
    if (this.journal.record(this, undo, true)) this.becomeDurable(this.length);
    this.journal.watcher?.compacted(this.name, firstKept);
  }

  prefixHash(length: number): number {
    if (length < this.firstIndex - 1 || length > this.length) return Number.NaN;
    const hashes = this.prefixHashes;
    for (let known = hashes.length; known <= length - this.firstIndex; known += 1) {
      hashes.push(extended(known === 0 ? this.droppedHash : hashes[known - 1]!, this.entries[known]));
    }
    return length < this.firstIndex ? this.droppedHash : hashes[length - this.firstIndex]!;
  }

  /** Discards the durability state and cached hashes of entries after `length`. */
  private forgetAfter(length: number): void {
    if (this.durableLength > length) this.durableLength = length;
    if (this.survivingLength > length) this.survivingLength = length;
    if (this.syncingPrefix > length) this.syncingPrefix = length;
    const kept = length - this.firstIndex + 1;
    if (this.prefixHashes.length > kept) this.prefixHashes.length = kept;
  }

  syncStarts(appends?: number): void {
    this.syncingPrefix = appends === undefined ? this.length : this.durableLength + appends;
  }

  syncEnds(): void {
    this.becomeDurable(this.syncingPrefix);
  }

  /** A real sync also persists entries that were falsely acknowledged earlier. */
  private becomeDurable(length: number): void {
    this.durableLength = length;
    if (!this.journal.isLying) this.survivingLength = length;
  }

  settle(): void {}

  undo(data: unknown): void {
    const undo = data as Undo<Entry>;
    if (undo.kind === 'append') {
      this.entries.pop();
      if (this.prefixHashes.length > this.entries.length) this.prefixHashes.pop();
    } else if (undo.kind === 'truncate') {
      this.entries.push(...undo.removed);
    } else {
      this.entries = undo.entries;
      this.firstIndex = undo.first;
      this.droppedHash = undo.droppedHash;
      this.prefixHashes.length = 0;
    }
    this.length = this.lastIndex();
  }

  private lastIndex(): number {
    return this.firstIndex + this.entries.length - 1;
  }

  copy(): unknown {
    return {
      entries: [...this.entries],
      first: this.firstIndex,
      droppedHash: this.droppedHash,
    } satisfies LogCopy<Entry>;
  }

  replace(copy: unknown): void {
    const { entries, first, droppedHash } = (copy as LogCopy<Entry> | undefined) ?? EMPTY_LOG;
    this.entries = [...entries];
    this.firstIndex = first;
    this.droppedHash = droppedHash;
    this.prefixHashes.length = 0;
    this.length = this.lastIndex();
    this.recovered();
  }

  /** Resets the state after a crash, when all remaining entries are durable. */
  recovered(): void {
    this.durableLength = this.length;
    this.survivingLength = this.length;
    this.syncingPrefix = this.length;
  }
}

/** Extends a prefix hash by one entry. An unknown hash (NaN) stays unknown. */
function extended(prefixHash: number, entry: unknown): number {
  if (Number.isNaN(prefixHash)) return Number.NaN;
  const hash = new RollingHash();
  hash.foldInteger(prefixHash);
  hash.foldValue(entry);
  return hash.toNumber();
}
