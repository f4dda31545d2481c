/**
 * A node's persistent storage, which consists of cells, logs and maps. Every handle has two layers: the written state,
 * which the node reads, and the durable state, which survives a crash. Only a write changes a stored value.
 * Outgoing messages do not wait for `…Unforced` writes to become durable (see the unforced log records of Gray &
 * Lamport). An ordinary write of an equal value stores nothing, but it forces the write that stored that value.
 */
export interface Disk {
  /** Opens a metadata file that holds one value. The same name refers to the same cell in every incarnation. */
  cell<T>(name: string, initial: T): Cell<T>;
  /** Opens a write-ahead log. Its first entry has index 1. */
  log<Entry>(name: string): Log<Entry>;
  /** Opens a key-value table. */
  map<Value, Key extends string | number = string>(name: string): DiskMap<Value, Key>;
}

/**
 * A file that holds one value and is accessed like a field. Messages sent after a write are held until the write is
 * durable.
 */
export interface Cell<T> {
  value: T;
  /** The value that would survive a crash now. */
  readonly durable: T;
  writeUnforced(value: T): void;
}

/** A write-ahead log whose entries are numbered from 1. */
export interface Log<Entry> {
  /** The index of the last entry, including compacted entries, or 0 if nothing has been appended. */
  readonly length: number;
  /** The index of the first entry not removed by `compact`, or `length + 1` if no entries remain. */
  readonly firstIndex: number;
  /** The number of entries that the disk reports as durable. */
  readonly durableLength: number;
  /**
   * The number of log entries that would survive a crash now. This number is less than `durableLength` if the disk
   * falsely acknowledges syncs. Only checkers should use this value, because a real node cannot know it.
   */
  readonly survivingLength: number;
  /** Returns the entry at an index from 1 to `length`, or undefined if the index is out of range or was compacted. */
  at(index: number): Entry | undefined;
  /**
   * Returns the entries from `first` to `last` inclusive, stopping at the end of the log.
   * @throws RangeError if `compact` has removed any of them (check `firstIndex` first)
   */
  slice(first: number, last: number): readonly Entry[];
  append(entry: Entry): void;
  appendUnforced(entry: Entry): void;
  /** Forces all earlier unforced writes, so that later messages wait until they are durable. */
  force(): void;
  /** Removes the tail of the log, keeping indexes 1 to `length`. */
  truncate(length: number): void;
  /**
   * Removes the log entries before `firstKept`. If that index is past the end, the log becomes empty and the next
   * appended entry gets that index.
   */
  compact(firstKept: number): void;
  /**
   * Returns a 53-bit hash of entries 1 to `length`, for comparing log prefixes. Returns NaN if some of those entries
   * were never in this log.
   */
  prefixHash(length: number): number;
}

/** A key-value table that preserves insertion order. Keys are strings or numbers, and 1 and '1' are different keys. */
export interface DiskMap<Value, Key extends string | number = string> {
  readonly size: number;
  get(key: Key): Value | undefined;
  has(key: Key): boolean;
  set(key: Key, value: Value): void;
  setUnforced(key: Key, value: Value): void;
  delete(key: Key): void;
  /** Returns the keys in insertion order. */
  keys(): IterableIterator<Key>;
  /** Returns the value for this key that would survive a crash now. */
  durable(key: Key): Value | undefined;
}
