import * as C from '../abi/constants.js';
import { InotifyEvent } from '../abi/structs.js';
import { E } from '../errno.js';
import type { FileNode } from '../files/nodes.js';
import type { Place } from '../files/paths.js';
import type { Scheduler } from '../kernel/scheduler.js';
import { aligned, bytesOf, joined } from '../memory.js';
import { Description } from './description.js';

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
    if (mask & C.IN_MASK_CREATE && this.watched.has(node)) return E.EEXIST;
    const { id = ++this.lastId, mask: previous = 0 } = this.watched.get(node) ?? {};
    this.watched.set(node, { id, mask: mask & C.IN_MASK_ADD ? mask | previous : mask });
    return id;
  }

  unwatch(id: number): number {
    const [node] = [...this.watched].find(([, watch]) => watch.id === id) ?? [];
    if (node === undefined) return E.EINVAL;
    this.report(node, C.IN_IGNORED);
    this.watched.delete(node);
    return 0;
  }

  report(node: FileNode, event: number, name = '', cookie = 0): void {
    const watch = this.watched.get(node);
    if (watch === undefined || !((watch.mask | C.IN_IGNORED) & event & ~C.IN_ISDIR)) return;
    // As on Linux, an event that equals the last unread one is dropped.
    const key = `${watch.id} ${event} ${name}`;
    if ((this.queue.length > 0 && key === this.lastEvent) || this.queue.length >= LONGEST_QUEUE) return;
    const len = name === '' ? 0 : aligned(name.length + 1, InotifyEvent.size);
    const header = InotifyEvent.encode({ wd: watch.id, mask: event, cookie, len });
    this.queue.push(joined([header, bytesOf(name)], header.length + len));
    this.lastEvent = key;
    this.arrivals += 1;
    if (watch.mask & C.IN_ONESHOT && event !== C.IN_IGNORED) this.unwatch(watch.id);
  }

  override events(): number {
    return this.queue.length > 0 ? C.POLLIN : 0;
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
  readonly openFiles = new Set<{ place: Place }>();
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
    if (event === C.IN_MOVED_FROM) this.moves += 1;
    const cookie = event === C.IN_MOVED_FROM || event === C.IN_MOVED_TO ? this.moves : 0;
    for (const instance of this.instances) {
      this.scheduler.hasChanged = true;
      instance.report(directory, event | (node?.type === 'directory' ? C.IN_ISDIR : 0), name, cookie);
      if (node === undefined || event === C.IN_DELETE || event === C.IN_MOVED_TO || event === C.IN_CREATE) continue;
      instance.report(node, event === C.IN_MOVED_FROM ? C.IN_MOVE_SELF : event);
    }
  }

  /** Later events of the files that are open under the old name carry the new one. */
  notifyMoved(from: Place, to: Place): void {
    const moved = { ...to, node: from.node };
    this.notify(from, C.IN_MOVED_FROM);
    this.notify(moved, C.IN_MOVED_TO);
    for (const file of this.openFiles) {
      const { directory, name, node } = file.place;
      if (node === from.node && directory === from.directory && name === from.name) file.place = moved;
    }
  }

  /** Reports that a file has lost one of its names. Its watches end with the last one. */
  notifyUnlinked(node: FileNode): void {
    for (const instance of this.instances) {
      const watch = instance.watched.get(node);
      if (watch === undefined || node.type === 'virtual') continue;
      if (node.type !== 'directory') instance.report(node, C.IN_ATTRIB);
      if (node.nameCount > 0) continue;
      instance.report(node, C.IN_DELETE_SELF);
      instance.unwatch(watch.id);
    }
  }
}
