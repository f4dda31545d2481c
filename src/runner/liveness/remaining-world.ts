import type { Disk } from '../../sim/disk/disk-types.js';
import type { Message, Microseconds, NodeId } from '../../sim/message.js';
import type { Status, World } from '../../sim/world.js';
import type { LostNodes } from './lost-nodes.js';

/**
 * A view of the cluster that excludes permanently failed nodes and Byzantine nodes. Liveness properties are checked
 * against this view.
 */
export class RemainingWorld implements World {
  private readonly world: World;
  private readonly failures: LostNodes;

  constructor(world: World, givenUp: LostNodes) {
    this.world = world;
    this.failures = givenUp;
  }

  get servers(): readonly NodeId[] {
    return this.world.servers.filter((node) => !this.failures.has(node) && !this.world.hasLied(node));
  }

  get members(): readonly NodeId[] {
    return this.world.members.filter((node) => !this.failures.has(node) && !this.world.hasLied(node));
  }

  get membersAndLearners(): readonly NodeId[] {
    const all: readonly NodeId[] = this.world.membersAndLearners;
    return all.filter((node) => !this.failures.has(node) && !this.world.hasLied(node));
  }

  get clients(): readonly NodeId[] {
    return this.world.clients.filter((node) => !this.failures.has(node));
  }

  now(): Microseconds {
    return this.world.now();
  }

  nameOf(node: NodeId): string {
    return this.world.nameOf(node);
  }

  isUp(node: NodeId): boolean {
    return this.world.isUp(node);
  }

  isDown(node: NodeId): boolean {
    return this.world.isDown(node);
  }

  isPaused(node: NodeId): boolean {
    return this.world.isPaused(node);
  }

  hasLied(node: NodeId): boolean {
    return this.world.hasLied(node);
  }

  isLying(node: NodeId): boolean {
    return this.world.isLying(node);
  }

  lyingSince(node: NodeId): Microseconds | null {
    return this.world.lyingSince(node);
  }

  isBlocked(from: NodeId, to: NodeId): boolean {
    return this.world.isBlocked(from, to);
  }

  heldFor(node: NodeId): Microseconds {
    return this.world.heldFor(node);
  }

  silentFor(from: NodeId, to: NodeId): Microseconds {
    return this.world.silentFor(from, to);
  }

  roleOf(node: NodeId): string {
    return this.world.roleOf(node);
  }

  plays(node: NodeId, role: string): boolean {
    return this.world.plays(node, role);
  }

  epochOf(node: NodeId): number {
    return this.world.epochOf(node);
  }

  diskOf(node: NodeId): Disk {
    return this.world.diskOf(node);
  }

  statusOf(node: NodeId): Status | null {
    return this.world.statusOf(node);
  }

  sent(type: Message['type']): number {
    return this.world.sent(type);
  }
}
