import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { LostNodes } from './lost-nodes.ts';

/**
 * A view of the cluster that excludes permanently failed nodes and Byzantine nodes. Liveness properties are checked
 * against this view.
 */
export function remainingWorld(world: World, lost: LostNodes): World {
  return Object.assign(new RemainingNodes(world, lost), {
    now: () => world.now(),
    nameOf: (node) => world.nameOf(node),
    isUp: (node) => world.isUp(node),
    isDown: (node) => world.isDown(node),
    isPaused: (node) => world.isPaused(node),
    hasLied: (node) => world.hasLied(node),
    isLying: (node) => world.isLying(node),
    lyingSince: (node) => world.lyingSince(node),
    isBlocked: (from, to) => world.isBlocked(from, to),
    heldFor: (node) => world.heldFor(node),
    silentFor: (from, to) => world.silentFor(from, to),
    roleOf: (node) => world.roleOf(node),
    plays: (node, role) => world.plays(node, role),
    epochOf: (node) => world.epochOf(node),
    diskOf: (node) => world.diskOf(node),
    statusOf: (node) => world.statusOf(node),
    sent: (type) => world.sent(type),
  } satisfies Partial<World>);
}

/** V8 stores the getters of an object literal in its old generation, where they would keep each finished run alive. */
class RemainingNodes {
  private readonly world: World;
  private readonly lost: LostNodes;

  constructor(world: World, lost: LostNodes) {
    this.world = world;
    this.lost = lost;
  }

  get servers(): readonly NodeId[] {
    return this.among(this.world.servers);
  }

  get members(): readonly NodeId[] {
    return this.among(this.world.members);
  }

  get membersAndLearners(): readonly NodeId[] {
    return this.among(this.world.membersAndLearners);
  }

  get clients(): readonly NodeId[] {
    return this.world.clients.filter((node) => !this.lost.has(node));
  }

  private among(nodes: readonly NodeId[]): readonly NodeId[] {
    return nodes.filter((node) => !this.lost.has(node) && !this.world.hasLied(node));
  }
}
