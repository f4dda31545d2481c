import { asSeconds } from '../../../base/text/written-durations.ts';
import type { FaultDefinition } from '../../../faults/definition.ts';
import type { FaultEntry, FaultSubject } from '../../../faults/fault.ts';
import { isMomentary } from '../../../faults/traits.ts';
import { flood } from '../../../faults/verbs/flood.ts';
import { expressedElsewhere, suggestName, synonymsOf } from '../../../options/synonyms.ts';
import { capabilitiesOf } from '../../../plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../../../protocol/definition.ts';
import type { Distribution } from '../../../sim/random/distribution.ts';
import { constant } from '../../../sim/random/distributions.ts';
import { readLeaf } from '../../fields/leaf.ts';
import { onOneLine } from '../../fixes/apply.ts';
import { offering, removing, renamedTo, renames, replacing } from '../../fixes/fix.ts';
import { splitting } from '../../fixes/split.ts';
import { loaderOf } from '../../plugin-loader.ts';
import { findFault } from '../../registry.ts';
import { asMap, listed, readGiven, unknownField, unknownName } from '../../text/section.ts';
import { entryOf, type MapEntry, type MapTree, type Tree, textOf, valueAt, withEntry } from '../../text/tree.ts';
import type { Reading, Topology } from '../topology.ts';
import type { ChangedNodes } from './changed-nodes.ts';
import { readPart } from './deployed-version.ts';
import { asForever, countInTarget, intoTrigger, lastingRestart, slowByDuration, triggersFor } from './fault-fixes.ts';
import { exampleFor, isMisplaced } from './fault-hints.ts';
import { reportMeantFault } from './fault-meanings.ts';
import { readSubject } from './fault-subject.ts';
import { MATCH_FIELDS, TIMING_FIELDS, TRIGGER_FIELDS } from './fault-table.ts';
import { checkFloodTarget } from './flood-target.ts';
import { readRepetition } from './repetition.ts';
import { latest } from './schedule.ts';
import { withSharedSettings } from './shared-settings.ts';
import type { TargetContext } from './target.ts';
import { partiesOf, readTrigger } from './trigger.ts';

/** A placeholder that lets parsing continue after an invalid timing. */
const NO_TIMING: FaultEntry['timing'] = { kind: 'at', at: constant(0) };

/**
 * The parts that entries of `faults` and `nemesis` have in common: the fault type (verb), its target (subject) and its
 * modifiers.
 */
export interface VerbPart {
  readonly definition: FaultDefinition;
  readonly verbEntry: MapEntry;
  readonly subject: FaultSubject;
  readonly modifiers: Readonly<Record<string, unknown>>;
  readonly momentary: boolean;
  /** Whether the fault lasts for ever. */
  readonly isPermanent?: boolean;
}

export interface EntryContext extends Reading, ChangedNodes {
  readonly topology: Topology | null;
  readonly forUs: number;
}

/** Reads one entry of `faults`. Reports an error and returns null if the entry names no fault type. */
export function readFaultEntry(
  tree: Tree,
  index: number,
  context: EntryContext,
): { entry: FaultEntry; verb: VerbPart } | null {
  const written = asMap(tree, 'faults', context.problems, 'an entry such as { at: 2s, crash: leader, for: 4s }');
  if (written === null) return null;
  const map = withWholeTrigger(written, context);
  // Without an interval, `times` asks for random starts, which only a nemesis has.
  const fields = Object.keys(TIMING_FIELDS).filter((key) => key !== 'times' || entryOf(map, 'repeatEvery') !== null);
  const verb = readVerb(map, fields, context);
  const timing = readTiming(map, verb, context);
  if (verb === null) return null;
  const entry: FaultEntry = {
    path: `faults[${index}]`,
    verb: verb.definition.verb,
    subject: verb.subject,
    modifiers: verb.modifiers,
    timing,
    ...readDuration(map, verb, context),
  };
  return { entry, verb: { ...verb, isPermanent: entry.lasts === 'forever' } };
}

