import type { Modifier, NamedParts } from '../../../faults/definition.ts';
import { suggestName } from '../../../options/synonyms.ts';
import { loaderOf } from '../../plugin-loader.ts';
import { findPreset } from '../../registry.ts';
import { asMap, readGiven, unknownName } from '../../text/section.ts';
import { described, type MapEntry, type Tree, textOf } from '../../text/tree.ts';
import { readWords } from '../command-words.ts';
import { readBug } from '../protocol.ts';
import type { Reading, Topology } from '../topology.ts';

type Special = Extract<Modifier, { readonly kind: 'special' }>['special'];

/**
 * Reads a fault modifier that refers to the protocol or its nodes. Returns null if it is invalid or the protocol is
 * unknown.
 */
export function readPart(
  tree: Tree,
  special: Special,
  context: Reading & { readonly topology: Topology | null },
): NamedParts[Special] | null {
  const { topology, problems } = context;
  if (topology === null) return null;
  switch (special) {
    case 'options':
      return withDerived(readOptions(tree, topology, context), tree, topology);
    case 'bug':
      return readBug(tree, topology, context);
    case 'node':
      return readNode(tree, topology, context);
    case 'process':
      return readProcess(tree, topology, context);
    case 'command':
      return readOperatorCommand(tree, topology, context);
    case 'addresses': {
      const entries = asMap(tree, 'addresses', problems, 'a map such as { n2: n4 }')?.entries ?? [];
      for (const { key, keySpan } of entries) checkNode(key, keySpan, topology, context);
      return Object.fromEntries(
        entries.flatMap(({ key, value }) => {
          const node = readNode(value, topology, context);
          return node === null ? [] : [[key, node]];
        }),
      );
    }
  }
}

function withDerived<Options extends Readonly<Record<string, unknown>> | null>(
  options: Options,
  { span }: Tree,
  topology: Topology,
): Options {
  return options && { ...topology.derivedFrom?.(options, span), ...options };
}

/** Reads protocol options without applying defaults. */
function readOptions(
  tree: Tree,
  topology: Topology,
  reading: Reading,
  servers = topology.servers,
): Readonly<Record<string, unknown>> | null {
  const { protocol } = topology;
  const { problems } = reading;
  const map = asMap(tree, 'options', problems, `options of ${protocol.name}, as in { name: value }`);
  if (map === null) return null;
  const own = loaderOf(protocol).readOptions?.(map, topology, servers, reading);
  if (own != null) return own;
  const preset = findPreset(reading.registry, topology.preset);
  if (preset === null || topology.optionsOfSettings === undefined)
    return readGiven(map, protocol.options, protocol.name, problems);

  // ZooKeeper's settings have the names of Zab's options, but are plain numbers.
  const isSetting = ({ key, value }: MapEntry) =>
    Object.hasOwn(preset.settings, key) &&
    (!Object.hasOwn(protocol.options, key) || /^\d+$/.test(value.kind === 'scalar' ? value.text : ''));
  const settings = map.entries.filter(isSetting);
  const others = { ...map, entries: map.entries.filter((entry) => !isSetting(entry)) };
  const options = readGiven(others, protocol.options, protocol.name, problems);
  if (settings.length === 0) return options;
  for (const { key, keySpan } of servers.length < topology.servers.length ? settings : []) {
    if (!preset.clusterWide?.test(key)) continue;
    problems.error(keySpan, `${preset.name} has one value of '${key}' for the whole cluster`, {
      suggestion: "Set it under 'protocol', or change it with 'deploy: all'.",
    });
  }
  return { ...topology.optionsOfSettings({ ...map, entries: settings }, options), ...options };
}

/**
 * Reads the field `options`, such as `{ n2: { heartbeat: 500ms } }`. `groups` lists the members of each fixed role and
 * region.
 */
