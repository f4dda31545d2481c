/** Returns the indices of a node's neighbors. Indices outside the cluster are ignored. */
type Neighbors = (index: number, count: number) => readonly number[];

const grid: Neighbors = (index, count) => {
  const width = Math.ceil(Math.sqrt(count));
  const column = index % width;
  return [index + width, index - width, column < width - 1 ? index + 1 : -1, column > 0 ? index - 1 : -1];
};

function tree(branches: number): Neighbors {
  return (index) => [
    Math.floor((index - 1) / branches),
    ...Array.from({ length: branches }, (_, child) => index * branches + child + 1),
  ];
}

/** Maelstrom's topologies, with neighbors in its order (src/maelstrom/workload/broadcast.clj). */
export const topologies = {
  grid,
  line: (index) => [index - 1, index + 1],
  total: (index, count) => Array.from({ length: count }, (_, other) => (other === index ? -1 : other)),
  tree: tree(2),
  tree2: tree(2),
  tree3: tree(3),
  tree4: tree(4),
} as const satisfies Readonly<Record<string, Neighbors>>;

export type Topology = keyof typeof topologies;

/** The default topology. The order of neighbors determines the order of messages, and therefore the trace hash. */
const sortedGrid: Neighbors = (index, count) => grid(index, count).toSorted((a, b) => a - b);

/** Returns the neighbors of each node, as the `topology` message lists them. */
export function topologyOf(
  topology: Topology | null,
  names: readonly string[],
): Readonly<Record<string, readonly string[]>> {
  const neighbors = topology === null ? sortedGrid : topologies[topology];
  return Object.fromEntries(
    names.map((name, index) => [name, neighbors(index, names.length).flatMap((other) => names[other] ?? [])]),
  );
}
