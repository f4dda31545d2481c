import type { EntryLabel, NodeLabel, PicturedNode } from '../../core/protocol/picture.ts';
import type { NodeNames } from '../../core/runner/recording/node-names.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import type { StoredHandle } from '../../core/sim/disk/journal.ts';
import { StoredCell } from '../../core/sim/disk/stored-cell.ts';
import { StoredLog } from '../../core/sim/disk/stored-log.ts';
import { StoredMap } from '../../core/sim/disk/stored-map.ts';
import type { NodeId } from '../../core/sim/message.ts';
import { isEqual } from '../../core/sim/plain-data.ts';
import type { Simulation } from '../../core/sim/simulation.ts';
import type { Status } from '../../core/sim/world.ts';
import { valueInWords } from '../counterexample/states.ts';
import { CommittedPrefix } from './committed-prefix.ts';
import type { Painter } from './painter.ts';
import { Dictionary, Recording } from './recording.ts';
import type { Actor } from './tracks.ts';

type Fields<T> = Record<string, Recording<T>>;

interface StoredField {
  readonly name: string;
  readonly key: string | number | undefined;
  readonly track: Recording<unknown>;
}

/** The kinds of trace rows after which a disk may hold different data. */
const DISK_ROWS: ReadonlySet<string> = new Set([
  'cell',
  'map',
  'append',
  'truncate',
  'compact',
  'durable',
  'crash',
  'restart',
]);

/** The log to draw, which all followers share. With `anyName`, the first append sets the name. */
interface DrawnLog {
  name: string | null;
  readonly anyName: boolean;
  /** The entries that any server has committed, by index. */
  readonly committed: Map<number, unknown>;
}

/** Records the state of one node after each event that affects it. */
export class Follower {
  readonly name: string;
  readonly epoch = new Recording<number>();
  /** The node's state at the latest sample. */
  readonly pictured: { -readonly [K in keyof PicturedNode]: PicturedNode[K] };
  private readonly simulation: Simulation;
  private readonly node: NodeId;
  private readonly isServer: boolean;
  private readonly names: NodeNames;
  private readonly painter: Painter;
  private readonly log: DrawnLog;
  private readonly up = new Recording<PicturedNode['state']>();
  private readonly isByzantine = new Recording<boolean>();
  private readonly role = new Recording<string>();
  private readonly label = new Recording<NodeLabel>();
  private readonly status: Fields<unknown> = {};
  /** The cells and map entries, by the name under which they are shown. Null if the protocol labels its nodes. */
  private readonly stored: Map<string, StoredField> | null;
  private readonly timers: Fields<number | null> = {};
  private readonly atRisk = new Recording<readonly string[]>();
  private readonly length = new Recording<number>();
  private readonly durable = new Recording<number>();
  private readonly first = new Recording<number>();
  private readonly committed = new Recording<number>();
  private readonly prefix: CommittedPrefix;
  private readonly progress: Record<string, Record<'nextIndex' | 'matchIndex', Recording<number | null>>> = {};
  private readonly cells: (Recording<number> | null)[] = [];
  private readonly entries = new Dictionary<EntryLabel>();
  /** The stored entries that their cells are known to show, by index. */
  private readonly reloaded = new Map<number, unknown>();
  private observedCommit = 0;
  private isDiskChanged = true;
  /** True after a crash or restart. Either event can change the stored data without a trace row for each change. */
  private isLogReplaced = false;

  constructor(simulation: Simulation, node: NodeId, names: NodeNames, painter: Painter, log: DrawnLog) {
    this.simulation = simulation;
    this.node = node;
    this.name = simulation.nameOf(node);
    this.isServer = simulation.servers.includes(node);
    this.names = names;
    this.painter = painter;
    this.log = log;
    this.prefix = new CommittedPrefix(log.committed);
    this.stored = painter.definition.node === undefined ? new Map() : null;
    this.pictured = {
      name: this.name,
      state: 'down',
      isByzantine: false,
      role: '',
      epoch: 0,
      status: null,
      plays: (role) => simulation.plays(node, role),
      durable: (name, key) => this.durableValue(name, key),
      unsynced: (name) => this.unsyncedEntries(name),
    };
  }

  /** Processes one of the node's trace rows. `count` is the number of rows up to and including it. */
  onRow(count: number, row: TraceRow): void {
    const { kind } = row;
    if (DISK_ROWS.has(kind)) this.isDiskChanged = true;
    if (kind === 'append' && this.log.anyName) this.log.name ??= String(row.name);
    if (kind === 'append' && row.name === this.log.name) this.setEntry(count, Number(row.index), row.entry);
    else if (kind === 'cell' || kind === 'map') this.onWrite(count, row);
    else if (kind === 'commit' || (kind === 'apply' && this.log.anyName)) this.observedCommit = Number(row.index);
    else if (kind === 'restore') this.onSnapshot(count, Number(row.index));
    else if (kind === 'crash' || kind === 'restart') {
      this.isLogReplaced = true;
      if (kind === 'crash') this.observedCommit = 0;
    }
  }

