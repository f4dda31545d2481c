import { isEqual } from '../plain-data.ts';
import type { DiskMap } from './disk-types.ts';
import type { Journal, StoredHandle } from './journal.ts';

interface MapWrite<Value, Key> {
  readonly key: Key;
  readonly before: Value | undefined;
  readonly after: Value | undefined;
}

/** A key-value table on a simulated disk. */
export class StoredMap<Value, Key extends string | number = string> implements DiskMap<Value, Key>, StoredHandle {
  readonly name: string;
  private readonly journal: Journal;
  private readonly current = new Map<Key, Value>();
  private readonly durableValues = new Map<Key, Value>();

  constructor(journal: Journal, name: string) {
    this.journal = journal;
    this.name = name;
  }

  get size(): number {
    return this.current.size;
  }

  get(key: Key): Value | undefined {
    return this.current.get(key);
  }

  has(key: Key): boolean {
    return this.current.has(key);
  }

  keys(): IterableIterator<Key> {
    return this.current.keys();
  }

  durable(key: Key): Value | undefined {
    return this.durableValues.get(key);
  }

  set(key: Key, value: Value): void {
    this.write(key, value, true);
  }

  setUnforced(key: Key, value: Value): void {
    this.write(key, value, false);
  }

  delete(key: Key): void {
    this.write(key, undefined, true);
  }

  private write(key: Key, after: Value | undefined, forced: boolean): void {
    const before = this.current.get(key);
    if (after === before || isEqual(after, before)) {
      if (forced) this.force(key);
      return;
    }
    this.journal.strict?.(after);
    put(this.current, key, after);
    this.journal.record(this, { key, before, after } satisfies MapWrite<Value, Key>, forced);
    this.journal.watcher?.mapWritten(this.name, key, after);
  }

  private force(key: Key): void {
    this.journal.forceWritesTo(this, (data) => (data as MapWrite<Value, Key>).key === key);
  }

  undo(data: unknown): void {
    const { key, before } = data as MapWrite<Value, Key>;
    put(this.current, key, before);
  }

  settle(data: unknown): void {
    const { key, after } = data as MapWrite<Value, Key>;
    put(this.durableValues, key, after);
  }

  copy(): unknown {
    return new Map(this.current);
  }

  replace(copy: unknown): void {
    this.durableValues.clear();
    for (const [key, value] of (copy as Map<Key, Value> | undefined) ?? []) this.durableValues.set(key, value);
    this.recovered();
  }

  /** Reloads the map after a crash. Keys are in the order in which they became durable, as in a real file. */
  recovered(): void {
    this.current.clear();
    for (const [key, value] of this.durableValues) this.current.set(key, value);
  }
}

function put<Value, Key>(map: Map<Key, Value>, key: Key, value: Value | undefined): void {
  if (value === undefined) map.delete(key);
  else map.set(key, value);
}
