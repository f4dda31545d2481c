import { Column } from '../../models/column.ts';
import { NONE } from './versions.ts';

/**
 * The edge kinds as bit flags: write-write, write-read and read-write dependencies, process order and real-time order.
 */
export const WW = 1;
export const WR = 2;
export const RW = 4;
export const PROCESS = 8;
export const REALTIME = 16;
/** A read-write dependency on a version that is known to be later only from real-time order. */
export const RW_IN_TIME = 32;
/** A write-write dependency that involves a transaction whose outcome is unknown. */
export const WW_UNSURE = 64;
/** Dependencies between versions of a register whose order is known only from the order within a process. */
export const WW_IN_SESSION = 128;
export const RW_IN_SESSION = 256;
/** A write-read dependency of a read that repeats an earlier access. Only `G1c` uses it. */
export const WR_AGAIN = 512;
export const ANTI_DEPENDENCIES = RW | RW_IN_TIME | RW_IN_SESSION;

/**
 * A directed graph in compressed sparse row form. A node is either a transaction or an auxiliary node. Auxiliary nodes
 * reduce the number of edges that are needed to order one large group of transactions before another.
 */
export interface Digraph {
  readonly nodes: number;
  /** The index of each node's first edge. The last entry is the total number of edges. */
  readonly first: Int32Array;
  /** Each edge's target, its kind, and the read or version that justifies it (-1 if none is needed). */
  readonly to: Int32Array;
  readonly kind: Uint16Array;
  readonly reason: Int32Array;
  /** The transaction of each node, or `NONE` for an auxiliary node. */
  readonly transaction: Int32Array;
}

/** A list of graph edges, kept in the order in which they were added. */
export class Edges {
  readonly from = new Column(Int32Array);
  readonly to = new Column(Int32Array);
  readonly kind = new Column(Uint16Array);
  readonly reason = new Column(Int32Array);

  add(from: number, to: number, kind: number, reason: number = NONE): void {
    this.from.push(from);
    this.to.push(to);
    this.kind.push(kind);
    this.reason.push(reason);
  }
}

/** Builds a graph from a list of edges. `transaction` gives the transaction of each node. */
export function digraphOf(transaction: Int32Array, { from, to, kind, reason }: Edges): Digraph {
  const nodes = transaction.length;
  const edges = from.length;
  const first = new Int32Array(nodes + 1);
  for (let edge = 0; edge < edges; edge++) first[from.at(edge) + 1]!++;
  for (let node = 0; node < nodes; node++) first[node + 1]! += first[node]!;
  const next = first.slice(0, nodes);
  const columns = { to: new Int32Array(edges), kind: new Uint16Array(edges), reason: new Int32Array(edges) };
  for (let edge = 0; edge < edges; edge++) {
    const place = next[from.at(edge)]!++;
    columns.to[place] = to.at(edge);
    columns.kind[place] = kind.at(edge);
    columns.reason[place] = reason.at(edge);
  }
  return { nodes, first, ...columns, transaction };
}

/** Returns the subgraph induced by the given nodes, which are renumbered. */
export function inducedBy(graph: Digraph, members: readonly number[]): Digraph {
  const numberOf = new Map(members.map((node, number) => [node, number]));
  const edges = new Edges();
  members.forEach((node, from) => {
    for (let edge = graph.first[node]!; edge < graph.first[node + 1]!; edge++) {
      const to = numberOf.get(graph.to[edge]!);
      if (to !== undefined) edges.add(from, to, graph.kind[edge]!, graph.reason[edge]!);
    }
  });
  return digraphOf(
    Int32Array.from(members, (node) => graph.transaction[node]!),
    edges,
  );
}

/**
 * Splits each node n in two. Node 2n + 1 receives the incoming anti-dependencies and has no outgoing anti-dependencies.
 * Node 2n receives all other incoming edges. Cycles in the result correspond to closed walks without two adjacent
 * anti-dependencies, which snapshot isolation forbids (Cerone & Gotsman 2018, theorem 10).
 */
export function withoutAdjacentAntiDependencies(graph: Digraph): Digraph {
  const edges = new Edges();
  for (let node = 0; node < graph.nodes; node++) {
    const passesOn = graph.transaction[node] === NONE;
    for (let edge = graph.first[node]!; edge < graph.first[node + 1]!; edge++) {
      const to = 2 * graph.to[edge]!;
      const [kind, reason] = [graph.kind[edge]!, graph.reason[edge]!];
      if ((kind & ANTI_DEPENDENCIES) !== 0 && !passesOn) {
        edges.add(2 * node, to + 1, kind, reason);
        continue;
      }
      edges.add(2 * node, to, kind, reason);
      edges.add(2 * node + 1, passesOn ? to + 1 : to, kind, reason);
    }
  }
  return digraphOf(
    Int32Array.from({ length: 2 * graph.nodes }, (_, node) => graph.transaction[node >> 1]!),
    edges,
  );
}
