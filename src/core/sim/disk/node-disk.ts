import type { RandomStream } from '../random/random.ts';
import { DamagedRecords } from './damaged-records.ts';
import { type DiskDamage, DiskHealth } from './disk-health.ts';
import type { Cell, Disk, DiskMap, Log } from './disk-types.ts';
import type { DiskDevice, FileStore } from './file-store.ts';
import { Journal, type StoredHandle } from './journal.ts';
import { StoredCell } from './stored-cell.ts';
import { StoredLog } from './stored-log.ts';
import { StoredMap } from './stored-map.ts';

/** A node's disk. The disk and its handles persist across the node's incarnations. */
export class NodeDisk implements Disk {
  readonly journal: Journal;
  private readonly handles = new Map<string, StoredHandle>();
  readonly health = new DiskHealth();
  private readonly damaged = new DamagedRecords();
  private backup: ReadonlyMap<string, unknown> | null = null;
  readonly files: StoredHandle[] = [];
  /** The files that track how much of their content a sync covers. */
  readonly synced: StoredHandle[] = [];
  fileStore: FileStore | null = null;
  /** Called just before a crash changes the files of `fileStore`. The result is called just after. */
  watchesCrash: (() => () => void) | null = null;

  constructor(instant: boolean) {
    this.journal = new Journal(instant);
  }

  cell<T>(name: string, initial: T): Cell<T> {
    const known = this.known(name, StoredCell<T>);
    if (known !== undefined) return known;
    // Mutating the initial value would bypass the journal, so the change would wrongly survive a crash.
    this.journal.freeze?.(initial);
    return this.add(new StoredCell<T>(this.journal, name, initial));
  }

  log<Entry>(name: string): Log<Entry> {
    return this.known(name, StoredLog<Entry>) ?? this.add(new StoredLog<Entry>(this.journal, name));
  }

  map<Value, Key extends string | number = string>(name: string): DiskMap<Value, Key> {
    return this.known(name, StoredMap<Value, Key>) ?? this.add(new StoredMap<Value, Key>(this.journal, name));
  }

  mount<Store extends FileStore>(
    create: (device: DiskDevice) => Store,
    node: Omit<DiskDevice, 'journal' | 'health'>,
  ): Store {
    this.fileStore ??= this.add(create({ ...node, journal: this.journal, health: this.health }));
    return this.fileStore as Store;
  }

  /** Looks up a file by name, for properties and reports that do not know its kind. */
  handle(name: string): StoredHandle | undefined {
    return this.handles.get(name);
  }

  /** Discards all but the first `kept` unsynced writes and returns the number lost. */
  crash(kept = 0): number {
    return this.journal.crash(this.files, kept);
  }

  /** Takes a backup of the written contents, replacing any earlier backup. */
  backUp(): void {
    this.backup = new Map(this.files.map((file) => [file.name, file.copy()]));
  }

  /**
   * Replaces the disk's contents with the latest backup or empties the disk, and returns which of the two happened. If
   * there is no backup, the disk is emptied.
   */
  exchange(what: 'empty' | 'backup'): 'empty' | 'backup' {
    const backup = what === 'empty' ? null : this.backup;
    for (const file of this.files) file.replace(backup?.get(file.name));
    this.forgetDamage();
    return backup === null ? 'empty' : 'backup';
  }

  /** Corrupts either the last durable record of a log or a random durable record. */
  flipBits(where: 'tail' | 'random', random: RandomStream): DiskDamage | null {
    const files = this.files.filter((file) => file !== this.fileStore);
    const damage = this.damaged.add(files, where, random);
    this.health.damage ??= damage;
    return damage;
  }

  /** Verifies the checksums, as a process does when it starts. */
  findDamage(): readonly DiskDamage[] {
    return this.health.damage === null ? [] : this.damaged.find();
  }

  forgetDamage(): void {
    this.health.damage = null;
    this.damaged.clear();
  }

  private known<H extends StoredHandle>(name: string, kind: new (...args: never[]) => H): H | undefined {
    const handle = this.handles.get(name);
    if (handle !== undefined && !(handle instanceof kind)) {
      throw new Error(`disk: the name '${name}' is already used for a different kind of file`);
    }
    return handle;
  }

  private add<H extends StoredHandle>(handle: H): H {
    this.handles.set(handle.name, handle);
    this.files.push(handle);
    if ((handle as StoredHandle).syncEnds !== undefined) this.synced.push(handle);
    return handle;
  }
}