  private onWrite(count: number, { kind, name, key, value }: TraceRow): void {
    if (this.stored === null) return;
    const shown = kind === 'map' ? `${name}[${key}]` : String(name);
    const field = this.stored.getOrInsertComputed(shown, () => ({
      name: String(name),
      key: key as StoredField['key'],
      track: new Recording(),
    }));
    field.track.set(count, this.painter.withNotation(value));
  }

  /** A snapshot replaces the node's uncommitted entries, which may differ from the entries that the snapshot covers. */
  private onSnapshot(count: number, last: number): void {
    const committed = this.committed.values.at(-1) ?? 0;
    for (const cell of this.cells.slice(committed, last)) cell?.set(count, -1);
    this.reloaded.clear();
    this.observedCommit = last;
    this.prefix.onSnapshot(last);
  }

  /** Records the node's current state. Returns true if the node is a server and its state, role or status changed. */
  sample(row: number): boolean {
    const { simulation, node, pictured } = this;
    pictured.state = simulation.isDown(node) ? 'down' : simulation.isPaused(node) ? 'paused' : 'up';
    const isStateChanged = this.up.set(row, pictured.state);
    if (!this.isServer) return false;
    pictured.isByzantine = simulation.isLying(node);
    pictured.role = simulation.roleOf(node);
    pictured.epoch = simulation.epochOf(node);
    const isChanged = [
      isStateChanged,
      this.isByzantine.set(row, pictured.isByzantine),
      this.role.set(row, pictured.role),
      this.epoch.set(row, pictured.epoch),
      this.sampleStatus(row),
    ].includes(true);
    const { status } = pictured;
    for (const { name, active, deadline } of simulation.timersOf(node)) {
      this.timers[name] ??= new Recording();
      this.timers[name].set(row, active && status !== null ? deadline : null);
    }
    if (status !== null) {
      if (isChanged || this.isDiskChanged) this.label.set(row, this.painter.node(pictured));
      this.committed.set(row, this.painter.committed(status) ?? this.observedCommit);
    }
    if (this.isDiskChanged) this.sampleDisk(row);
    this.prefix.onCommit(this.committed.values.at(-1) ?? 0);
    this.sampleProgress(row);
    return isChanged;
  }

  /** Call this after all affected nodes have been sampled, because it depends on what the others have committed. */
  sampleCommittedPrefix(row: number): void {
    this.prefix.sample(row, this.length.values.at(-1) ?? 0);
  }

  private sampleProgress(row: number): void {
    const { process } = this.simulation.core.machines[this.node]!;
    const current = process === null ? [] : this.painter.progress(process);
    for (const { follower } of current) {
      this.progress[follower] ??= { nextIndex: new Recording(), matchIndex: new Recording() };
    }
    for (const [name, tracks] of Object.entries(this.progress)) {
      const progress = current.find(({ follower }) => follower === name);
      tracks.nextIndex.set(row, progress?.nextIndex ?? null);
      tracks.matchIndex.set(row, progress?.matchIndex ?? null);
    }
  }

  private sampleStatus(row: number): boolean {
    const before = this.pictured.status;
    const status = this.names.within(this.simulation.statusOf(this.node)) as Status | null;
    if (isEqual(status, before)) return false;
    this.pictured.status = status;
    if (status === null) return true;
    for (const name in this.status) if (!(name in status)) this.status[name]!.set(row, undefined);
    for (const name in status) {
      this.status[name] ??= new Recording();
      this.status[name].set(row, this.painter.withNotation(status[name]));
    }
    return true;
  }

  private sampleDisk(row: number): void {
    const disk = this.simulation.diskOf(this.node);
    const { unsynced, claimedWrites } = disk.journal;
    this.atRisk.set(row, unsynced + claimedWrites === 0 ? [] : disk.files.flatMap((file) => this.lostInCrash(file)));
    const log = this.log.name === null ? undefined : disk.handle(this.log.name);
    if (log instanceof StoredLog) {
      this.length.set(row, log.length);
      this.durable.set(row, log.survivingLength);
      this.first.set(row, log.firstIndex);
      if (this.isLogReplaced) this.reloadLog(row, log);
    }
    for (const { name, key, track } of this.isLogReplaced ? (this.stored?.values() ?? []) : []) {
      // After a restart, the node may already have overwritten what survived the crash.
      const value = this.painter.withNotation(this.currentValue(name, key));
      if (!isEqual(value, track.values.at(-1))) track.set(row, value);
    }
    this.isDiskChanged = false;
    this.isLogReplaced = false;
  }

