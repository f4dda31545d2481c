import { E } from '../errno.js';
import type { FileNode } from '../files/nodes.js';
import type { Place } from '../files/paths.js';
import type { Scheduler } from '../kernel/scheduler.js';
import { bytesOf, ints, joined } from '../memory.js';
import { Description, IN } from './description.js';

/** The events that are reported. Opening and reading a file are not. */
export const CHANGE = {
  modify: 2,
  attributes: 4,
  closeAfterWrite: 8,
  movedFrom: 0x40,
  movedTo: 0x80,
  create: 0x100,
  remove: 0x200,
} as const;
const [REMOVED_ITSELF, MOVED_ITSELF, IGNORED, ADD, IS_DIRECTORY] = [0x400, 0x800, 0x8000, 0x20000000, 0x40000000];
const LONGEST_QUEUE = 16_384;

export class Inotify extends Description {
  readonly watched = new Map<FileNode, { readonly id: number; readonly mask: number }>();
  private readonly queue: Uint8Array[] = [];
  private lastId = 0;
  private lastEvent = '';
  private arrivals = 0;

  get label(): string {
    return 'anon_inode:inotify';
  }

  watch(node: FileNode, mask: number): number {
    const { id = ++this.lastId, mask: previous = 0 } = this.watched.get(node) ?? {};
    this.watched.set(node, { id, mask: mask & ADD ? mask | previous : mask });
    return id;
  }

  unwatch(id: number): number {
    const [node] = [...this.watched].find(([, watch]) => watch.id === id) ?? [];
    if (node === undefined) return E.EINVAL;
    this.report(node, IGNORED);
    this.watched.delete(node);
    return 0;
  }

  report(node: FileNode, event: number, name = '', cookie = 0): void {
    const watch = this.watched.get(node);
    if (watch === undefined || !((watch.mask | IGNORED) & event & ~IS_DIRECTORY)) return;
    // As on Linux, an event that equals the last unread one is dropped.
    const key = `${watch.id} ${event} ${name}`;
    if ((this.queue.length > 0 && key === this.lastEvent) || this.queue.length >= LONGEST_QUEUE) return;
    const length = name === '' ? 0 : (name.length + 16) & ~15;
    this.queue.push(joined([ints(watch.id, event, cookie, length), bytesOf(name)], 16 + length));
    this.lastEvent = key;
    this.arrivals += 1;
  }

  override events(): number {
    return this.queue.length > 0 ? IN : 0;
  }

  override get inputEdge(): number {
    return this.arrivals;
  }

  override get unreadBytes(): number {
    return joined(this.queue).length;
  }

  override read(limit: number): Uint8Array | number {
    if (this.queue.length === 0) return E.EAGAIN;
    let [count, length] = [0, 0];
    while (count < this.queue.length && length + this.queue[count]!.length <= limit)
      length += this.queue[count++]!.length;
    return count === 0 ? E.EINVAL : joined(this.queue.splice(0, count));
  }
}

/** The inotify instances of one node. */
export class Watches {
  private readonly scheduler: Scheduler;
  private instances: readonly Inotify[] = [];
  private moves = 0;

  constructor(scheduler: Scheduler) {
    this.scheduler = scheduler;
  }

  create(): Inotify {
    const instance = new Inotify();
    this.instances = [...this.instances.filter(({ references }) => references > 0), instance];
    return instance;
  }

  notify({ directory, name, node }: Place, event: number): void {
    if (event === CHANGE.movedFrom) this.moves += 1;
    const cookie = event === CHANGE.movedFrom || event === CHANGE.movedTo ? this.moves : 0;
    for (const instance of this.instances) {
      this.scheduler.hasChanged = true;
      instance.report(directory, event | (node?.type === 'directory' ? IS_DIRECTORY : 0), name, cookie);
      const watch = node && instance.watched.get(node);
      if (watch === undefined || node === undefined) continue;
      if (event === CHANGE.remove) {
        instance.report(node, REMOVED_ITSELF);
        instance.unwatch(watch.id);
      } else if (event !== CHANGE.movedTo) instance.report(node, event === CHANGE.movedFrom ? MOVED_ITSELF : event);
    }
  }
}
