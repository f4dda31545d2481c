import type { Animation, Link } from '../animation.ts';

/** Groups of server indexes, and the time at which the groups last changed. */
export interface Sides {
  readonly groups: readonly (readonly number[])[];
  readonly sinceUs: number;
}

const known = new WeakMap<Animation, Map<number, readonly (readonly number[])[]>>();

/** Returns the sides of the current partition, largest first. A connected cluster is one group. */
export function sidesAt(animation: Animation, timeUs: number): Sides {
  let sinceUs = Number.NEGATIVE_INFINITY;
  for (const { cut, startUs, endUs } of animation.faults) {
    if (cut.length === 0) continue;
    if (startUs <= timeUs) sinceUs = Math.max(sinceUs, startUs);
    if (endUs !== null && endUs <= timeUs) sinceUs = Math.max(sinceUs, endUs);
  }
  const found = known.getOrInsertComputed(animation, () => new Map());
  const groups = found.getOrInsertComputed(sinceUs, () => groupsAt(animation, sinceUs));
  return { groups, sinceUs };
}

/** Groups servers by partition side and region. `region` is empty for servers that are in no region. */
export function quartersOf(
  { regions }: Animation,
  groups: readonly (readonly number[])[],
): readonly { readonly region: string; readonly nodes: readonly number[] }[] {
  const named = [...regions, { name: '', nodes: [] }];
  const regionOf = (node: number) => regions.find(({ nodes }) => nodes.includes(node))?.name ?? '';
  return groups.flatMap((group) =>
    named.flatMap(({ name }) => {
      const nodes = group.filter((node) => regionOf(node) === name);
      return nodes.length === 0 ? [] : [{ region: name, nodes }];
    }),
  );
}

/** Returns the indexes of the groups with which a client can exchange messages in at least one direction. */
export function reachableSides(
  animation: Animation,
  timeUs: number,
  client: number,
  groups: Sides['groups'],
): readonly number[] {
  if (groups.length === 1) return [0];
  const cut = cutAt(animation, timeUs);
  const isReachable = (server: number) => !cut.has(`${client} ${server}`) || !cut.has(`${server} ${client}`);
  return [...groups.keys()].filter((side) => groups[side]!.some(isReachable));
}

/**
 * Returns the pairs of actors whose link is cut in at least one direction, and the pairs whose link is only degraded.
 */
export function troubledLinks({ faults }: Animation, timeUs: number): Record<'cut' | 'degraded', readonly Link[]> {
  const active = faults.filter(({ startUs, endUs }) => startUs <= timeUs && (endUs === null || endUs > timeUs));
  const seen = new Set<string>();
  const pairsOf = (kind: 'cut' | 'degraded') =>
    active
      .flatMap((fault) => fault[kind])
      .map(([from, to]): Link => [Math.min(from, to), Math.max(from, to)])
      .filter((link) => link[0] !== link[1] && seen.size < seen.add(link.join()).size);
  return { cut: pairsOf('cut'), degraded: pairsOf('degraded') };
}

/** Returns the blocked links as `from to`. */
function cutAt({ faults }: Animation, timeUs: number): ReadonlySet<string> {
  return new Set(
    faults
      .filter(({ startUs, endUs }) => startUs <= timeUs && (endUs === null || endUs > timeUs))
      .flatMap((fault) => fault.cut.map(([from, to]) => `${from} ${to}`)),
  );
}

function groupsAt(animation: Animation, timeUs: number): readonly (readonly number[])[] {
  const { actors, regions } = animation;
  const cut = cutAt(animation, timeUs);
  const servers = actors.flatMap(({ isServer }, index) => (isServer ? [index] : []));
  // Nodes with different fixed roles are laid out by role instead.
  if (new Set(servers.map((index) => actors[index]!.fixedRole)).size > 1) return [servers];
  const left = new Set(servers);
  const groups: number[][] = [];
  for (const first of left) {
    const group = [first];
    left.delete(first);
    // The group grows during this loop.
    for (const one of group) {
      for (const other of left) {
        if (cut.has(`${one} ${other}`) && cut.has(`${other} ${one}`)) continue;
        group.push(other);
        left.delete(other);
      }
    }
    groups.push(group.sort((a, b) => a - b));
  }
  // Keep regions in a stable order if possible.
  return groups.sort((a, b) => (regions.length > 1 ? a[0]! - b[0]! : b.length - a.length));
}
