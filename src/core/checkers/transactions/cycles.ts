import type { Digraph } from './digraph.ts';
import { NONE } from './versions.ts';

/** One edge of a cycle, from a transaction to the next. */
export interface CycleEdge {
  readonly from: number;
  readonly to: number;
  readonly kind: number;
  /**
   * The read or version that justifies the edge leaving the first transaction, and the one that justifies the edge
   * entering the second transaction.
   */
  readonly reason: number;
  readonly lastReason: number;
}

/**
 * A breadth-first search for the cycles with the fewest transactions. If the search exhausts its budget of edges to
 * follow, it returns a valid cycle that may not be the shortest.
 */
export class CycleSearch {
  private steps = 0;
  private readonly graph: Digraph;
  private readonly budget: number;
  /** For each node, the search that last reached it, and the node and edge from which it was reached. */
  private readonly reachedIn: Int32Array;
  private readonly parent: Int32Array;
  private readonly parentEdge: Int32Array;
  private searches = 0;

  /** @param budget the number of edges to follow before settling for the best cycle found so far */
  constructor(graph: Digraph, budget: number) {
    this.graph = graph;
    this.budget = budget;
    this.reachedIn = new Int32Array(graph.nodes);
    this.parent = new Int32Array(graph.nodes);
    this.parentEdge = new Int32Array(graph.nodes);
  }

  /** True if every cycle returned so far is the shortest possible. */
  get isExhaustive(): boolean {
    return this.steps <= this.budget;
  }

  /** Returns the shortest cycle within a component that uses only these edge kinds. */
  shortest(members: readonly number[], kinds: number): readonly CycleEdge[] | null {
    let best: readonly CycleEdge[] | null = null;
    for (const start of members) {
      if (this.graph.transaction[start] === NONE) continue;
      const limit = best === null ? Number.POSITIVE_INFINITY : best.length - 1;
      if (limit < 2 || (best !== null && !this.isExhaustive)) break;
      if (this.reach(start, start, kinds, limit)) best = this.walkTo(start, start);
    }
    return best;
  }

  /**
   * Returns the shortest cycle that has exactly one edge of `kinds` and otherwise only edges of `others`, or null if
   * none is found within the budget.
   */
  shortestWithOne(members: readonly number[], kinds: number, others: number): readonly CycleEdge[] | null {
    const { graph } = this;
    let best: readonly CycleEdge[] | null = null;
    for (const start of members) {
      if (graph.transaction[start] === NONE) continue;
      for (let edge = graph.first[start]!; edge < graph.first[start + 1]!; edge++) {
        const kind = graph.kind[edge]!;
        if ((kind & kinds) === 0) continue;
        const limit = best === null ? Number.POSITIVE_INFINITY : best.length - 2;
        if (limit < 1 || !this.isExhaustive) return best;
        for (const entry of this.entriesOf(graph.to[edge]!, kind)) {
          const shorter = best === null ? limit : best.length - 2;
          if (!this.reach(entry.node, start, others, shorter)) continue;
          const { reason, to } = { reason: graph.reason[edge]!, to: graph.transaction[entry.node]! };
          const first = { from: graph.transaction[start]!, to, kind, reason, lastReason: entry.reason ?? reason };
          best = [first, ...this.walkTo(entry.node, start)];
        }
      }
    }
    return best;
  }

  /** Returns the transactions that an edge leads to, following auxiliary nodes. */
  private entriesOf(node: number, kind: number): { readonly node: number; readonly reason: number | null }[] {
    const { graph } = this;
    if (graph.transaction[node] !== NONE) return [{ node, reason: null }];
    const entries: { readonly node: number; readonly reason: number | null }[] = [];
    const passing = [node];
    for (let index = 0; index < passing.length; index++) {
      const from = passing[index]!;
      for (let edge = graph.first[from]!; edge < graph.first[from + 1]!; edge++) {
        this.steps++;
        if (graph.kind[edge] !== kind) continue;
        const to = graph.to[edge]!;
        if (graph.transaction[to] === NONE) passing.push(to);
        else entries.push({ node: to, reason: graph.reason[edge]! });
      }
    }
    return entries;
  }

  /** Returns true if there is a path of at most `limit` steps from `start` to `goal`, which may be the same node. */
  private reach(start: number, goal: number, kinds: number, limit: number): boolean {
    this.searches++;
    let level = [start];
    for (let distance = 1; level.length > 0 && distance <= limit; distance++) {
      const next: number[] = [];
      for (const node of level) {
        if (this.graph.transaction[node] !== NONE && this.follow(node, goal, kinds, next)) return true;
      }
      // Passing through an auxiliary node does not add to the length of the path.
      for (let index = 0; index < next.length; index++) {
        if (this.graph.transaction[next[index]!] === NONE && this.follow(next[index]!, goal, kinds, next)) return true;
      }
      level = next;
    }
    return false;
  }

  private follow(node: number, goal: number, kinds: number, reached: number[]): boolean {
    const { graph } = this;
    for (let edge = graph.first[node]!; edge < graph.first[node + 1]!; edge++) {
      this.steps++;
      if ((graph.kind[edge]! & kinds) === 0) continue;
      const target = graph.to[edge]!;
      if (this.reachedIn[target] === this.searches) continue;
      this.reachedIn[target] = this.searches;
      this.parent[target] = node;
      this.parentEdge[target] = edge;
      if (target === goal) return true;
      reached.push(target);
    }
    return false;
  }

  /** Returns the path from `start` to `goal` that the last search found. */
  private walkTo(start: number, goal: number): CycleEdge[] {
    const { graph } = this;
    const edges: CycleEdge[] = [];
    let node = goal;
    do {
      const to = node;
      const lastReason = graph.reason[this.parentEdge[node]!]!;
      let edge: number;
      do {
        edge = this.parentEdge[node]!;
        node = this.parent[node]!;
      } while (graph.transaction[node] === NONE);
      const [from, into] = [graph.transaction[node]!, graph.transaction[to]!];
      edges.unshift({ from, to: into, kind: graph.kind[edge]!, reason: graph.reason[edge]!, lastReason });
    } while (node !== start);
    return edges;
  }
}
