/** Turns changes to files into inotify events, in the order in which Linux reports them. */

import * as C from '../abi/constants.ts';
import { Inotify } from '../descriptions/inotify.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { FileNode } from './nodes.ts';
import type { Place } from './paths.ts';

/** An open file. Its place is the name under which it was opened, which follows renames. */
export interface NameHolder {
  place: Place;
}

const withType = (event: number, node: FileNode | undefined) => event | (node?.type === 'directory' ? C.IN_ISDIR : 0);
const isSame = (a: Place, b: Place) => a.node === b.node && a.directory === b.directory && a.name === b.name;

/** The inotify instances of one node. */
export class Watches {
  private readonly holders = new Set<NameHolder>();
  private readonly kernel: Kernel;
  private instances: readonly Inotify[] = [];
  private moves = 0;

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  create(): Inotify {
    const instance = new Inotify();
    this.instances = [...this.instances.filter(({ references }) => references > 0), instance];
    return instance;
  }

  /** Reports an event to the watches of the directory, and then to those of the file. */
  onChanged({ directory, name, node }: Place, event: number, isUnlinked = false): void {
    if (directory !== node) this.report(directory, withType(event, node), { name, isUnlinked });
    if (node !== undefined) this.report(node, withType(event, node), { isUnlinked });
  }

  /** Like `onChanged`, for the events of a descriptor, which IN_EXCL_UNLINK can suppress. */
  onUsed({ place }: NameHolder, event: number): void {
    if (this.instances.length === 0) return;
    const { directory, name, node } = place;
    this.onChanged(place, event, directory.type === 'directory' && directory.get(name) !== node);
  }

  onCreated({ directory, name, node }: Place): void {
    this.report(directory, withType(C.IN_CREATE, node), { name });
  }

  onLinkCountChanged(node: FileNode): void {
    this.report(node, withType(C.IN_ATTRIB, node));
  }

  onRemoved(place: Place): void {
    const { directory, name, node } = place;
    if (node!.type !== 'directory') this.onLinkCountChanged(node!);
    this.endIfUnused(place);
    this.report(directory, withType(C.IN_DELETE, node), { name });
  }

  /** @param to the new name, with the file that it has replaced */
  onMoved(from: Place, to: Place): void {
    const node = from.node!;
    const cookie = ++this.moves;
    this.report(from.directory, withType(C.IN_MOVED_FROM, node), { name: from.name, cookie });
    this.report(to.directory, withType(C.IN_MOVED_TO, node), { name: to.name, cookie });
    if (to.node !== undefined) this.onLinkCountChanged(to.node);
    this.report(node, C.IN_MOVE_SELF);
    for (const holder of this.holders) if (isSame(holder.place, from)) holder.place = { ...to, node };
    this.endIfUnused(to);
  }

  onOpened(holder: NameHolder): void {
    this.holders.add(holder);
  }

  onClosed(holder: NameHolder): void {
    this.holders.delete(holder);
    this.endIfUnused(holder.place);
    this.onLeft(holder.place.directory);
  }

  /** A process or an open file no longer uses this directory. */
  onLeft(directory: FileNode): void {
    this.endIfUnused({ directory, name: '.', node: directory });
  }

  /** The watches of a file end when it has no name left, and nothing uses the name that it has lost. */
  private endIfUnused(place: Place): void {
    const { node } = place;
    if (node === undefined || node.type === 'virtual' || node.nameCount > 0) return;
    const watching = this.instances.filter(({ watched }) => watched.has(node));
    if (watching.length === 0 || this.isUsed(place)) return;
    this.report(node, C.IN_DELETE_SELF);
    for (const instance of watching) {
      // IN_ONESHOT may have ended the watch already.
      const watch = instance.watched.get(node);
      if (watch !== undefined) instance.unwatch(watch.id);
    }
  }

  private isUsed(place: Place): boolean {
    const { node } = place;
    const held = [...this.holders].map((holder) => holder.place);
    if (node?.type !== 'directory') return held.some((each) => isSame(each, place));
    const processes = [...this.kernel.processes.values()];
    const isWorkingDirectory = processes.some(({ directory, status }) => directory === node && status === null);
    return isWorkingDirectory || held.some((each) => each.node === node || each.directory === node);
  }

  private report(...event: Parameters<Inotify['report']>): void {
    for (const instance of this.instances) {
      this.kernel.scheduler.hasChanged = true;
      instance.report(...event);
    }
  }
}
