import type { Distribution } from '../../sim/random/distribution.ts';
import type { Regions } from '../cluster-plan.ts';
import { DISTRIBUTION_MAPS } from '../fields/distribution-map.ts';
import { readLeaf } from '../fields/leaf.ts';
import type { LinkRule } from '../scenario.ts';
import { asMap, unknownName } from '../text/section.ts';
import { described, type MapTree, type Tree } from '../text/tree.ts';
import { SELECTOR_NAMES } from './faults/target.ts';
import type { Reading } from './topology.ts';

/** The nodes and clients that can be assigned to a region. */
export interface RegionCandidates {
  readonly names: readonly string[];
  /** The members of each fixed role. */
  readonly roles: Readonly<Record<string, readonly string[]>>;
  /** Names that are reserved because they already identify fault targets. */
  readonly taken: readonly string[];
}

/** Reads the field `regions`: `{ east: [n1, n2], west: [n3, c1] }`. */
export function readRegions(tree: Tree | null, candidates: RegionCandidates | null, reading: Reading): Regions {
  const { problems } = reading;
  const regions = new Map<string, readonly string[]>();
  const homes = new Map<string, string>();
  for (const { key, keySpan, value } of asMap(tree, 'regions', problems)?.entries ?? []) {
    const taken = [...(candidates === null ? [] : [...candidates.names, ...candidates.taken]), ...SELECTOR_NAMES];
    if (!/^[a-z][\w-]*$/i.test(key)) {
      problems.error(keySpan, `'${key}' is not a valid region name`, { expected: 'a name such as east or eu-west-1' });
    } else if (taken.includes(key) || key === 'sender' || key === 'receiver') {
      const message = `'${key}' is already in use as a fault target`;
      problems.error(keySpan, message, { expected: 'a different region name, such as east' });
    }
    const items = value.kind === 'list' ? value.items : [value];
    if (items.length === 0)
      problems.error(value.span, `region ${key} is empty`, { expected: 'a list such as [n1, n2, c1]' });
    const members = items.flatMap((item) => readMember(item, candidates, reading).map((name) => ({ name, item })));
    for (const { name, item } of members) {
      const home = homes.get(name);
      if (home !== undefined)
        problems.error(item.span, `'${name}' is already in region ${home}`, { expected: 'one region per node' });
      homes.set(name, key);
    }
    regions.set(key, [...new Set(members.map(({ name }) => name))]);
  }
  return Object.fromEntries(regions);
}

function readMember(tree: Tree, candidates: RegionCandidates | null, { problems }: Reading): readonly string[] {
  if (tree.kind !== 'scalar' || typeof tree.value !== 'string') {
    problems.error(tree.span, `${described(tree)} is not a node name`, {
      expected: 'a node such as n1, or a client such as c1',
    });
    return [];
  }
  if (candidates === null || candidates.names.includes(tree.text)) return [tree.text];
  if (Object.hasOwn(candidates.roles, tree.text)) return candidates.roles[tree.text]!;
  unknownName('node', tree.text, tree.span, [...candidates.names, ...Object.keys(candidates.roles)], problems);
  return [];
}

/** Adds the clients that no region names to the regions in turn, and such servers to the first region. */
export function withEverybody(regions: Regions, { names }: RegionCandidates, clients: readonly string[]): Regions {
  const placed = Object.values(regions).flat();
  const unplaced = names.filter((name) => !placed.includes(name));
  const turns = unplaced.filter((name) => clients.includes(name));
  const count = Object.keys(regions).length;
  const homeOf = (name: string) => Math.max(0, turns.indexOf(name)) % count;
  return Object.fromEntries(
    Object.entries(regions).map(([region, members], index) => [
      region,
      [...members, ...unplaced.filter((name) => homeOf(name) === index)],
    ]),
  );
}

const LATENCY = { kind: 'durations', about: '', default: null } as const;

/**
 * Reads `network.between`: either one latency for all pairs of regions, or a map such as `{ east: { west: 40ms } }`.
 */
export function readBetween(tree: Tree | null, regions: Regions, reading: Reading): readonly LinkRule[] {
  if (tree === null) return [];
  const { problems } = reading;
  const names = Object.keys(regions);
  if (names.length < 2) {
    problems.error(tree.span, "'between' requires at least two regions", {
      expected: "a 'regions' field such as 'regions: { east: [n1, n2], west: [n3] }'",
    });
    return [];
  }
  if (tree.kind === 'map' && !tree.entries.some(({ key }) => Object.hasOwn(DISTRIBUTION_MAPS, key))) {
    return readMatrix(tree, regions, reading);
  }
  const latency = readLeaf(tree, LATENCY, problems) as Distribution | undefined;
  if (latency === undefined) return [];
  return names.flatMap((one) =>
    names.filter((other) => other !== one).map((other) => ({ from: regions[one]!, to: regions[other]!, latency })),
  );
}

/**
 * Reads the latencies between pairs of regions. A latency that is given for only one direction applies to both
 * directions.
 */
function readMatrix(map: MapTree, regions: Regions, reading: Reading): readonly LinkRule[] {
  const { problems } = reading;
  const names = Object.keys(regions);
  const latencies = new Map<string, Distribution>();
  for (const { key: from, keySpan, value } of map.entries) {
    if (!names.includes(from)) unknownName('region', from, keySpan, names, problems);
    for (const { key: to, keySpan: place, value: written } of asMap(value, from, problems)?.entries ?? []) {
      if (!names.includes(to)) unknownName('region', to, place, names, problems);
      else if (to === from) {
        const suggestion = "Use 'network.latency' for the latency within a region.";
        problems.error(place, `'between' cannot set a latency from ${from} to itself`, { suggestion });
      }
      const latency = readLeaf(written, LATENCY, problems) as Distribution | undefined;
      if (latency !== undefined) latencies.set(`${from} ${to}`, latency);
    }
  }
  const pairs = names.flatMap((one) => names.filter((other) => other !== one).map((other) => [one, other] as const));
  const latencyOf = (one: string, other: string) =>
    latencies.get(`${one} ${other}`) ?? latencies.get(`${other} ${one}`);
  const missing = pairs.find(([one, other]) => latencyOf(one, other) === undefined);
  if (missing !== undefined && problems.errors.length === 0) {
    const [one, other] = missing;
    const expected = `a latency for each pair of regions, as in '${one}: { ${other}: 40ms }'`;
    problems.error(map.span, `the latency between ${one} and ${other} is missing`, { expected });
  }
  return pairs.flatMap(([one, other]) => {
    const latency = latencyOf(one, other);
    return latency === undefined ? [] : [{ from: regions[one]!, to: regions[other]!, latency }];
  });
}
