import { namesFrom } from '../answers.ts';
import { type Fix, removing, renames, renaming, replacing } from '../fixes/fix.ts';
import { otherPlaces } from '../fixes/misplaced.ts';
import { loadersIn, withSelectedPlugin } from '../plugin-loader.ts';
import { findPreset, findProtocol, isProtocolFile } from '../registry.ts';
import type { Scenario } from '../scenario.ts';
import { replacesUserClass } from '../server-classes.ts';
import { listed, readSection } from '../text/section.ts';
import {
  described,
  entryOf,
  type MapEntry,
  type MapTree,
  type Span,
  shortened,
  type Tree,
  textOf,
  valueAt,
} from '../text/tree.ts';
import { withScaledDefaults } from '../time-scale.ts';
import { warnAboutUnusedOptions } from '../warnings/options.ts';
import { asksForDefault } from './default-option.ts';
import { demandedOf } from './eventually.ts';
import { readPreset } from './preset.ts';
import { drawnFrom, type ProtocolChoice, type Reading } from './topology.ts';

/**
 * Reads the normalised field `protocol`, such as `{ use: raft, heartbeat: 50ms }`. Returns null if the protocol is
 * unknown.
 */
export function readProtocol(tree: Tree | null, root: MapTree, reading: Reading): ProtocolChoice | null {
  const { problems, registry } = reading;
  const names = registry.protocols.map(({ name }) => name);
  if (tree === null) {
    problems.error(atStart(root), "the field 'protocol' is missing", { expected: listed(names) });
    return null;
  }
  const preset = tree.kind === 'map' && !hasOwnPresetOption(tree, reading) ? valueAt(tree, 'preset') : null;
  if (tree.kind === 'map' && preset !== null) return readPreset(tree, preset, reading);
  const named = tree.kind === 'map' ? loadersIn(registry).find((plugin) => plugin.isNamedIn?.(tree)) : undefined;
  if (tree.kind === 'map' && named !== undefined) {
    const choice = named.readProtocol!(tree, root, reading);
    return choice && { ...choice, protocol: withSelectedPlugin(choice.protocol, loadersIn(registry)) };
  }
  const use = tree.kind === 'map' ? valueAt(tree, 'use') : tree;
  if (tree.kind !== 'map' || use === null || use.kind !== 'scalar' || typeof use.value !== 'string') {
    const message =
      use === null ? "'use' is missing: it names the protocol" : `${described(use)} is not a protocol name`;
    problems.error((use ?? tree).span, message, { expected: listed(names) });
    return null;
  }
  const protocol = findProtocol(registry, use.text);
  if (protocol === null) {
    unknownProtocol(use.text, entryOf(tree, 'use')!, names, reading);
    return null;
  }
  const given = {
    ...tree,
    entries: tree.entries.filter((entry) => entry.key !== 'use' && !asksForDefault(entry, protocol.options)),
  };
  const elsewhere = (entry: MapEntry) => [...asProtocol(entry, use.text, names), ...otherPlaces(entry, 'protocol')];
  const { timeScale } = reading;
  const fields = withScaledDefaults(protocol.options, timeScale);
  const options = readSection(given, fields, protocol.name, problems, elsewhere);
  // A protocol file that extends a built-in protocol has the times that its author has chosen.
  const isScalable = protocol.timing !== undefined && !isProtocolFile(use.text);
  return { protocol, options, ...(isScalable && { isScalable }), ...(timeScale && { timeScale }) };
}

/** An unknown option whose value names a protocol, such as `detector: phi-accrual`, asks for that protocol. */
function asProtocol(entry: MapEntry, used: string, names: readonly string[]): readonly Fix[] {
  const name = textOf(entry.value);
  if (name === null || !names.includes(name)) return [];
  const edits = [removing(entry), { kind: 'set', path: ['protocol', 'use'], text: name } as const];
  // Other detectors are kinds of heartbeat, but `{ use: raft, detector: swim }` is still about Raft.
  const isGuess = used !== 'heartbeat' || entry.key !== 'detector';
  return [
    {
      edits,
      isGuess,
      words: `'${name}' is a separate protocol. Write 'use: ${name}'.`,
      shows: 'protocol',
      isPartial: true,
    },
  ];
}

