import type { TargetContext } from '../../../src/core/faults/targets.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { randomStream } from '../../../src/core/sim/random/random.ts';
import type { World } from '../../../src/core/sim/world.ts';

interface Member {
  readonly role?: string;
  readonly plays?: string;
  readonly epoch?: number;
  readonly up?: boolean;
}

export function id(node: number): NodeId {
  return node as NodeId;
}

export function ids(...nodes: readonly number[]): NodeId[] {
  return nodes.map(id);
}

/** Builds servers n1, n2, … and clients c1 and c2. Targets are drawn from all servers. */
export function contextOf(members: readonly Member[], seed = '1'): TargetContext {
  const servers = members.map((_, index) => id(index));
  const clients = [id(members.length), id(members.length + 1)];
  const member = (node: NodeId) => members[node] ?? {};
  const world = {
    servers,
    clients,
    nameOf: (node: NodeId) => (node < members.length ? `n${node + 1}` : `c${node - members.length + 1}`),
    isUp: (node: NodeId) => member(node).up ?? true,
    roleOf: (node: NodeId) => member(node).role ?? 'follower',
    plays: (node: NodeId, role: string) => member(node).plays === role,
    epochOf: (node: NodeId) => member(node).epoch ?? 0,
  } as unknown as World;
  const random = randomStream(seed, 'targets');
  return {
    world,
    members: servers,
    others: [],
    taken: [],
    leaderRole: 'leader',
    random,
    parties: null,
    hasExtraLoad: true,
  };
}

/** Builds a cluster of running followers. */
export function followers(count: number, seed = '1'): TargetContext {
  return contextOf(
    Array.from({ length: count }, () => ({})),
    seed,
  );
}
