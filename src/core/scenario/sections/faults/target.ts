import type { Target } from '../../../faults/fault.ts';
import { suggestName, synonymOf, wordsOf } from '../../../options/synonyms.ts';
import { capabilitiesOf } from '../../../plugin/capabilities-of.ts';
import { readLeaf } from '../../fields/leaf.ts';
import { type Fix, renamedTo, renames, replacing } from '../../fixes/fix.ts';
import type { Problems } from '../../text/problem.ts';
import { checkKeys, listed, unknownName } from '../../text/section.ts';
import { described, type MapTree, type ScalarTree, shortened, type Tree, valueAt } from '../../text/tree.ts';
import { drawnFrom, kindsOf, rolesOf, rolesPlayed, type Topology } from '../topology.ts';

/**
 * Static information about a trigger event: whether it is a message that a fault can still change, and whether its
 * sender or receiver is a client.
 */
export interface EventParties {
  readonly message: boolean;
  readonly sender: 'node' | 'client';
  readonly receiver: 'node' | 'client';
}

/** The context that determines which targets are valid. */
export interface TargetContext {
  /** The scenario's participants, or null if the protocol is unknown, in which case any name is accepted. */
  readonly topology: Topology | null;
  readonly problems: Problems;
  /** The name of the fault, used in error messages. */
  readonly verb: string;
  readonly clients: boolean;
  readonly namedClients?: boolean;
  /** The sender and receiver of the trigger event, or null if the fault has no trigger. */
  readonly parties: EventParties | null;
  /** True if the target belongs to a group of a partition. */
  readonly isInGroup?: boolean;
  /** True if the target is an endpoint of a link. */
  readonly isEnd?: boolean;
  /** True if the protocol is expected to reject this operator command. */
  readonly isRefused?: boolean;
  /** Nodes that `reconfigure` adds. */
  readonly joining: readonly string[];
  /** The joining nodes that are added as learners. */
  readonly learners?: readonly string[];
  /** Nodes that `reconfigure` removes. */
  readonly leaving: readonly string[];
}

const SELECTORS: Readonly<Record<string, Target>> = {
  any: { kind: 'any', count: 1, of: null },
  all: { kind: 'all', of: null },
  'all-members': { kind: 'all', of: null },
  'all-servers': { kind: 'all', of: null, isEveryServer: true },
  minority: { kind: 'minority' },
  majority: { kind: 'majority' },
};

/** The selectors that every target accepts. Error messages, the schema and the reference use this list. */
export const SELECTOR_NAMES = Object.keys(SELECTORS);

const REMAINDER: readonly string[] = ['rest', 'others'];

/** A placeholder that lets parsing continue after an invalid target. */
export const SOME_TARGET: Target = SELECTORS.any!;

/** Reads a node, a client, a role, a region, a selector, or a list of these, and reports any errors. */
export function readTarget(tree: Tree, context: TargetContext): Target {
  if (tree.kind === 'scalar') return readWord(tree, context);
  if (tree.kind === 'map') return readSelectorMap(tree, context);
  if (tree.items.length === 0) context.problems.error(tree.span, 'this list of targets is empty', { expected: WANTED });
  return { kind: 'list', targets: tree.items.map((item) => readTarget(item, context)) };
}

const WANTED = 'a node, a role, a region, any, all, all-servers, minority, majority, { any: 2 }, or a list of these';

function readWord(tree: ScalarTree, context: TargetContext): Target {
  const { topology, problems, parties, joining } = context;
  const word = tree.text;
  if (typeof tree.value !== 'string') {
    problems.error(tree.span, `${described(tree)} is not a valid target`, { expected: WANTED });
    return SOME_TARGET;
  }
  // Without a trigger, `sender` and `receiver` can only be roles of the protocol.
  const isRole = parties === null && topology !== null && rolesOf(topology).includes(word);
  if ((word === 'sender' || word === 'receiver') && !isRole) return readParty(tree, word, context);
  if (joining.includes(word) || topology === null || topology.servers.some(({ name }) => name === word)) {
    return Object.hasOwn(SELECTORS, word) ? SELECTORS[word]! : { kind: 'node', name: word };
  }
  // Roles and regions named `all-servers` are older than the selector.
  if (Object.hasOwn(SELECTORS, word) && !(word === 'all-servers' && kindsOf(topology).includes(word))) {
    if (word === 'minority' && joining.length === 0 && drawnFrom(topology).length < 3) {
      problems.warning(
        tree.span,
        `a minority of ${drawnFrom(topology).length} nodes is empty, so this fault never fires`,
      );
    }
    if (word === 'any' && context.isEnd) {
      const message =
        "'any' selects one random node here, although in 'when' and 'network.links' it matches every node";
      problems.warning(tree.span, message, { suggestion: "Write '{ any: 1 }' for one node, or 'all' for every node." });
    }
    const target = narrowed(SELECTORS[word]!, topology);
    // A node with a bad network also has bad links to a coordinator or a view service.
    return word === 'all' && context.isEnd && 'among' in target ? SELECTORS['all-servers']! : target;
  }
  warnOfReplacedRole(tree, context);
  if (rolesOf(topology).includes(word))
    return { kind: 'role', role: word, ...(context.verb !== 'when' && isShared(word, topology) && { isShared: true }) };
  if (Object.hasOwn(topology.regions, word)) return { kind: 'region', region: word, clients: context.clients };
  if (topology.clients.includes(word)) return readClient(tree, context);
  // In a partition, this selector leaves out the servers of the other groups.
  if (context.isInGroup && REMAINDER.includes(word)) return SELECTORS['all-servers']!;
  const names = [...topology.servers.map(({ name }) => name), ...kindsOf(topology), ...SELECTOR_NAMES];
  const every = parties !== null ? [...names, 'sender', 'receiver'] : names;
  unknownTarget(tree, context.clients ? [...every, ...topology.clients] : every, topology, context);
  return SOME_TARGET;
}