/** Moves `nth`, `every` and `delay` from the entry into `when`, unless the fault has a modifier with the same name. */
function withWholeTrigger(map: MapTree, { registry }: EntryContext): MapTree {
  const when = entryOf(map, 'when');
  if (when?.value.kind !== 'map') return map;
  const inside = when.value.entries;
  const own = map.entries.flatMap(({ key }) => Object.keys(findFault(registry, key)?.modifiers ?? {}));
  const belongs = ({ key }: MapEntry) => {
    return Object.hasOwn(MATCH_FIELDS, key) && !own.includes(key) && !inside.some((entry) => entry.key === key);
  };
  const value = { ...when.value, entries: [...inside, ...map.entries.filter(belongs)] };
  return withEntry({ ...map, entries: map.entries.filter((entry) => !belongs(entry)) }, { ...when, value });
}

/**
 * Finds the fault type of an entry and reads the fault's subject and modifiers. `timing` lists the other fields that
 * the entry may have.
 */
export function readVerb(map: MapTree, timing: readonly string[], context: EntryContext): VerbPart | null {
  const { problems, registry } = context;
  const verbs = verbsIn(map, context);
  const [verbEntry, second] = verbs;
  const found = verbEntry === undefined ? null : findFault(registry, verbEntry.key);
  const isKnown = ({ key }: MapEntry) =>
    key === found?.verb || timing.includes(key) || Object.hasOwn(found?.modifiers ?? {}, key);
  // A protocol adds its own modifiers to a Byzantine fault.
  const isInvalid = found?.lies === undefined && !map.entries.every(isKnown);
  if (isInvalid && reportMeantFault(map, verbEntry, timing, context.topology, problems)) return null;
  if (second !== undefined) {
    const accepts = ({ key }: MapEntry, field: string) =>
      key === field || Object.hasOwn(findFault(registry, key)?.modifiers ?? {}, field);
    const onlyOf = (one: MapEntry, other: MapEntry) =>
      map.entries.filter(({ key }) => accepts(one, key) && !accepts(other, key));
    problems.error(second.keySpan, `two faults in one entry: '${verbEntry?.key}' and '${second.key}'`, {
      fixes: [splitting(map, onlyOf(verbEntry!, second), onlyOf(second, verbEntry!))],
    });
  }
  if (verbEntry === undefined || found === null) {
    missingVerb(map, timing, context);
    return null;
  }
  const definition = found.lies === undefined ? found : withLies(found, context.topology?.protocol.lies ?? {});
  checkEntryKeys(map, timing, definition, context);
  const when = valueAt(map, 'when');
  const parties = partiesOf(when);
  const isRefused = textOf(valueAt(map, 'expected')) === 'refused';
  const target: TargetContext = {
    ...{ ...context, verb: definition.verb, clients: definition.clients === true },
    ...{ parties, isRefused, namedClients: definition.namedClients === true },
  };
  const subject = withSharedSettings(readSubject(verbEntry, definition, target), verbEntry, map, context);
  const isFlood = definition.verb === flood.verb;
  if (isFlood && subject.kind === 'target' && context.topology !== null)
    checkFloodTarget(subject.target, verbEntry.value.span, context.topology, problems);
  if (subject.kind === 'message' && parties?.message !== true) {
    const expected = "'when: { send: … }' or 'when: { deliver: … }' in the same entry";
    problems.error(verbEntry.keySpan, `'${definition.verb}' needs a trigger that matches a message`, { expected });
  }
  if (subject.kind === 'message' && subject.action === 'hold' && when?.kind === 'map' && entryOf(when, 'send') !== null)
    problems.error(verbEntry.value.span, 'only an arriving message can be held', {
      expected: "'when: { deliver: … }'",
    });
  const delay = subject.kind === 'message' && when?.kind === 'map' ? entryOf(when, 'delay') : null;
  if (delay !== null) {
    const action = `{ delay: ${onOneLine(delay.value)} }`;
    const words = `To delay the message, write 'message: ${action}' and remove this field.`;
    const [removal, change] = [removing(delay), replacing(verbEntry.value.span, action)];
    const edits = delay.keySpan.start > verbEntry.keySpan.start ? [removal, change] : [change, removal];
    problems.error(delay.keySpan, `the trigger of a '${definition.verb}' fault cannot have a delay`, {
      fixes: [offering(words, ...edits)],
    });
  }
  const modifiers = readModifiers(map, verbEntry, definition, timing, context);
  const { protocol } = context.topology ?? {};
  const lack = protocol === undefined ? null : lackOf(protocol, definition, subject, modifiers);
  if (lack !== null) problems.error(verbEntry.keySpan, lack.message, { expected: lack.expected });
  return { definition, verbEntry, subject, modifiers, momentary: isMomentary(definition, modifiers) };
}

