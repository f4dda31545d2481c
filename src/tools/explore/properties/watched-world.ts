import type { Disk } from '../../../core/sim/disk/disk-types.ts';
import { Membership } from '../../../core/sim/membership.ts';
import type { Message, Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { Status, World } from '../../../core/sim/world.ts';

/** Tracks what a property reads. */
export interface ReadTracker {
  /** This method is called before the property reads a node's state. */
  look(node: NodeId): void;
  /** Called once for each disk or file handle given to the property. */
  lend(file: object, name: string): void;
}

/** The view of the simulation that a property receives during a search. Time does not advance in this view. */
export class WatchedWorld implements World {
  /** The cluster membership, as derived from the events that this property has received. */
  readonly membership: Membership;
  private readonly simulation: Simulation;
  private readonly tracker: ReadTracker;
  private readonly disks = new Map<NodeId, Disk>();

  constructor(simulation: Simulation, tracker: ReadTracker) {
    this.simulation = simulation;
    this.membership = new Membership(simulation.membership.initial);
    this.tracker = tracker;
  }

  now(): Microseconds {
    return 0;
  }

  get servers(): readonly NodeId[] {
    return this.simulation.servers;
  }

  get members(): readonly NodeId[] {
    return this.membership.members;
  }

  get membersAndLearners(): readonly NodeId[] {
    return this.membership.membersAndLearners;
  }

  get clients(): readonly NodeId[] {
    return this.simulation.clients;
  }

  nameOf(node: NodeId): string {
    return this.simulation.nameOf(node);
  }

  plays(node: NodeId, role: string): boolean {
    return this.simulation.plays(node, role);
  }

  isUp(node: NodeId): boolean {
    return this.at(node).isUp(node);
  }

  isDown(node: NodeId): boolean {
    return this.at(node).isDown(node);
  }

  isPaused(): boolean {
    return false;
  }

  hasLied(): boolean {
    return false;
  }

  isLying(): boolean {
    return false;
  }

  lyingSince(): null {
    return null;
  }

  isBlocked(): boolean {
    return false;
  }

  heldFor(node: NodeId): Microseconds {
    return this.at(node).heldFor(node);
  }

  silentFor(): Microseconds {
    return 0;
  }

  roleOf(node: NodeId): string {
    return this.at(node).roleOf(node);
  }

  epochOf(node: NodeId): number {
    return this.at(node).epochOf(node);
  }

  statusOf(node: NodeId): Status | null {
    return this.at(node).statusOf(node);
  }

  /** Message counts are unavailable, because they are not part of a search state. */
  sent(_type: Message['type']): number {
    return 0;
  }

  /** Tracks every access to the disk, because a property may keep a handle and read from it later. */
  diskOf(node: NodeId): Disk {
    const known = this.disks.get(node);
    if (known !== undefined) return known;
    const disk = this.simulation.diskOf(node);
    const files = new Map<object, object>();
    const lent = <File extends object>(name: string, file: File): File => {
      const known = files.get(file) as File | undefined;
      if (known !== undefined) return known;
      const watched = this.watched(node, file);
      files.set(file, watched);
      this.tracker.lend(watched, `${name} of ${node}`);
      return watched;
    };
    const seen: Disk = {
      cell: (name, initial) => lent(name, disk.cell(name, initial)),
      log: (name) => lent(name, disk.log(name)),
      map: (name) => lent(name, disk.map(name)),
    };
    this.disks.set(node, seen);
    this.tracker.lend(seen, `disk of ${node}`);
    return seen;
  }

  private watched<File extends object>(node: NodeId, file: File): File {
    return new Proxy(file, {
      get: (target, field) => {
        this.tracker.look(node);
        const value: unknown = Reflect.get(target, field, target);
        return typeof value === 'function' ? value.bind(target) : value;
      },
    });
  }

  private at(node: NodeId): Simulation {
    this.tracker.look(node);
    return this.simulation;
  }
}