/**
 * Programs start in the role `node` only if they have no named role. This is not an error, because a program can still
 * announce that role, and because stored scenarios of hunts name it.
 */
function warnOfReplacedRole({ text, span }: ScalarTree, { topology, parties, problems }: TargetContext): void {
  if (
    text !== 'node' ||
    topology === null ||
    capabilitiesOf(topology.protocol).isDeclared ||
    !rolesOf(topology).includes(text)
  )
    return;
  const roles = new Set(topology.servers.map(({ role }) => role ?? text));
  if (roles.has(text)) return;
  const other = parties === null ? "'any' for a random node" : "'sender' for the node that triggers the fault";
  problems.warning(span, "no node has the role 'node', because this scenario names its roles", {
    suggestion: `Write ${[...roles].join(', ')}, or ${other}.`,
  });
}

/** Records which servers a selector leaves out, such as a coordinator, so that reports can say so. */
function narrowed(target: Target, topology: Topology | null): Target {
  const isOpen = (target.kind === 'any' || (target.kind === 'all' && !target.isEveryServer)) && target.of === null;
  if (topology === null || !isOpen) return target;
  const members = drawnFrom(topology);
  const without = topology.servers.filter((server) => !members.includes(server)).map(({ name }) => name);
  return without.length === 0 ? target : { ...target, among: { role: topology.protocol.countedRole!, without } };
}

/** Whether several nodes can hold a role at the same time. */
function isShared(role: string, topology: Topology): boolean {
  if (role === topology.protocol.leaderRole) return false;
  const holders = topology.servers.filter((server, index) =>
    rolesPlayed(topology, server, index).includes(role),
  ).length;
  // A role that is not fixed can be held by every node except the leader.
  return (holders || drawnFrom(topology).length - (topology.protocol.leaderRole === null ? 0 : 1)) > 1;
}

const NUMBERS: readonly string[] = ['one', 'two', 'three', 'four', 'five'];

/** Returns the selector for a phrase such as `2 followers` or `the leader's region`, or null. */
function selectorFor(phrase: string, names: readonly string[], topology: Topology): string | null {
  const [, amount = '', noun] = /^(\w+)[ -]+(\S+)$/.exec(phrase) ?? [];
  const count = /^\d+$/.test(amount) ? Number(amount) : NUMBERS.indexOf(amount) + 1;
  if (noun !== undefined && count > 0) {
    const role = roleMeant(noun, topology);
    return `{ any: ${count}${role === null ? '' : `, of: ${role}`} }`;
  }
  const words = wordsOf(phrase);
  const inside = names.find((name) => words.includes(name) || words.includes(`${name}s`));
  const isRegion = words.some((word) => synonymOf(word, ['regionOf']) !== null);
  return isRegion && inside !== undefined ? `{ regionOf: ${inside} }` : null;
}

/** Whether a selector accounts for each word of a phrase, which `{ any: 2 }` does not for `2 witnesses`. */
function saysAllOf(selector: string, phrase: string): boolean {
  const said = [...wordsOf(selector), ...NUMBERS, 'the', 's', 'node', 'server', 'replica'];
  const isSaid = (word: string): boolean => said.includes(word) || synonymOf(word, [...said, 'regionOf']) !== null;
  return wordsOf(phrase).every((word) => isSaid(word) || isSaid(word.replace(/s$/, '')));
}

/** Returns the role or region that a word means, in the singular or the plural. */
function roleMeant(word: string, topology: Topology): string | null {
  return suggestName(word, kindsOf(topology)) ?? suggestName(word.replace(/s$/, ''), kindsOf(topology));
}

/**
 * Returns the selector for `followers` or `every follower`, or null. The role alone is closer in spelling, but selects
 * only one of its nodes.
 */
export function wholeRoleFor(phrase: string, topology: Topology): string | null {
  const [, quantifier, noun = ''] = /^(?:(all|every|each|both)[ _-]*)?(.*)$/.exec(phrase) ?? [];
  const role = roleMeant(noun, topology);
  if (role === null || !rolesOf(topology).includes(role) || !isShared(role, topology)) return null;
  const isPlural = noun.endsWith(role.endsWith('s') ? 'es' : 's');
  return isPlural || quantifier !== undefined ? `{ all: ${role} }` : null;
}

