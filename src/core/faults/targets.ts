import type { NodeId } from '../sim/message.ts';
import { drawSome, type RandomStream } from '../sim/random/random.ts';
import type { World } from '../sim/world.ts';
import type { Target } from './fault.ts';

/** The nodes involved in the event that matched a trigger. */
export interface Parties {
  readonly sender: NodeId;
  readonly receiver: NodeId;
}

/** The context in which targets are resolved. */
export interface TargetContext {
  readonly world: World;
  /**
   * The nodes from which `any`, `all`, `minority` and `majority` select. These nodes are the replicas or participants
   * that are currently cluster members.
   */
  readonly members: readonly NodeId[];
  /** The servers that have a separate fixed role, such as a coordinator or a view service. */
  readonly others: readonly NodeId[];
  /**
   * Nodes that have already been selected, either as the other endpoint of a link or earlier in a list of targets.
   * Random selection avoids these nodes.
   */
  readonly taken: readonly NodeId[];
  /** The name of the leader role. A fault that targets this role selects the live leader with the highest epoch. */
  readonly leaderRole: string | null;
  readonly random: RandomStream;
  /** The sender and receiver of the message that matched the trigger, or null if there was none. */
  readonly parties: Parties | null;
  /** Whether the scenario has clients and a workload, which a flood needs. */
  readonly hasExtraLoad: boolean;
}

/** The nodes that currently match a target, or null if none does, as when no node holds the role. */
export function resolveTarget(context: TargetContext, target: Target): readonly NodeId[] | null {
  const { world, members, parties } = context;
  switch (target.kind) {
    case 'node':
      return [nodeNamed(world, target.name)];
    case 'role': {
      if (target.role !== context.leaderRole) return drawn(context, 1, liveHolders(world, target.role));
      const holder = currentLeader(world, target.role);
      return holder === null ? null : [holder];
    }
    case 'region': {
      const everybody = target.clients ? allNodes(world) : world.servers;
      const within = everybody.filter((node) => world.plays(node, target.region));
      return within.length === 0 ? null : within;
    }
    case 'region-of': {
      const targets = regionsOf(world, target, resolveTarget(context, target.of) ?? []);
      return targets.length === 0 ? null : resolveTarget(context, { kind: 'list', targets });
    }
    case 'any': {
      const { count, of } = target;
      return drawn(context, count, of === null ? members.filter((node) => world.isUp(node)) : liveHolders(world, of));
    }
    case 'all': {
      const { of } = target;
      if (target.isEveryServer) return world.servers;
      const everybody = of === null ? members : world.servers.filter((node) => holds(world, node, of));
      return everybody.length === 0 ? null : everybody;
    }
    case 'minority':
      return drawn(context, Math.floor((members.length - 1) / 2), members);
    case 'majority':
      return drawn(context, Math.floor(members.length / 2) + 1, members);
    case 'party':
      return parties === null ? null : [parties[target.party]];
    case 'list':
      return resolveGroups(context, [target.targets])?.[0] ?? null;
  }
}

/** Returns the regions that hold any of these nodes. */
export function regionsOf(
  world: World,
  { regions, clients }: Extract<Target, { readonly kind: 'region-of' }>,
  nodes: readonly NodeId[],
): readonly Target[] {
  return regions
    .filter((region) => nodes.some((node) => world.plays(node, region)))
    .map((region) => ({ kind: 'region', region, clients }));
}

/**
 * Resolves several lists of targets to disjoint, sorted groups. Named nodes are resolved first. Random targets are then
 * chosen from the other nodes, so `[leader, any]` selects two different nodes. `all` selects the remaining nodes.
 */
export function resolveGroups(
  context: TargetContext,
  groups: readonly (readonly Target[])[],
): readonly NodeId[][] | null {
  const sides = groups.map(() => new Set<NodeId>());
  for (const round of [isNamed, isDrawn, isAll]) {
    for (const [index, targets] of groups.entries()) {
      const elsewhere = new Set(sides.filter((_, other) => other !== index).flatMap((side) => [...side]));
      for (const target of targets.filter((each) => round(each, context))) {
        const taken = [...context.taken, ...elsewhere, ...sides[index]!];
        const nodes = resolveTarget({ ...context, taken }, target)?.filter(
          (node) => !isAll(target) || !elsewhere.has(node),
        );
        if (nodes === undefined || nodes.length === 0) return null;
        for (const node of nodes) sides[index]!.add(node);
      }
    }
  }
  return sides.map((side) => inOrder([...side]));
}

function isDrawn(target: Target, { leaderRole }: TargetContext): boolean {
  const { kind } = target;
  return (
    kind === 'any' || kind === 'minority' || kind === 'majority' || (kind === 'role' && target.role !== leaderRole)
  );
}

function isAll({ kind }: Target): boolean {
  return kind === 'all';
}

function isNamed(target: Target, context: TargetContext): boolean {
  return !isDrawn(target, context) && !isAll(target);
}

/**
 * Selects `count` candidates at random, or all candidates if there are fewer than `count`. Returns null if there are no
 * candidates.
 */
function drawn(context: TargetContext, count: number, candidates: readonly NodeId[]): readonly NodeId[] | null {
  const free = candidates.filter((node) => !context.taken.includes(node));
  const nodes = drawSome(context.random, free, count);
  return nodes.length === 0 ? null : inOrder(nodes);
}

/** The live leader with the highest epoch, or null if there is none. */
export function currentLeader(world: World, leaderRole: string): NodeId | null {
  const holders = liveHolders(world, leaderRole);
  if (holders.length === 0) return null;
  return holders.reduce((best, node) => (world.epochOf(node) > world.epochOf(best) ? node : best));
}

/** A node keeps a fixed role even while it is down. Any other role is held only while the node is up. */
function holds(world: World, node: NodeId, role: string): boolean {
  return world.plays(node, role) || (world.isUp(node) && hasRole(world, node, role));
}

/** Returns the live servers that hold a role, including any coordinator or view service. */
function liveHolders(world: World, role: string): NodeId[] {
  return world.servers.filter((node) => world.isUp(node) && hasRole(world, node, role));
}

/** Whether a node currently holds a role or has it as a fixed role. */
export function hasRole(world: World, node: NodeId, role: string): boolean {
  return world.roleOf(node) === role || world.plays(node, role);
}

/** Returns the servers and the clients. A server can also be a client. */
export function allNodes({ servers, clients }: Pick<World, 'servers' | 'clients'>): readonly NodeId[] {
  return [...new Set([...servers, ...clients])];
}

export function nodeNamed(world: World, name: string): NodeId {
  const node = allNodes(world).find((candidate) => world.nameOf(candidate) === name);
  if (node === undefined) throw new Error(`unknown node ${name}`);
  return node;
}

function inOrder(nodes: readonly NodeId[]): NodeId[] {
  return [...nodes].sort((a, b) => a - b);
}
