import type { Listener } from '../../sim/listening/listener.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

type Group = string | undefined;

export interface AtIndex {
  readonly index: number;
  readonly group?: string;
}

/** A replica that has not reached an index. */
export interface Lag {
  readonly node: NodeId;
  readonly group: Group;
  readonly goal: number;
}

interface Position {
  readonly index: number;
  /** True after a crash. The replica may or may not have kept its state, so it sets no goal for the others. */
  isStale: boolean;
}

/** How far each replica of a program has applied its log, according to its own reports. */
export class AppliedIndexes implements Listener {
  protected readonly world: World;
  private readonly groups = new Map<Group, { positions: Map<NodeId, Position>; applied: Set<number> }>();

  constructor(world: World) {
    this.world = world;
  }

  onApply(node: NodeId, { index, group }: AtIndex): void {
    if (!this.groups.has(group)) this.groups.set(group, { positions: new Map(), applied: new Set() });
    this.groups.get(group)!.applied.add(index);
    this.move(node, group, index);
  }

  /** A snapshot may end in internal entries, which no replica reports, so it counts up to its last reported entry. */
  onRestore(node: NodeId, { index, group }: AtIndex): void {
    let last = -1;
    for (const each of this.groups.get(group)?.applied ?? []) if (each <= index && each > last) last = each;
    this.move(node, group, last);
  }

  onCrash(node: NodeId): void {
    for (const { positions } of this.groups.values()) {
      const position = positions.get(node);
      if (position !== undefined) position.isStale = true;
    }
  }

  protected move(node: NodeId, group: Group, index: number): void {
    this.groups.get(group)?.positions.set(node, { index, isStale: false });
  }

  positionOf(node: NodeId, group: Group): Position | undefined {
    return this.groups.get(group)?.positions.get(node);
  }

  /** A replica that has applied nothing is known by its role. A named group, however, may live on only some servers. */
  protected replicasOf(group: Group): readonly NodeId[] {
    const reporters = [...(this.groups.get(group)?.positions.keys() ?? [])];
    return group === undefined
      ? [...new Set(reporters.flatMap((node) => this.world.peersOf?.(node) ?? node))]
      : reporters;
  }

  /** Pairs each replica among these nodes with the highest index that one of them has reached in its group. */
  goalsAmong(nodes: readonly NodeId[]): readonly Lag[] {
    return [...this.groups].flatMap(([group, { positions }]) => {
      const replicas = this.replicasOf(group).filter((node) => nodes.includes(node));
      const current = replicas.flatMap((node) => positions.get(node) ?? []).filter(({ isStale }) => !isStale);
      const goal = Math.max(-1, ...current.map(({ index }) => index));
      return goal < 0 || replicas.length < 2 ? [] : replicas.map((node) => ({ node, group, goal }));
    });
  }

  isBehind({ node, group, goal }: Lag): boolean {
    return (this.positionOf(node, group)?.index ?? -1) < goal;
  }
}
