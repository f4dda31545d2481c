import type { NodeDisk } from '../../sim/disk/node-disk.js';
import { StoredCell } from '../../sim/disk/stored-cell.js';
import type { Listener } from '../../sim/listening/listener.js';
import type { Message, NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';

/** A value and its contents at the time when it was sent or written. */
interface Snapshot {
  readonly value: object;
  readonly json: string;
}

/**
 * How many characters of messages and stored values are watched. A snapshot costs several times as much as an event, so a
 * sweep watches only the start of a run.
 */
export const WATCH_LIMITS = { sweep: 100_000, replay: 20_000_000 } as const;
const WARNINGS_AT_MOST = 3;
const REMEDY = 'Run with --strict to find the line';

/**
 * Detects objects that a node modifies after sending or storing them. The simulator does not copy objects, so such a
 * change reaches the receiver without a message, or survives a crash without a write. Unlike strict mode, the watch
 * does not change the run.
 */
export class MutationWatch implements Listener {
  private readonly world: () => World;
  /** The first warning about each type of message and each file. */
  private readonly found = new Map<string, string>();
  private readonly sent = new WeakMap<Message, Snapshot & { inFlight: number }>();
  /** The stored objects, by node, file and key. */
  private readonly stored = new Map<string, Snapshot & { readonly node: NodeId; readonly file: string }>();
  private readonly knownFiles = new WeakSet<object>();
  private charactersLeft: number;

  /** @param world returns the simulation, which is created after its listeners */
  constructor(world: () => World, limit: number) {
    this.charactersLeft = limit;
    this.world = world;
  }

  get warnings(): readonly string[] {
    return [...this.found.values()].slice(0, WARNINGS_AT_MOST);
  }

  onSend(from: NodeId, _to: NodeId, message: Message): void {
    if (this.charactersLeft < 0) return;
    this.noteInitialValues(from);
    const earlier = this.sent.get(message);
    if (earlier !== undefined && earlier.inFlight > 0) this.checkMessage(from, message);
    const snapshot = this.snapshotOf(message);
    if (snapshot === null) this.sent.delete(message);
    else this.sent.set(message, { ...snapshot, inFlight: Math.max(0, earlier?.inFlight ?? 0) + 1 });
  }

  onDeliver(from: NodeId, to: NodeId, message: Message): void {
    if (this.charactersLeft < 0) return;
    this.noteInitialValues(to);
    this.checkMessage(from, message);
    this.onDrop(from, to, message);
  }

  onDrop(_from: NodeId, _to: NodeId, message: Message): void {
    const snapshot = this.sent.get(message);
    if (snapshot !== undefined) snapshot.inFlight -= 1;
  }

  onTimeout(node: NodeId): void {
    if (this.charactersLeft >= 0) this.noteInitialValues(node);
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    this.store(node, name, '', value);
  }

  onMap(node: NodeId, name: string, key: string | number, value: unknown): void {
    this.store(node, name, key, value);
  }

  onAppend(node: NodeId, name: string, index: number, entry: unknown): void {
    this.store(node, name, index, entry);
  }

  onEnd(): void {
    if (this.stored.size === 0) return;
    for (const place of this.stored.keys()) this.checkStored(place);
    this.stored.clear();
  }

  /** A cell's initial value is never written, so no callback reports it. */
  private noteInitialValues(node: NodeId): void {
    if (!this.world().servers.includes(node)) return;
    for (const file of (this.world().diskOf(node) as NodeDisk).files) {
      if (!(file instanceof StoredCell) || this.knownFiles.has(file)) continue;
      this.knownFiles.add(file);
      this.store(node, file.name, '', file.value);
    }
  }

  private store(node: NodeId, file: string, key: string | number, value: unknown): void {
    if (this.charactersLeft < 0) {
      // Later writes are not tracked, so the remaining snapshots would become stale.
      this.onEnd();
      return;
    }
    const place = `${node} ${file} ${key}`;
    this.checkStored(place);
    const snapshot = this.snapshotOf(value);
    if (snapshot === null) this.stored.delete(place);
    else this.stored.set(place, { ...snapshot, node, file });
  }

  private checkStored(place: string): void {
    const snapshot = this.stored.get(place);
    if (snapshot === undefined || this.found.has(`file ${snapshot.file}`) || !hasChanged(snapshot)) return;
    this.found.set(
      `file ${snapshot.file}`,
      `an object in '${snapshot.file}' on the disk of ${this.world().nameOf(snapshot.node)} was modified in place, ` +
        `so the change survives a crash without being written. Write a modified copy instead. ${REMEDY}`,
    );
  }

  private checkMessage(from: NodeId, message: Message): void {
    const snapshot = this.sent.get(message);
    if (snapshot === undefined || this.found.has(`message ${message.type}`) || !hasChanged(snapshot)) return;
    this.found.set(
      `message ${message.type}`,
      `a ${message.type} message from ${this.world().nameOf(from)} was modified after it was sent, so its receiver ` +
        `got different contents. Copy objects that the sender or a receiver modifies later. ${REMEDY}`,
    );
  }

  private snapshotOf(value: unknown): Snapshot | null {
    if (typeof value !== 'object' || value === null) return null;
    const json = jsonOf(value);
    this.charactersLeft -= json.length;
    return { value, json };
  }
}

function hasChanged({ value, json }: Snapshot): boolean {
  return jsonOf(value) !== json;
}

/** Outside strict mode, protocols may send sets, maps and even circular data. */
function jsonOf(value: object): string {
  try {
    return JSON.stringify(value, (_, each) =>
      each instanceof Set || each instanceof Map ? [...each] : typeof each === 'bigint' ? String(each) : each,
    );
  } catch {
    return '';
  }
}