/**
 * Returns the keys that name a fault type. The same key can name a fault type, as in `slow: n1, by: 10x`, or modify a
 * different fault, as in `disk: n1, slow: 10x`.
 */
function verbsIn(map: MapTree, { registry }: EntryContext): readonly MapEntry[] {
  const faults = map.entries.flatMap((entry) => findFault(registry, entry.key) ?? []);
  const isModifier = (name: string) => faults.some(({ modifiers }) => Object.hasOwn(modifiers, name));
  return map.entries.filter(({ key }) => faults.some(({ verb }) => verb === key) && !isModifier(key));
}

/** Adds the protocol's custom Byzantine behaviours to the fault's modifiers. */
function withLies(definition: FaultDefinition, lies: NonNullable<ProtocolDefinition['lies']>): FaultDefinition {
  const own = Object.keys(lies).map(
    (name) => [name, { kind: 'flag', about: 'a Byzantine behaviour', default: null }] as const,
  );
  return { ...definition, modifiers: { ...Object.fromEntries(own), ...definition.modifiers } };
}

/** Returns the first Byzantine behaviour in a fault that the protocol does not define, if any. */
export function unknownLie(
  { lies = {} }: ProtocolDefinition,
  definition: FaultDefinition,
  modifiers: Readonly<Record<string, unknown>>,
): string | undefined {
  return definition.lies?.(modifiers).find((name) => !Object.hasOwn(lies, name));
}

/** Returns the reason why a protocol does not support a fault, or null if it does. */
function lackOf(
  protocol: ProtocolDefinition,
  definition: FaultDefinition,
  subject: FaultSubject,
  modifiers: Readonly<Record<string, unknown>>,
): { readonly message: string; readonly expected: string } | null {
  const { name, cooperates, receives, leaderRole } = protocol;
  const { verb, needsProtocol } = definition;
  if (definition.lies !== undefined) {
    const lie = unknownLie(protocol, definition, modifiers);
    if (lie === undefined) return null;
    const expected = `silent, or a definition with lies: { ${lie}: (message, to, liar) => … }`;
    return { message: `${name} does not define the Byzantine behaviour '${lie}'`, expected };
  }
  if (needsProtocol !== true) return null;
  if (!cooperates.includes(verb)) {
    const message = `'${verb}' requires protocol support, which ${name} does not provide`;
    const usual = `a different fault, or a definition with cooperates: ['${verb}']`;
    return { message, expected: loaderOf(protocol).insteadOfCooperation ?? usual };
  }
  if (subject.kind !== 'membership') return null;
  if (receives.Reconfigure !== true) {
    const message = `'${verb}' sends the message Reconfigure, which ${name} does not handle`;
    return { message, expected: 'receives: { Reconfigure: true } in its definition, and onReconfigure in its nodes' };
  }
  const { membershipChanges = ['add', 'remove', 'transfer'] } = protocol;
  const change = subject.asLearner ? 'addLearner' : subject.change;
  if (!membershipChanges.includes(change)) {
    return { message: `${name} does not support '${change}'`, expected: listed(membershipChanges) };
  }
  if (subject.change !== 'transfer' || leaderRole !== null) return null;
  return { message: `'transfer' transfers leadership, but ${name} has no leader`, expected: 'add or remove' };
}

/** Reports an entry that names no fault type. An unknown key in such an entry is probably a misspelled fault type. */
function missingVerb(map: MapTree, timing: readonly string[], { problems, registry, topology }: EntryContext): void {
  const verbs = registry.faults.map(({ verb }) => verb);
  const modifiers = registry.faults.flatMap((fault) => Object.keys(fault.modifiers));
  const unknown = map.entries.filter(({ key }) => !timing.includes(key) && !modifiers.includes(key));
  const example = exampleFor(map, timing, verbs, topology);
  if (example !== null) {
    problems.error(example.span, example.message, { fixes: example.fixes, choices: listed(verbs) });
    return;
  }
  if (unknown.length === 0) {
    problems.error(map.span, 'this entry has no fault', { expected: listed(verbs) });
    return;
  }
  const meant = unknown.find(({ key }) => suggestName(key, verbs) !== null) ?? unknown[0];
  for (const entry of unknown) {
    const { key, keySpan } = entry;
    const suggestion = expressedElsewhere(key);
    if (suggestion !== null) problems.error(keySpan, `unknown fault '${key}'`, { suggestion });
    else if (key === meant?.key) unknownName('fault', key, keySpan, verbs, problems);
    else if (!isMisplaced(map, entry, timing, problems)) unknownField(key, keySpan, timing, 'this entry', problems);
  }
}