  /** Most entries are the same as after the previous crash or restart, and labelling them again would be slow. */
  private reloadLog(row: number, log: StoredLog<unknown>): void {
    for (let index = log.firstIndex; index <= log.length; index += 1) {
      const entry = log.at(index);
      if (this.reloaded.has(index) && this.reloaded.get(index) === entry) continue;
      this.setEntry(row, index, this.names.within(entry));
      this.reloaded.set(index, entry);
    }
  }

  private currentValue(name: string, key: string | number | undefined): unknown {
    const file = this.simulation.diskOf(this.node).handle(name);
    if (file instanceof StoredCell) return this.names.of(name, file.value);
    if (!(file instanceof StoredMap)) return undefined;
    // The trace has every key as a string, even if the node uses a number.
    const isNumber = !file.has(key) && String(Number(key)) === key;
    return this.names.within(file.get(isNumber ? Number(key) : key));
  }

  private durableValue(name: string, key: string | number | undefined): unknown {
    const file = this.simulation.diskOf(this.node).handle(name);
    if (file instanceof StoredLog) {
      if (key === undefined) return file.survivingLength;
      return Number(key) > file.survivingLength ? undefined : this.names.within(file.at(Number(key)));
    }
    if (file instanceof StoredCell) return this.names.of(name, file.durable);
    return file instanceof StoredMap ? this.names.within(file.durable(key)) : undefined;
  }

  private unsyncedEntries(name: string): readonly unknown[] {
    const file = this.simulation.diskOf(this.node).handle(name);
    if (!(file instanceof StoredLog)) return [];
    const { length, survivingLength } = file;
    return Array.from({ length: length - survivingLength }, (_, at) =>
      this.names.within(file.at(survivingLength + 1 + at)),
    );
  }

  /** Describes the writes to a file that a crash would lose. */
  private lostInCrash(file: StoredHandle): readonly string[] {
    const { name } = file;
    if (file instanceof StoredLog) {
      const { length, survivingLength } = file;
      if (survivingLength >= length) return [];
      const lost = length - survivingLength === 1 ? `entry ${length}` : `entries ${survivingLength + 1} to ${length}`;
      return [`${name}: ${lost}`];
    }
    if (file instanceof StoredCell) {
      const values = [file.value, file.durable];
      if (values[0] === values[1]) return [];
      // A cell can hold a snapshot of the whole state, which is slow to format and too long to read.
      if (!values.every((value) => countFields(value, SHORT_VALUE) <= SHORT_VALUE))
        return [`${name}: its latest value`];
      const [now, kept] = values.map((value) => valueInWords(this.painter.withNotation(this.names.of(name, value))));
      return now === kept ? [] : [`${name}: ${now} reverts to ${kept}`];
    }
    if (!(file instanceof StoredMap)) return [];
    for (const key of file.keys()) if (file.durable(key) !== file.get(key)) return [`${name}: its latest values`];
    return [];
  }

  private setEntry(row: number, index: number, entry: unknown): void {
    const label = this.painter.entry(entry);
    this.reloaded.delete(index);
    this.prefix.onEntry(index, entry);
    while (this.cells.length < index) this.cells.push(null);
    this.cells[index - 1] ??= new Recording();
    this.cells[index - 1]!.set(row, this.entries.numberOf(`${label.colour} ${label.text} ${label.title}`, label));
  }

  actor(fixedRole: string | null): Actor {
    const { name, isServer, up, isByzantine, role, epoch, label, status, timers, atRisk } = this;
    const { length, durable, first, committed, prefix, progress, cells, entries } = this;
    const indexes = { length, durable, first, committed, committedAnywhere: prefix.track, progress };
    const log = length.at.length === 0 ? null : { ...indexes, cells, entries: entries.values };
    const stored =
      this.stored === null
        ? undefined
        : Object.fromEntries([...this.stored].map(([shown, { track }]) => [shown, track]));
    return { name, isServer, fixedRole, up, isByzantine, role, epoch, label, status, stored, timers, log, atRisk };
  }
}

/** The number of fields up to which a stored value is shown in full. */
const SHORT_VALUE = 16;

/** Counts the fields of a value at any depth, and stops soon after the count exceeds `limit`. */
function countFields(value: unknown, limit: number): number {
  if (typeof value !== 'object' || value === null) return 0;
  let count = 0;
  for (const field of Array.isArray(value) ? value : Object.values(value)) {
    if (count > limit) break;
    count += 1 + countFields(field, limit - count - 1);
  }
  return count;
}
