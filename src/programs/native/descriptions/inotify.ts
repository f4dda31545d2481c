import * as C from '../abi/constants.ts';
import { InotifyEvent } from '../abi/structs.ts';
import { E } from '../errno.ts';
import type { FileNode } from '../files/nodes.ts';
import { MOST_INOTIFY_EVENTS } from '../limits.ts';
import { aligned, bytesOf, joined } from '../memory.ts';
import { Description } from './description.ts';

const OVERFLOW = InotifyEvent.encode({ wd: -1, mask: C.IN_Q_OVERFLOW });

interface Details {
  /** The name in the watched directory. It is empty for an event of the watched file itself. */
  readonly name?: string;
  readonly cookie?: number;
  /** Whether the event comes from a descriptor of a name that has been removed. */
  readonly isUnlinked?: boolean;
}

export class Inotify extends Description {
  readonly watched = new Map<FileNode, { readonly id: number; readonly mask: number }>();
  private readonly queue: Uint8Array[] = [];
  private lastId = 0;
  private lastEvent = '';
  private hasOverflowed = false;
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

  report(node: FileNode, event: number, { name = '', cookie = 0, isUnlinked = false }: Details = {}): void {
    const watch = this.watched.get(node);
    if (watch === undefined || !((watch.mask | C.IN_IGNORED) & event & ~C.IN_ISDIR)) return;
    if (isUnlinked && watch.mask & C.IN_EXCL_UNLINK) return;
    const len = name === '' ? 0 : aligned(name.length + 1, InotifyEvent.size);
    const header = InotifyEvent.encode({ wd: watch.id, mask: event, cookie, len });
    this.enqueue(joined([header, bytesOf(name)], header.length + len), `${watch.id} ${event} ${name}`);
    if (watch.mask & C.IN_ONESHOT && event !== C.IN_IGNORED) this.unwatch(watch.id);
  }

  /** As on Linux, an event that equals the last unread one is dropped, and a full queue has one IN_Q_OVERFLOW. */
  private enqueue(event: Uint8Array, key: string): void {
    const isFull = this.queue.length >= MOST_INOTIFY_EVENTS;
    if (isFull ? this.hasOverflowed : this.queue.length > 0 && key === this.lastEvent) return;
    this.queue.push(isFull ? OVERFLOW : event);
    this.hasOverflowed ||= isFull;
    this.lastEvent = isFull ? '' : key;
    this.arrivals += 1;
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
    if (count === 0) return E.EINVAL;
    const events = this.queue.splice(0, count);
    if (events.includes(OVERFLOW)) this.hasOverflowed = false;
    return joined(events);
  }
}
