import type { ProtocolDefinition } from '../../protocol/definition.ts';
import type { Regions } from '../cluster-plan.ts';
import { NETWORK_FIELDS, RULE_FIELDS } from '../fields/table.ts';
import type { LinkRule, Scenario } from '../scenario.ts';
import { asList, asMap, readGiven, readSection, unknownName } from '../text/section.ts';
import { described, entryOf, type Tree, valueAt } from '../text/tree.ts';
import { warnAboutOneWayLatency, warnAboutShadowedRules } from '../warnings/network.ts';
import { readBetween } from './regions.ts';
import type { Reading } from './topology.ts';

/** The possible endpoints of a link: individual names, and the members of each fixed role and region. */
export interface Ends {
  readonly names: readonly string[];
  readonly roles: Readonly<Record<string, readonly string[]>>;
}

interface Surroundings {
  readonly regions: Regions;
  /** The regions, together with the nodes and clients that none of them names. */
  readonly assigned: Regions;
  readonly protocol: ProtocolDefinition | null;
}

export function readNetwork(
  tree: Tree | null,
  ends: Ends | null,
  { regions, assigned, protocol }: Surroundings,
  reading: Reading,
): Scenario['network'] {
  const { problems } = reading;
  const map = asMap(tree, 'network', problems);
  const fields = readSection(map, NETWORK_FIELDS, 'network', problems);
  const { links, between, bandwidth, unplaced, ...whole } = fields;
  const isGiven = map !== null && valueAt(map, 'fifo') !== null;
  const fifo = isGiven ? whole.fifo : protocol?.links === 'connections';
  const rules = asList(links, 'links', problems).flatMap((item) => {
    const rule = readRule(item, ends, reading);
    return rule === null ? [] : [{ rule, span: item.span }];
  });
  warnAboutShadowedRules(rules, problems);
  if (between === null) warnAboutOneWayLatency(rules, regions, problems);
  const sites = between !== null && unplaced === 'assigned' ? assigned : regions;
  const latencies = readBetween(between, sites, reading);
  if (bandwidth === 0) {
    problems.error(valueAt(map!, 'bandwidth')!.span, 'this value must be greater than 0', {
      expected: 'a bandwidth such as 1MB/s',
    });
  }
  const limit = bandwidth === null ? {} : { bandwidth };
  return {
    ...whole,
    ...limit,
    fifo,
    links: rules.map(({ rule }) => rule),
    between: latencies,
    ...(between !== null && { sites }),
  };
}

function readRule(tree: Tree, ends: Ends | null, reading: Reading): LinkRule | null {
  const map = asMap(tree, 'links', reading.problems, 'a rule such as { from: n1, to: any, loss: 5% }');
  if (map === null) return null;
  const between = entryOf(map, 'between');
  if (between !== null) {
    reading.problems.error(between.keySpan, "unknown field 'between' in links", {
      suggestion: "Use 'network.between' for the latency between regions, as in 'between: { us: { eu: 40ms } }'.",
    });
    return null;
  }
  const { from = null, to = null, ...behaviour } = readGiven(map, RULE_FIELDS, 'links', reading.problems);
  if (Object.keys(behaviour).length === 0 && map.entries.every(({ key }) => key === 'from' || key === 'to')) {
    const expected = 'latency, loss, duplicate, corrupt or fifo in addition to from and to';
    reading.problems.error(map.span, 'this rule changes nothing', { expected });
  }
  return { from: readEnds(from, ends, reading), to: readEnds(to, ends, reading), ...behaviour };
}

function readEnds(tree: Tree | null, ends: Ends | null, reading: Reading): readonly string[] | null {
  if (tree === null || (tree.kind === 'scalar' && (tree.text === 'any' || tree.text === 'all'))) return null;
  if (tree.kind === 'list' && tree.items.length > 0) return tree.items.flatMap((item) => readEnd(item, ends, reading));
  if (tree.kind === 'scalar') return readEnd(tree, ends, reading);
  reading.problems.error(tree.span, `${described(tree)} is not a node name`, {
    expected: 'a node, a list of nodes, or any',
  });
  return null;
}

function readEnd(tree: Tree, ends: Ends | null, { problems }: Reading): readonly string[] {
  if (tree.kind !== 'scalar' || typeof tree.value !== 'string') {
    problems.error(tree.span, `${described(tree)} is not a node name`, { expected: 'a node, a list of nodes, or any' });
    return [];
  }
  if (ends === null || ends.names.includes(tree.text)) return [tree.text];
  if (Object.hasOwn(ends.roles, tree.text)) return ends.roles[tree.text]!;
  if (tree.text === 'clients') return ends.names.filter((name) => /^c\d+$/.test(name));
  unknownName('node', tree.text, tree.span, [...ends.names, ...Object.keys(ends.roles)], problems);
  return [];
}
