import type { NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';
import type { LostNodes } from './lost-nodes.js';

/**
 * A view of the cluster that excludes permanently failed nodes and Byzantine nodes. Liveness properties are checked
 * against this view.
 */
export function remainingWorld(world: World, lost: LostNodes): World {
  const remains = (node: NodeId) => !lost.has(node) && !world.hasLied(node);
  return {
    get servers() {
      return world.servers.filter(remains);
    },
    get members() {
      return world.members.filter(remains);
    },
    get membersAndLearners() {
      return world.membersAndLearners.filter(remains);
    },
    get clients() {
      return world.clients.filter((node) => !lost.has(node));
    },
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
  };
}