/** Warns about options that conflict with each other or with the scenario's environment. */
export function adviseOn(
  tree: Tree | null,
  scenario: ProtocolChoice & Pick<Scenario, 'nodes' | 'network' | 'disk' | 'expect'>,
  { problems }: Reading,
): void {
  // Skip these warnings if there are errors, because invalid values would cause spurious conflicts.
  if (tree === null || problems.errors.length > 0) return;
  const { protocol, options, nodes, network, disk, expect } = scenario;
  const links = [network, ...network.links, ...(network.between ?? [])];
  const latencies = links.flatMap(({ latency }) => latency ?? []);
  const minUs = Math.min(...latencies.map(({ min }) => min));
  const maxUs = Math.max(...latencies.map(({ max }) => max));
  const isCounted = protocol.countedRole !== undefined || nodes.every(({ role }) => role === null);
  const isLossy = links.some(({ loss = 0, corrupt = 0 }) => loss + corrupt > 0);
  const surroundings = {
    nodes: isCounted ? drawnFrom({ protocol, servers: nodes }).length : null,
    roles: nodes.map(({ role }) => role),
    latency: { minUs, maxUs },
    isLossy,
    sync: disk.sync,
    // If a property is listed twice, the shorter bound applies.
    eventually: Object.fromEntries(
      demandedOf(expect)
        .toReversed()
        .map(({ property, withinUs }) => [property, withinUs]),
    ),
  };
  warnAboutUnusedOptions(tree, protocol, options, problems);
  for (const piece of protocol.ineffectiveOptions?.(options, surroundings) ?? [])
    problems.warning(tree.span, piece, { code: 'unused-setting' });
  const advice = namesFrom('warnings', () => protocol.warnings?.(options, surroundings)) ?? [];
  // A negative control breaks the protocol's assumptions on purpose.
  const isIntended = expect.violated.length > 0;
  for (const piece of advice) problems.warning(tree.span, piece, isIntended ? { isNote: true } : {});
  for (const piece of protocol.optionNotes?.(options, surroundings) ?? [])
    problems.warning(tree.span, piece, { isNote: true });
}

/** A custom protocol may define its own option named `preset`. */
function hasOwnPresetOption(tree: MapTree, { registry }: Reading): boolean {
  const use = textOf(valueAt(tree, 'use'));
  return use !== null && findProtocol(registry, use)?.options.preset !== undefined;
}

function unknownProtocol(
  name: string,
  { keySpan, value: { span } }: MapEntry,
  names: readonly string[],
  { problems, registry }: Reading,
): void {
  if (isProtocolFile(name)) {
    problems.error(span, `the protocol file '${shortened(name)}' was not loaded`);
    return;
  }
  if (findPreset(registry, name) !== null) {
    const edit = keySpan === span ? replacing(span, `{ preset: ${name} }`) : renaming(keySpan, 'use', 'preset');
    problems.error(span, `'${name}' is a preset, not a protocol`, {
      fixes: [{ edits: [edit], words: `Write 'protocol: { preset: ${name} }'.`, isPartial: true }],
    });
    return;
  }
  problems.error(span, `unknown protocol '${shortened(name)}'`, {
    choices: listed([...names, './a-file.js']),
    // The protocol's options could not be checked before, so errors in them do not count against the name.
    fixes: renames(span, name, names).map((fix) => ({ ...fix, isPartial: true })),
  });
}

/** Reads the field `bug`. The value `none` selects no bug. */
export function readBug(tree: Tree | null, choice: ProtocolChoice | null, { problems }: Reading) {
  if (tree === null || choice === null) return null;
  if (tree.kind !== 'scalar') {
    problems.error(tree.span, `${described(tree)} is not a bug name`, { expected: 'the name of a planted bug' });
    return null;
  }
  if (tree.value === null || tree.text === 'none') return null;
  const { name, bugs } = choice.protocol;
  const bug = bugs.find((known) => known.name === tree.text) ?? null;
  if (bug !== null && replacesUserClass(bug, choice.protocol)) {
    const message = `the planted bug '${bug.name}' replaces your node class, so nodes with this bug do not run your changes`;
    problems.warning(tree.span, message);
  }
  if (bug !== null) return bug;
  const names = bugs.map((known) => known.name);
  problems.error(tree.span, `${name} has no planted bug '${shortened(tree.text)}'`, {
    choices: names.length > 0 ? listed(names) : null,
    fixes: renames(tree.span, tree.text, names),
  });
  return null;
}

/** Missing top-level fields are reported at the first key of the file. */
export function atStart({ span, entries }: MapTree): Span {
  const first = entries[0]?.keySpan ?? span;
  return { ...first, end: Math.min(first.end, first.start + 40) };
}