function checkEntryKeys(
  map: MapTree,
  timing: readonly string[],
  definition: FaultDefinition,
  context: EntryContext,
): void {
  const { problems, registry } = context;
  const own = Object.keys(definition.modifiers);
  const isTriggered = valueAt(map, 'when') !== null;
  for (const entry of map.entries) {
    const { key, keySpan } = entry;
    if (timing.includes(key) || own.includes(key) || findFault(registry, key) !== null) continue;
    if (isTriggered && Object.hasOwn(TRIGGER_FIELDS, key)) {
      problems.error(keySpan, `'${key}' describes the event, but is outside 'when'`, {
        fixes: intoTrigger(map, entry),
        suggestion: `Move it into 'when', as in 'when: { …, ${key}: … }'.`,
      });
      continue;
    }
    if (isMisplaced(map, entry, timing, problems)) continue;
    if (key === 'count' && definition.subject === 'target') {
      problems.error(keySpan, `unknown field 'count' in an entry with '${definition.verb}'`, {
        fixes: countInTarget(map, definition.verb, entry, context.topology),
        suggestion: `The target selects the number of nodes, as in '${definition.verb}: { any: 2 }' or '{ any: 2, of: ROLE }'.`,
      });
      continue;
    }
    const owners = registry.faults.filter(({ modifiers }) => Object.hasOwn(modifiers, key)).map(({ verb }) => verb);
    if (owners.length === 0) {
      unknownField(key, keySpan, [...own, ...timing], `an entry with '${definition.verb}'`, problems, [
        ...triggersFor(entry, context.topology),
        ...asForever(entry),
      ]);
      continue;
    }
    const expected = own.length === 0 ? null : listed(own);
    const message = `'${key}' does not apply to '${definition.verb}'; it applies to ${owners.join(', ')}`;
    const fixes = synonymsOf(key, [...own, ...timing]).map((name) => renamedTo(keySpan, key, name));
    problems.error(keySpan, message, { expected, fixes });
  }
}

/** In a nemesis entry, timing fields take precedence over modifiers with the same name. */
function readModifiers(
  map: MapTree,
  verbEntry: MapEntry,
  definition: FaultDefinition,
  timing: readonly string[],
  context: EntryContext,
) {
  const { problems } = context;
  const names = Object.keys(definition.modifiers).filter((name) => !timing.includes(name));
  const mine = { ...map, entries: map.entries.filter(({ key }) => names.includes(key)) };
  const asDelay = names.includes('by') ? slowByDuration(map, context.topology) : [];
  if (asDelay.length > 0) {
    const message = "'by' multiplies the node's processing time, so it cannot be a duration";
    problems.error(valueAt(map, 'by')!.span, message, { expected: 'a factor such as 10x', fixes: asDelay });
    return {};
  }
  const given: Readonly<Record<string, unknown>> = readGiven(mine, definition.modifiers, definition.verb, problems);
  const written = mine.entries.filter(({ value }) => !(value.kind === 'scalar' && value.value === false));
  const narrowedBy = (name: string) => {
    const modifier = definition.modifiers[name]!;
    return 'narrows' in modifier ? modifier.narrows : null;
  };
  const set = written.filter(({ key }) => narrowedBy(key) === null);
  for (const { key, keySpan } of written) {
    if (
      definition.fileModifiers?.includes(key) &&
      context.topology !== null &&
      capabilitiesOf(context.topology.protocol).files === 'never'
    )
      problems.error(keySpan, `'${key}' applies only to the files of programs`, { suggestion: 'Remove it.' });
    const narrowed = narrowedBy(key);
    if (narrowed !== null && !set.some((entry) => narrowed.includes(entry.key)))
      problems.error(keySpan, `'${key}' applies only to ${narrowed.map((name) => `'${name}'`).join(' and ')}`);
  }
  if (definition.needs !== undefined && set.length === 0) {
    const expected = `${definition.needs === 'one' ? 'one' : 'at least one'} of ${names.filter((name) => narrowedBy(name) === null).join(', ')}`;
    problems.error(verbEntry.keySpan, `'${definition.verb}' requires a modifier`, { expected });
  }
  if ((definition.needs === 'one' || definition.hasExclusiveModifiers) && set[1] !== undefined) {
    const message = `'${set[0]?.key}' and '${set[1].key}' cannot be used in one entry`;
    problems.error(set[1].keySpan, message, { fixes: [splitting(map, [set[0]!], set.slice(1))] });
  }
  const parts = Object.entries(given).map(([name, value]) => {
    const modifier = definition.modifiers[name]!;
    return [name, modifier.kind === 'special' ? readPart(value as Tree, modifier.special, context) : value] as const;
  });
  return Object.fromEntries(parts.filter(([, value]) => value !== null));
}