function unknownTarget(tree: ScalarTree, names: readonly string[], topology: Topology, context: TargetContext): void {
  const { problems, verb } = context;
  // In a trigger, a role already matches all of its nodes.
  const wholeRole = verb === 'when' ? null : wholeRoleFor(tree.text, topology);
  const selector = selectorFor(tree.text, names, topology) ?? wholeRole;
  if (selector !== null) {
    const fix = { edits: [replacing(tree.span, selector)], words: `'${selector}'` };
    // A plural may also mean only some of the nodes.
    const isGuess = selector === wholeRole || !saysAllOf(selector, tree.text);
    const fixes: readonly Fix[] = [{ ...fix, isGuess }];
    problems.error(tree.span, `unknown node or role '${shortened(tree.text)}'`, { fixes });
    return;
  }
  const close = suggestName(tree.text, names);
  const looksLikeNode = /^[a-z]+\d+$/.test(tree.text);
  if (!looksLikeNode) {
    unknownName('node or role', tree.text, tree.span, names, problems);
    return;
  }
  const servers = topology.servers.map(({ name }) => name);
  const expected = `one of ${kindsOf(topology).join(', ')} or a node: ${rangeOf(servers)}`;
  const fixes = close !== null && !/\d$/.test(close) ? [renamedTo(tree.span, tree.text, close)] : [];
  problems.error(tree.span, `unknown node '${shortened(tree.text)}'`, { expected, fixes });
}

function rangeOf(names: readonly string[]): string {
  return names.length <= 6 ? names.join(', ') : `${names.slice(0, 3).join(', ')} … ${names.at(-1)}`;
}

function readParty(tree: ScalarTree, party: 'sender' | 'receiver', context: TargetContext): Target {
  const { parties, clients, verb, problems } = context;
  if (parties === null) {
    problems.error(tree.span, `there is no ${party} here`, {
      expected: "a 'when' trigger, because 'sender' and 'receiver' refer to its event",
    });
  } else if (parties[party] === 'client' && !clients) {
    problems.error(tree.span, `this ${party} is a client, but ${verb} applies only to nodes`);
  }
  return { kind: 'party', party };
}

function readClient(tree: ScalarTree, { clients, namedClients, verb, problems }: TargetContext): Target {
  if (!clients && !namedClients)
    problems.error(tree.span, `'${tree.text}' is a client, but ${verb} applies only to nodes`);
  return { kind: 'node', name: tree.text };
}

/** Reads a selector map, such as `{ any: 2 }`, `{ any: 2, of: follower }` or `{ all: follower }`. */
function readSelectorMap(map: MapTree, context: TargetContext): Target {
  const { problems } = context;
  const inside = valueAt(map, 'regionOf');
  if (inside !== null) return readRegionOf(map, inside, context);
  const [any, all] = [valueAt(map, 'any'), valueAt(map, 'all')];
  if (any !== null && all === null) {
    checkKeys(map, ['any', 'of'], 'this target', problems);
    const of = valueAt(map, 'of');
    const role = of === null ? null : readRole(of, context);
    return narrowed({ kind: 'any', count: readAnyCount(any, role, context), of: role }, context.topology);
  }
  if (all !== null && any === null) {
    checkKeys(map, ['all'], 'this target', problems);
    return { kind: 'all', of: readRole(all, context) };
  }
  problems.error(map.span, 'this map is not a valid target', {
    expected: '{ any: 2 }, { any: 2, of: follower }, { all: follower } or { regionOf: leader }',
    fixes: map.entries.flatMap(({ key, keySpan }) => renames(keySpan, key, ['regionOf'])),
  });
  return SOME_TARGET;
}

function readRegionOf(map: MapTree, inside: Tree, context: TargetContext): Target {
  const { topology, clients, problems } = context;
  checkKeys(map, ['regionOf'], 'this target', problems);
  const regions = Object.keys(topology?.regions ?? {});
  if (topology !== null && regions.length === 0) {
    problems.error(map.span, 'this scenario has no regions', {
      expected: "a field such as 'regions: { east: [n1, n2], west: [n3] }'",
    });
  }
  return { kind: 'region-of', of: readTarget(inside, context), regions, clients };
}

function readAnyCount(tree: Tree, role: string | null, { topology, problems }: TargetContext): number {
  const count = readLeaf(tree, { kind: 'count', about: '', default: null, atLeast: 1 }, problems);
  if (typeof count !== 'number') return 1;
  const most = topology === null ? Number.POSITIVE_INFINITY : drawnFrom(topology).length;
  if (role === null && count > most) problems.error(tree.span, `there are only ${most} nodes to choose from`);
  return count;
}

function readRole(tree: Tree, context: TargetContext): string | null {
  const { topology, problems } = context;
  if (tree.kind !== 'scalar' || typeof tree.value !== 'string') {
    const expected = topology === null ? 'a role' : listed(kindsOf(topology));
    problems.error(tree.span, `${described(tree)} is not a role`, { expected });
    return null;
  }
  if (topology !== null && !kindsOf(topology).includes(tree.text)) {
    unknownName('role', tree.text, tree.span, kindsOf(topology), problems);
  }
  warnOfReplacedRole(tree, context);
  return tree.text;
}
