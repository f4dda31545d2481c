import { asSeconds } from '../../../base/text/written-durations.ts';
import type { Target, WorseNetwork } from '../../../faults/fault.ts';
import { verbOfSection } from '../../../faults/traits.ts';
import { RANDOM_FAULT } from '../../../options/synonyms.ts';
import type { ProtocolDefinition } from '../../../protocol/definition.ts';
import { readQuantity } from '../../fields/distribution-map.ts';
import { readLeaf } from '../../fields/leaf.ts';
import { DURATION } from '../../fields/quantity.ts';
import type { ValuesOfShapes } from '../../fields/shape.ts';
import { offering, removing, replacing } from '../../fixes/fix.ts';
import { findFault } from '../../registry.ts';
import type { NemesisEntry, NemesisPlan } from '../../scenario.ts';
import { asList, asMap, checkKeys, readGiven, readSection } from '../../text/section.ts';
import {
  described,
  entryOf,
  isNone,
  type MapEntry,
  type MapTree,
  sourceOf,
  type Tree,
  textOf,
  valueAt,
} from '../../text/tree.ts';
import { parseYaml } from '../../text/yaml.ts';
import type { Topology } from '../topology.ts';
import { type EntryContext, readDuration, readVerb, type VerbPart } from './fault-entry.ts';
import { NEMESIS_FIELDS, NEMESIS_NETWORK_FIELDS } from './fault-table.ts';
import { mixes, mixNamed } from './mixes.ts';
import { readTrigger } from './trigger.ts';

/** Shorter cycles would schedule millions of faults. */
const MIN_CYCLE_US = 1000;

export interface ReadNemesis {
  readonly plan: NemesisPlan | null;
  readonly verbs: readonly VerbPart[];
}

/** Reads the field `nemesis`: a list of entries, `{ swarm: true, faults: [ … ] }`, or `default`. */
export function readNemesis(tree: Tree | null, context: EntryContext): ReadNemesis {
  const { problems } = context;
  if (tree === null || isNone(tree)) return { plan: null, verbs: [] };
  const mix = readMix(tree, context);
  if (mix !== null) return readEntries(mix.entries, mix.swarm, context, mix.name);
  if (tree.kind === 'scalar') {
    const expected = `${Object.keys(mixes).join(', ')}, a list of random faults, or { swarm: true, faults: [ … ] }`;
    problems.error(tree.span, `${described(tree)} is not a valid nemesis`, { expected });
    return { plan: null, verbs: [] };
  }
  if (tree.kind === 'list') return readEntries(tree.items, false, context);
  checkKeys(tree, ['swarm', 'network', 'faults'], 'nemesis', problems);
  const swarm = valueAt(tree, 'swarm');
  const on = swarm === null ? false : readLeaf(swarm, { kind: 'flag', about: '', default: false }, problems);
  const { plan, verbs } = readRandomFaults(tree, on === true, context);
  const network = entryOf(tree, 'network');
  if (network === null || plan === null) return { plan, verbs };
  const worse = readWorseNetwork(network, context);
  return { plan: { ...plan, network: worse.network }, verbs: [worse.verb, ...verbs] };
}

/** Reads the `faults` field of a nemesis, which is optional if `network` is set. */
function readRandomFaults(tree: MapTree, swarm: boolean, context: EntryContext): ReadNemesis {
  const { problems } = context;
  const faults = valueAt(tree, 'faults');
  if (faults === null && valueAt(tree, 'network') === null)
    problems.error(tree.span, "'faults' is missing", {
      expected: `a list of random faults, or ${Object.keys(mixes).join(' or ')}`,
    });
  const mix = faults === null ? null : readMix(faults, context);
  if (mix !== null) return readEntries(mix.entries, swarm, context, mix.name);
  return readEntries(asList(faults, 'faults', problems), swarm, context);
}

function readWorseNetwork(entry: MapEntry, context: EntryContext): { network: WorseNetwork; verb: VerbPart } {
  const { topology, joining, problems, registry } = context;
  const atMost = readSection(asMap(entry.value, 'network', problems), NEMESIS_NETWORK_FIELDS, 'network', problems);
  const key = verbOfSection('network');
  const names = [...(topology?.servers ?? []).map(({ name }) => name), ...joining, ...(topology?.clients ?? [])];
  const all = { kind: 'list', targets: [...new Set(names)].map((name): Target => ({ kind: 'node', name })) } as const;
  const subject = { kind: 'link', from: all, to: all } as const;
  const definition = findFault(registry, key)!;
  // `network` is checked against the fault model as if it were a link fault.
  const verb = { definition, verbEntry: { ...entry, key }, subject, modifiers: {}, momentary: false };
  return { network: { path: 'nemesis.network', verb: key, subject, atMost }, verb };
}

/** Expands the name of a fault mix into its entries. Returns null if the value is not such a name. */
function readMix(
  tree: Tree,
  { topology, problems, registry }: EntryContext,
): { readonly name: string; readonly swarm: boolean; readonly entries: readonly Tree[] } | null {
  const mix = tree.kind === 'scalar' ? mixNamed(tree.text) : undefined;
  if (mix === undefined) return null;
  const { span } = tree;
  const entries = topology === null ? [] : mix.entries(withoutEmptyRoles(topology), registry.faults);
  const trees = entries.map((entry) => parseYaml(sourceOf(span.source.file, entry, span.source.flag), problems));
  return { name: textOf(tree)!, swarm: mix.swarm, entries: trees.flatMap((each) => each ?? []) };
}

/** A role that has no node in this scenario cannot be a target. */
function withoutEmptyRoles({ protocol, servers }: Topology): ProtocolDefinition {
  const roles = Object.entries(protocol.roles ?? {}).filter(([role]) => servers.some((each) => each.role === role));
  return protocol.roles === undefined ? protocol : { ...protocol, roles: Object.fromEntries(roles) };
}