function readTiming(map: MapTree, verb: VerbPart | null, context: EntryContext): FaultEntry['timing'] {
  const { problems, forUs } = context;
  const [at, when] = [entryOf(map, 'at'), entryOf(map, 'when')];
  if (at === null && when === null) {
    problems.error(verb?.verbEntry.keySpan ?? map.span, 'this entry has no timing', {
      expected: "'at: 2s' or a 'when' trigger in the same entry",
    });
  }
  if (at !== null && when !== null) {
    const later = at.keySpan.start > when.keySpan.start ? at : when;
    problems.error(later.keySpan, "two timings in one entry: 'at' and 'when'");
  }
  const trigger = when === null ? null : readTrigger(when.value, context);
  const start = at === null ? null : readDistributionLeaf(at.value, TIMING_FIELDS.at, context);
  if (at !== null && start !== null && latest(start) > forUs) {
    const message = `this fault starts after the run's fault phase, which ends at ${asSeconds(forUs)}`;
    const text = asSeconds(latest(start) + forUs);
    const edits = [{ kind: 'set', path: ['run', 'for'], text } as const];
    const fixes = [offering(`Start it earlier, or raise 'run.for' to ${text}.`, ...edits)];
    problems.error(at.value.span, message, { fixes, suggestion: "Start it earlier, or raise 'run.for'." });
  } else if (at !== null && start !== null && start.min >= forUs) {
    problems.warning(
      at.value.span,
      'this fault starts at the end of the fault phase, so the settle phase follows at once',
      {
        suggestion: `Set 'run: { for: ${asSeconds(2 * forUs)} }'.`,
      },
    );
  }
  const repetition = readRepetition(map, forUs, problems);
  if (trigger !== null) return { kind: 'when', trigger };
  return start === null ? NO_TIMING : { kind: 'at', at: start, ...repetition };
}

/** Reads `for`, or returns the fault's default. */
export function readDuration(map: MapTree, verb: VerbPart, context: EntryContext): Pick<FaultEntry, 'lasts' | 'stays'> {
  const written = entryOf(map, 'for');
  if (written !== null) return { lasts: readLasts(written, verb, context) };
  return verb.definition.stays?.(verb.modifiers) ? { lasts: 'forever', stays: true } : { lasts: null };
}

/** Returns null if the fault lasts until the settle phase, or is instantaneous. */
function readLasts(lasts: MapEntry, { momentary, verbEntry }: VerbPart, context: EntryContext): FaultEntry['lasts'] {
  if (momentary) {
    context.problems.error(lasts.keySpan, `'${verbEntry.key}' is instantaneous here and does not accept 'for'`, {
      fixes: lastingRestart(verbEntry),
    });
    return null;
  }
  if (lasts.value.kind === 'scalar' && typeof lasts.value.value === 'string' && /^[a-z]{3,}$/i.test(lasts.value.text)) {
    if (lasts.value.text === 'forever') return 'forever';
    if (lasts.value.text === 'settle') return null;
    context.problems.error(lasts.value.span, `'${lasts.value.text}' is not a duration`, {
      expected: 'a duration such as 4s, settle or forever',
      fixes: renames(lasts.value.span, lasts.value.text, ['forever', 'settle']),
    });
    return null;
  }
  return readDistributionLeaf(lasts.value, { kind: 'durations', about: '', default: null }, context);
}

function readDistributionLeaf(
  tree: Tree,
  leaf: { readonly kind: 'durations'; readonly about: string; readonly default: null },
  { problems }: EntryContext,
): Distribution | null {
  return (readLeaf(tree, leaf, problems) as Distribution | undefined) ?? null;
}
