import { type Digraph, digraphOf, Edges } from './digraph.ts';
import { NONE } from './versions.ts';

/**
 * A transaction at one end of the edges that connect two groups of transactions, together with the read or version that
 * justifies those edges.
 */
export interface Link {
  readonly transaction: number;
  readonly reason: number;
}

/** A builder for the graph of dependencies between transactions. */
export class DependencyGraph {
  private readonly edges = new Edges();
  private readonly transactions: number;
  private nodes: number;

  /** @param transactions the number of transactions, which become the first nodes */
  constructor(transactions: number) {
    this.transactions = transactions;
    this.nodes = transactions;
  }

  /** Adds an auxiliary node that represents no transaction. */
  addNode(): number {
    return this.nodes++;
  }

  addEdge(from: number, to: number, kind: number, reason?: number): void {
    this.edges.add(from, to, kind, reason);
  }

  /**
   * Adds an edge from every source to every target, except self-loops. To avoid a quadratic number of edges, large
   * groups are linked through two chains of auxiliary nodes, which represent the prefixes and suffixes of the target
   * list. If a source is also a target, it is linked to the targets before and after its own position in the list.
   */
  linkAll(sources: readonly Link[], targets: readonly Link[], kind: number): void {
    if (sources.length * targets.length <= 4 * (sources.length + targets.length)) {
      for (const source of sources) {
        for (const { transaction } of targets) {
          if (transaction !== source.transaction) this.addEdge(source.transaction, transaction, kind, source.reason);
        }
      }
      return;
    }
    const upTo = this.chain(targets, kind);
    const backwards = this.chain([...targets].reverse(), kind);
    const placeOf = new Map(targets.map(({ transaction }, place) => [transaction, place]));
    const last = targets.length - 1;
    for (const { transaction, reason } of sources) {
      const place = placeOf.get(transaction);
      if (place === undefined) this.addEdge(transaction, upTo[last]!, kind, reason);
      if (place !== undefined && place > 0) this.addEdge(transaction, upTo[place - 1]!, kind, reason);
      if (place !== undefined && place < last) this.addEdge(transaction, backwards[last - place - 1]!, kind, reason);
    }
  }

  build(): Digraph {
    const transaction = new Int32Array(this.nodes).fill(NONE);
    for (let node = 0; node < this.transactions; node++) transaction[node] = node;
    return digraphOf(transaction, this.edges);
  }

  /** Adds one auxiliary node per target, from which that target and all earlier ones are reachable. */
  private chain(targets: readonly Link[], kind: number): readonly number[] {
    const nodes = targets.map(() => this.addNode());
    targets.forEach(({ transaction, reason }, place) => {
      this.addEdge(nodes[place]!, transaction, kind, reason);
      if (place > 0) this.addEdge(nodes[place]!, nodes[place - 1]!, kind);
    });
    return nodes;
  }
}
