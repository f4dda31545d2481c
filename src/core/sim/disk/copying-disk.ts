import { type CopyWatcher, copyOf, OF_ENGINE } from '../copy.ts';
import type { Cell, Disk, DiskMap, Log } from './disk-types.ts';

/**
 * A view of a disk that copies every value that is written or read, as a real disk does. Only a write can then change
 * what survives a crash.
 */
export class CopyingDisk implements Disk {
  private readonly disk: Disk;
  private readonly watcher: CopyWatcher;

  constructor(disk: Disk, watcher: CopyWatcher) {
    this.disk = disk;
    this.watcher = watcher;
  }

  get [OF_ENGINE](): true {
    return true;
  }

  cell<T>(name: string, initial: T): Cell<T> {
    return new CopyingCell(this.disk.cell(name, copyOf(initial, this.watcher, 'write')), this.watcher);
  }

  log<Entry>(name: string): Log<Entry> {
    return new CopyingLog(this.disk.log<Entry>(name), this.watcher);
  }

  map<Value, Key extends string | number = string>(name: string): DiskMap<Value, Key> {
    return new CopyingMap(this.disk.map<Value, Key>(name), this.watcher);
  }
}

abstract class CopyingFile<File> {
  protected readonly file: File;
  private readonly watcher: CopyWatcher;

  constructor(file: File, watcher: CopyWatcher) {
    this.file = file;
    this.watcher = watcher;
  }

  get [OF_ENGINE](): true {
    return true;
  }

  protected copyIn<T>(value: T): T {
    return copyOf(value, this.watcher, 'write');
  }

  protected copyOut<T>(value: T): T {
    return copyOf(value, this.watcher, 'read');
  }
}

class CopyingCell<T> extends CopyingFile<Cell<T>> implements Cell<T> {
  get value(): T {
    return this.copyOut(this.file.value);
  }

  set value(value: T) {
    this.file.value = this.copyIn(value);
  }

  get durable(): T {
    return this.copyOut(this.file.durable);
  }

  writeUnforced(value: T): void {
    this.file.writeUnforced(this.copyIn(value));
  }
}

class CopyingLog<Entry> extends CopyingFile<Log<Entry>> implements Log<Entry> {
  get length(): number {
    return this.file.length;
  }

  get firstIndex(): number {
    return this.file.firstIndex;
  }

  get durableLength(): number {
    return this.file.durableLength;
  }

  get survivingLength(): number {
    return this.file.survivingLength;
  }

  at(index: number): Entry | undefined {
    return this.copyOut(this.file.at(index));
  }

  slice(first: number, last: number): readonly Entry[] {
    return this.copyOut(this.file.slice(first, last));
  }

  append(entry: Entry): void {
    this.file.append(this.copyIn(entry));
  }

  appendUnforced(entry: Entry): void {
    this.file.appendUnforced(this.copyIn(entry));
  }

  force(): void {
    this.file.force();
  }

  truncate(length: number): void {
    this.file.truncate(length);
  }

  compact(firstKept: number): void {
    this.file.compact(firstKept);
  }

  prefixHash(length: number): number {
    return this.file.prefixHash(length);
  }
}

class CopyingMap<Value, Key extends string | number>
  extends CopyingFile<DiskMap<Value, Key>>
  implements DiskMap<Value, Key>
{
  get size(): number {
    return this.file.size;
  }

  get(key: Key): Value | undefined {
    return this.copyOut(this.file.get(key));
  }

  has(key: Key): boolean {
    return this.file.has(key);
  }

  set(key: Key, value: Value): void {
    this.file.set(key, this.copyIn(value));
  }

  setUnforced(key: Key, value: Value): void {
    this.file.setUnforced(key, this.copyIn(value));
  }

  delete(key: Key): void {
    this.file.delete(key);
  }

  keys(): IterableIterator<Key> {
    return this.file.keys();
  }

  durable(key: Key): Value | undefined {
    return this.copyOut(this.file.durable(key));
  }
}
