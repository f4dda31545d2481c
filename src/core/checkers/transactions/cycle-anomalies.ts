import { cyclicComponents } from './components.ts';
import { type CycleEdge, CycleSearch } from './cycles.ts';
import type { Link } from './dependency-graph.ts';
import {
  ANTI_DEPENDENCIES,
  type Digraph,
  inducedBy,
  PROCESS,
  REALTIME,
  RW,
  RW_IN_SESSION,
  RW_IN_TIME,
  WR,
  WR_AGAIN,
  WW,
  WW_IN_SESSION,
  WW_UNSURE,
  withoutAdjacentAntiDependencies,
} from './digraph.ts';
import type { AnomalyName, CycleName, Variant } from './levels.ts';
import type { LostUpdate } from './lost-updates.ts';

/** A cycle and the name of its anomaly. */
export interface NamedCycle {
  readonly name: AnomalyName;
  readonly edges: readonly CycleEdge[];
}

export interface NamedCycles {
  readonly cycles: readonly NamedCycle[];
  /** True if each cycle is the shortest of its kind, or false if the search for shorter ones ran out of budget. */
  readonly shortest: boolean;
}

/** The default number of edges to follow in a search for short cycles or for an order, which takes a few seconds. */
export const DEFAULT_BUDGET = 50_000_000;

/**
 * Classifies the cycles of a graph, starting with the most severe (Adya 1999, chapter 3): write cycles, cycles of
 * writes and reads, cycles with one anti-dependency, and then any others. The search runs first on dependencies alone,
 * then with process order, and then with real-time order. A component is classified only once, because a cycle that
 * needs fewer assumptions is more informative.
 */
export function nameCycles(graph: Digraph, lostUpdates: readonly LostUpdate[], budget = DEFAULT_BUDGET): NamedCycles {
  const suspects = cyclicComponents(graph, WRITES | WR | WR_AGAIN | RW | IN_SESSION | IN_TIME).flat();
  if (suspects.length === 0) return { cycles: [], shortest: true };
  return new CycleNaming(inducedBy(graph, suspects), lostUpdates, budget).run();
}

/** Write-write dependencies, whether or not the outcomes are known. */
const WRITES = WW | WW_UNSURE;

/**
 * The dependency edges that are valid only if each transaction takes effect between its invocation and its completion.
 */
const IN_TIME = REALTIME | RW_IN_TIME;

/** The dependency edges that are valid only if the transactions of each process take effect in order. */
const IN_SESSION = PROCESS | WW_IN_SESSION | RW_IN_SESSION;

const orders: readonly (readonly [Variant, number])[] = [
  ['', 0],
  ['-process', IN_SESSION],
  ['-realtime', IN_TIME | WW_IN_SESSION | RW_IN_SESSION],
];

/** Returns the kinds of edges that hold under the assumptions of a variant. */
export function kindsOf(variant: Variant): number {
  return WRITES | WR | RW | orders.find(([each]) => each === variant)![1];
}

/**
 * Marks a component in which only write skew was found. Snapshot isolation allows write skew, so the component must be
 * searched again with process-order edges.
 */
const SKEWED = 2;

class CycleNaming {
  private readonly graph: Digraph;
  /**
   * A copy of the graph in which each original node is split into two nodes (see `withoutAdjacentAntiDependencies`).
   */
  private readonly doubled: Digraph;
  private readonly search: CycleSearch;
  private readonly doubledSearch: CycleSearch;
  private readonly lostUpdates: readonly LostUpdate[];
  /**
   * For each node, the value is 1 if an anomaly has been identified in its component, or SKEWED if only write skew has
   * been identified there.
   */
  private readonly isNamed: Uint8Array;
  private readonly cycles: NamedCycle[] = [];

  constructor(graph: Digraph, lostUpdates: readonly LostUpdate[], budget: number) {
    this.graph = graph;
    this.doubled = withoutAdjacentAntiDependencies(graph);
    this.search = new CycleSearch(graph, budget);
    this.doubledSearch = new CycleSearch(this.doubled, budget);
    this.lostUpdates = lostUpdates;
    this.isNamed = new Uint8Array(graph.nodes);
  }

  run(): NamedCycles {
    for (const [variant, order] of orders) {
      const withoutRW = order & ~ANTI_DEPENDENCIES;
      this.nameComponents('G0', variant, WW | withoutRW);
      this.nameComponents('G0', variant, WRITES | withoutRW);
      this.nameComponents('G1c', variant, WRITES | WR | WR_AGAIN | withoutRW);
      if (variant === '') this.nameLostUpdates();
      this.nameSingle(variant, order);
      this.nameComponents('G2-item', variant, kindsOf(variant));
    }
    return { cycles: this.cycles, shortest: this.search.isExhaustive && this.doubledSearch.isExhaustive };
  }

  private nameComponents(name: CycleName, variant: Variant, kinds: number): void {
    for (const members of cyclicComponents(this.graph, kinds)) {
      if (this.anyNamed(members, name === 'G2-item' ? '' : variant)) continue;
      this.record(`${name}${variant}`, this.search.shortest(members, kinds)!, members);
    }
  }

  /** If two transactions read the same version and both overwrote it, each missed the other's write. */
  private nameLostUpdates(): void {
    const nodeOf = new Map([...this.graph.transaction].map((transaction, node) => [transaction, node]));
    for (const [first, second] of this.lostUpdates) {
      const one = nodeOf.get(first.transaction);
      const other = nodeOf.get(second.transaction);
      if (one === undefined || other === undefined || this.anyNamed([one, other])) continue;
      this.record('lost-update', [missed(first, second), missed(second, first)], [one, other]);
    }
  }

  /** Finds cycles without adjacent anti-dependencies, preferring those with exactly one. */
  private nameSingle(variant: Variant, order: number): void {
    const antiDependencies = RW | (order & ANTI_DEPENDENCIES);
    const others = WRITES | WR | (order & ~ANTI_DEPENDENCIES);
    for (const doubled of cyclicComponents(this.doubled, antiDependencies | others)) {
      const members = [...new Set(doubled.map((node) => node >> 1))];
      if (this.anyNamed(members, variant)) continue;
      const edges =
        this.doubledSearch.shortestWithOne(doubled, antiDependencies, others) ??
        this.doubledSearch.shortest(doubled, antiDependencies | others)!;
      // If the first search ran out of budget, the second search may still find a cycle with exactly one
      // anti-dependency.
      const isSingle = edges.filter(({ kind }) => (kind & antiDependencies) !== 0).length === 1;
      this.record(`${isSingle ? 'G-single' : 'G-nonadjacent'}${variant}`, edges, members);
    }
  }

  private anyNamed(members: readonly number[], variant: Variant = ''): boolean {
    const least = variant === '-process' ? SKEWED : 0;
    return members.some((node) => this.isNamed[node] !== 0 && this.isNamed[node] !== least);
  }

  private record(name: AnomalyName, edges: readonly CycleEdge[], members: readonly number[]): void {
    for (const node of members) this.isNamed[node] = name === 'G2-item' ? SKEWED : 1;
    this.cycles.push({ name, edges });
  }
}

function missed({ transaction, reason }: Link, by: Link): CycleEdge {
  return { from: transaction, to: by.transaction, kind: RW, reason, lastReason: reason };
}