function readEntries(items: readonly Tree[], swarm: boolean, context: EntryContext, mix?: string): ReadNemesis {
  const read = items.flatMap((item, index) => {
    if (isNone(item)) return [];
    const map = asMap(item, 'nemesis', context.problems, `an entry such as ${RANDOM_FAULT}`);
    const entry = map === null ? null : readEntry(map, index, context);
    return entry === null ? [] : [entry];
  });
  const entries = read.map(({ entry }): NemesisEntry => (mix === undefined ? entry : { ...entry, mayStopOne: true }));
  return {
    plan: { swarm, entries, network: null, ...(mix !== undefined && { mix }) },
    verbs: read.map(({ verb }) => verb),
  };
}

function readEntry(map: MapTree, index: number, context: EntryContext): { entry: NemesisEntry; verb: VerbPart } | null {
  const { problems } = context;
  const verb = readVerb(map, Object.keys(NEMESIS_FIELDS), context);
  const timing = { ...map, entries: map.entries.filter(({ key }) => Object.hasOwn(NEMESIS_FIELDS, key)) };
  const given = readGiven(timing, NEMESIS_FIELDS, 'nemesis', problems);
  const often = readOften(map, given, context);
  if (verb === null) return null;
  const entry: NemesisEntry = {
    path: `nemesis[${index}]`,
    verb: verb.definition.verb,
    subject: verb.subject,
    modifiers: verb.modifiers,
    often,
    ...readDuration(map, verb, context),
    between: readBetween(given.between ?? null, context),
    keepMajority: given.keep === 'majority',
    most: given.max ?? null,
    ...(given.cooldown != null && { cooldownUs: given.cooldown }),
  };
  const { lasts } = entry;
  if (often.kind === 'gap' && (lasts === null || lasts === 'forever' || lasts.mean + often.gap.mean < MIN_CYCLE_US)) {
    problems.error(map.span, "'gap' needs a duration in 'for', and the two must add up to at least 1ms on average", {
      expected: "'gap: 0s..20s, for: 0s..20s'",
    });
  }
  return { entry, verb };
}

/** Reads how often a random fault fires. Exactly one of `every`, `gap`, `times` and `when` must be set. */
function readOften(
  map: MapTree,
  { every, gap, times, chance }: Partial<ValuesOfShapes<typeof NEMESIS_FIELDS>>,
  context: EntryContext,
): NemesisEntry['often'] {
  const { problems } = context;
  const [one, other] = map.entries.filter(({ key }) => ['every', 'gap', 'times', 'when'].includes(key));
  const expected = "'every: 3s', 'times: 4' or 'when: { write: log }, chance: 5%'";
  if (one === undefined) problems.error(map.span, 'this entry has no frequency', { expected });
  else if (other !== undefined) {
    problems.error(other.keySpan, `'${one.key}' and '${other.key}' are mutually exclusive`, { expected });
  }
  const [when, odds] = [valueAt(map, 'when'), entryOf(map, 'chance')];
  if (when === null) {
    if (odds !== null) problems.error(odds.keySpan, "'chance' requires 'when'", { expected });
    if (gap != null) return { kind: 'gap', gap };
    return every == null ? { kind: 'times', count: times ?? 0 } : { kind: 'every', meanUs: every };
  }
  if (odds === null) problems.error(when.span, "this 'when' needs a 'chance'", { expected });
  for (const entry of when.kind === 'map' ? when.entries : []) {
    const { key, keySpan } = entry;
    if (key !== 'nth' && key !== 'every') continue;
    const words = "Remove it, or move the entry to 'faults' and remove 'chance'.";
    problems.error(
      keySpan,
      `'${key}' is not allowed here, because 'chance' selects the events at which a random fault fires`,
      { fixes: [offering(words, removing(entry))] },
    );
  }
  const trigger = readTrigger(when, context);
  if (trigger === null) return { kind: 'times', count: 0 };
  return { kind: 'when', trigger: { ...trigger, every: true }, chance: chance ?? 0 };
}

function readBetween(tree: Tree | null, { problems, forUs }: EntryContext): NemesisEntry['between'] {
  const whole = { firstUs: 0, lastUs: forUs };
  if (tree === null) return whole;
  if (tree.kind !== 'list' || tree.items.length !== 2) {
    problems.error(tree.span, `${described(tree)} is not a pair of times`, {
      expected: 'a list of two times, such as [1s, 11s]',
    });
    return whole;
  }
  const [first, last] = tree.items.map((item, index) =>
    index === 1 && textOf(item) === 'end' ? forUs : readQuantity(item, DURATION, problems),
  );
  if (first == null || last == null) return whole;
  const tooLate = `this time is after the run's fault phase, which ends at ${asSeconds(forUs)}`;
  if (first > forUs) {
    const text = asSeconds(last > first ? last : first + forUs);
    const words = `Start earlier, or set 'run.for' to ${text}.`;
    problems.error(tree.items[0]!.span, tooLate, {
      fixes: [offering(words, { kind: 'set', path: ['run', 'for'], text })],
      suggestion: "Start earlier, or raise 'run.for'.",
    });
  } else if (first > last) problems.error(tree.span, 'this is a reversed range', { expected: '[START, END]' });
  else if (last > forUs)
    problems.error(tree.items[1]!.span, tooLate, {
      fixes: [
        {
          edits: [replacing(tree.items[1]!.span, 'end')],
          words: "Write 'end' for the end of that phase.",
          isGuess: true,
        },
      ],
    });
  return { firstUs: first, lastUs: last };
}
