import type { Digraph } from './digraph.ts';
import { NONE } from './versions.ts';

/** An edge that is added to a graph later, and that may be withdrawn again. */
export interface AddedEdge {
  readonly from: number;
  readonly to: number;
  isWithdrawn(): boolean;
}

/** A topological order of an acyclic graph, which is repaired locally whenever an edge is added. */
export class TopologicalOrder<Edge extends AddedEdge> {
  readonly nodes: number[] = [];
  readonly positionOf: Int32Array;
  /** The number of edges followed and nodes moved so far. */
  steps = 0;
  private readonly reversed: Digraph;
  private readonly addedInto = new Map<number, Edge[]>();
  /** For each node, the search that last reached it, and the node and any added edge from which it was reached. */
  private readonly reachedIn: Int32Array;
  private readonly parent: Int32Array;
  private readonly parentEdge: (Edge | null)[];
  private searches = 0;

  /**
   * @param reversed the graph, with an edge from each node to each of its predecessors
   * @param preferred the nodes in the preferred order. Other nodes are included only if they precede one of these.
   */
  constructor(reversed: Digraph, preferred: Iterable<number>) {
    this.reversed = reversed;
    this.positionOf = new Int32Array(reversed.nodes).fill(NONE);
    this.reachedIn = new Int32Array(reversed.nodes);
    this.parent = new Int32Array(reversed.nodes);
    this.parentEdge = new Array(reversed.nodes).fill(null);
    const nextEdge = reversed.first.slice();
    for (const node of preferred) this.appendWithAncestors(node, nextEdge);
  }

  /** If an edge would close a cycle, returns the added edges of that cycle, including this one. */
  cycleWith(edge: Edge): Edge[] | null {
    if (this.positionOf[edge.from]! < this.positionOf[edge.to]! || !this.reachBackwards(edge.from, edge.to))
      return null;
    const edges = [edge];
    for (let node = edge.to; node !== edge.from; node = this.parent[node]!) {
      const added = this.parentEdge[node];
      if (added) edges.push(added);
    }
    return edges;
  }

  /** Adds an edge and returns null, or returns the cycle that prevents it. Nodes before its target do not move. */
  add(edge: Edge): Edge[] | null {
    const cycle = this.cycleWith(edge);
    if (cycle !== null) return cycle;
    const [start, end] = [this.positionOf[edge.to]!, this.positionOf[edge.from]!];
    if (start < end) this.moveReachedFirst(start, end);
    this.addedInto.getOrInsert(edge.to, []).push(edge);
    return null;
  }

  private appendWithAncestors(root: number, nextEdge: Int32Array): void {
    const { first, to } = this.reversed;
    const path = [root];
    while (path.length > 0) {
      const node = path.at(-1)!;
      if (nextEdge[node]! < first[node + 1]!) {
        const predecessor = to[nextEdge[node]!++]!;
        if (this.positionOf[predecessor] === NONE) path.push(predecessor);
        continue;
      }
      path.pop();
      if (this.positionOf[node] === NONE) this.positionOf[node] = this.nodes.push(node) - 1;
    }
  }

  /** Marks the ancestors of `start` that do not precede `goal`, and returns true if `goal` is among them. */
  private reachBackwards(start: number, goal: number): boolean {
    const { first, to } = this.reversed;
    const limit = this.positionOf[goal]!;
    const search = ++this.searches;
    const reached = [start];
    this.reachedIn[start] = search;
    const visit = (node: number, parent: number, edge: Edge | null): void => {
      this.steps++;
      if (this.positionOf[node]! < limit || this.reachedIn[node] === search || edge?.isWithdrawn()) return;
      this.reachedIn[node] = search;
      this.parent[node] = parent;
      this.parentEdge[node] = edge;
      reached.push(node);
    };
    for (const node of reached) {
      for (let edge = first[node]!; edge < first[node + 1]!; edge++) visit(to[edge]!, node, null);
      for (const edge of this.addedInto.get(node) ?? []) visit(edge.from, node, edge);
      if (this.reachedIn[goal] === search) return true;
    }
    return false;
  }

  /** Within a range of positions, moves the nodes that the last search reached ahead of the others. */
  private moveReachedFirst(start: number, end: number): void {
    const others: number[] = [];
    let free = start;
    for (let position = start; position <= end; position++) {
      const node = this.nodes[position]!;
      if (this.reachedIn[node] === this.searches) this.place(node, free++);
      else others.push(node);
    }
    for (const node of others) this.place(node, free++);
    this.steps += end - start;
  }

  private place(node: number, position: number): void {
    this.nodes[position] = node;
    this.positionOf[node] = position;
  }
}
