import { ANTI_DEPENDENCIES, type Digraph, digraphOf, Edges, REALTIME } from './digraph.ts';
import { NONE } from './versions.ts';

/**
 * The events that an execution puts in order. With snapshots, a transaction reads when it starts and writes when it
 * commits. In a serial execution, both are one event. An auxiliary node is always one event.
 */
export class Events {
  private readonly graph: Digraph;
  private readonly perNode: number;

  constructor(graph: Digraph, hasSnapshots: boolean) {
    this.graph = graph;
    this.perNode = hasSnapshots ? 2 : 1;
  }

  startOf(node: number): number {
    return node * this.perNode;
  }

  commitOf(node: number): number {
    return this.startOf(node) + (this.graph.transaction[node] === NONE ? 0 : this.perNode - 1);
  }

  transactionOf(event: number): number {
    return this.graph.transaction[Math.floor(event / this.perNode)] ?? NONE;
  }

  /**
   * Returns a graph with an edge from each event to those that must precede it.
   *
   * @param kinds the kinds of dependencies to respect
   * @param timeline the entries of `TransactionLog.order` whose transactions must commit in real-time order
   */
  predecessors(kinds: number, timeline: readonly number[]): Digraph {
    const edges = new Edges();
    for (let node = 0; node < this.graph.nodes; node++) this.addDependencies(edges, node, kinds);
    let moment = this.graph.nodes * this.perNode;
    for (const entry of timeline) {
      if (entry >= 0) {
        edges.add(this.commitOf(entry), moment, REALTIME);
        continue;
      }
      moment++;
      edges.add(moment, moment - 1, REALTIME);
      edges.add(moment, this.commitOf(-1 - entry), REALTIME);
    }
    const transactions = new Int32Array(moment + 1).map((_, event) => this.transactionOf(event));
    return digraphOf(transactions, edges);
  }

  private addDependencies(edges: Edges, node: number, kinds: number): void {
    const { first, to } = this.graph;
    const [start, commit] = [this.startOf(node), this.commitOf(node)];
    if (start !== commit) edges.add(commit, start, REALTIME);
    for (let edge = first[node]!; edge < first[node + 1]!; edge++) {
      const kind = this.graph.kind[edge]! & kinds;
      if ((kind & ANTI_DEPENDENCIES) !== 0) edges.add(this.commitOf(to[edge]!), start, kind);
      else if (kind !== 0) edges.add(this.startOf(to[edge]!), commit, kind);
    }
  }
}