export function readNodeOptions(
  tree: Tree | null,
  topology: Topology,
  groups: Readonly<Record<string, readonly string[]>>,
  reading: Reading,
): Readonly<Record<string, Readonly<Record<string, unknown>>>> {
  const { problems } = reading;
  const names = topology.servers.map(({ name }) => name);
  const nodes: Record<string, Readonly<Record<string, unknown>>> = {};
  for (const { key, keySpan, value } of asMap(tree, 'options', problems)?.entries ?? []) {
    if (Object.hasOwn(topology.protocol.options, key) && !names.includes(key)) {
      const expected =
        `a node name, as in '${names[0]}: { ${key}: … }'; ` +
        `to set the option for all nodes, put it under 'protocol'`;
      const edits = [{ kind: 'move', at: keySpan.start, path: ['protocol', key] } as const];
      const fixes = [{ edits, words: "It belongs under 'protocol'.", shows: 'protocol', isPartial: true as const }];
      problems.error(keySpan, `'${key}' is an option of ${topology.protocol.name}`, { choices: expected, fixes });
      continue;
    }
    const members = names.includes(key) ? [key] : (groups[key]?.filter((name) => names.includes(name)) ?? []);
    const option =
      members.length === 0 && value.kind === 'scalar' ? suggestName(key, Object.keys(topology.protocol.options)) : null;
    if (option !== null) {
      const edits = [{ kind: 'move', at: keySpan.start, path: ['protocol', key] } as const];
      problems.error(keySpan, `'${key}' is not a node, and 'options' sets options for single nodes`, {
        fixes: [{ edits, words: "It belongs under 'protocol'.", shows: 'protocol', isPartial: true }],
      });
      continue;
    }
    if (members.length === 0) unknownName('node', key, keySpan, [...names, ...Object.keys(groups)], problems);
    const options = readOptions(
      value,
      topology,
      reading,
      topology.servers.filter(({ name }) => members.includes(name)),
    );
    for (const name of members) nodes[name] = { ...nodes[name], ...options };
  }
  return Object.fromEntries(
    Object.entries(nodes).map(([name, options]) => [name, withDerived(options, tree!, topology)]),
  );
}

function readNode(tree: Tree, topology: Topology, reading: Reading): string | null {
  if (tree.kind !== 'scalar' || typeof tree.value !== 'string') {
    reading.problems.error(tree.span, `${described(tree)} is not a node name`, { expected: 'a node such as n2' });
    return null;
  }
  return checkNode(tree.text, tree.span, topology, reading) ? tree.text : null;
}

function readProcess(tree: Tree, topology: Topology, reading: Reading): string | null {
  const { problems } = reading;
  const name = textOf(tree);
  if (!name || name.includes('/')) {
    problems.error(tree.span, `${described(tree)} is not the name of a process`, {
      expected: 'a name without a directory, such as postgres',
    });
    return null;
  }
  if (!loaderOf(topology.protocol).runsNativePrograms?.(topology, reading))
    problems.error(tree.span, "'process' applies only to native programs, and this scenario runs none", {
      suggestion: "Remove 'process' to kill the whole node.",
    });
  return name;
}

function readOperatorCommand(tree: Tree, topology: Topology, reading: Reading): NamedParts['command'] {
  const { problems } = reading;
  if (!loaderOf(topology.protocol).runsNativePrograms?.(topology, reading))
    problems.error(tree.span, 'a command can run only beside a native program, and this scenario runs none', {
      expected: "a protocol with 'system', or with 'speaks: sockets' and a Linux executable",
    });
  const isScript = tree.kind === 'scalar' && tree.value !== null && tree.text.trim() !== '';
  return isScript ? tree.text.trim() : readWords(tree, tree, problems);
}

function checkNode(name: string, span: Tree['span'], { servers }: Topology, { problems }: Reading): boolean {
  const names = servers.map((server) => server.name);
  if (names.includes(name)) return true;
  unknownName('node', name, span, names, problems);
  return false;
}
