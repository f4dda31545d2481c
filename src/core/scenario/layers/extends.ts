import { isProtocolFile } from '../registry.ts';
import { inliningConfigs, mapConfigs } from '../text/config-files.ts';
import { normalised } from '../text/normalise.ts';
import { type Problems, positionOf } from '../text/problem.ts';
import { type BaseFile, directoryOf, pathFrom, type ScenarioText } from '../text/scenario-text.ts';
import {
  depthOf,
  described,
  entryOf,
  isNothing,
  type MapTree,
  type Source,
  sourceOf,
  type Tree,
  textOf,
  valueAt,
  withEntry,
  without,
} from '../text/tree.ts';
import { parseYaml } from '../text/yaml.ts';

/** The fields that are not inherited. A base file often sets `skip`, because it exists only to be extended. */
const NOT_INHERITED = ['scenario', 'about', 'skip', 'savedBy'];

/**
 * Parses a scenario file and the files that it extends. The scenario file comes first, so the index of a file is its
 * depth. Returns null if a problem was reported.
 */
export function parseFiles(file: string, { text, files }: ScenarioText, problems: Problems): readonly MapTree[] | null {
  const { bases = [], configs = [] } = files ?? {};
  const trees: MapTree[] = [];
  let source = sourceOf(file, text, null);
  for (let depth = 0; ; depth++) {
    const parsed = parseFile(source, problems);
    if (parsed === null) return null;
    const inline = inliningConfigs(configs, bases[depth - 1]?.path ?? '');
    const tree = configs.length === 0 ? parsed : (mapConfigs(parsed, inline) as MapTree);
    trees.push(without(tree, depth === 0 ? ['extends'] : ['extends', ...NOT_INHERITED]));

    const named = valueAt(tree, 'extends');
    if (named === null || isNothing(named)) return trees;
    const base = bases[depth];
    if (base === undefined) {
      const message =
        named.kind === 'scalar' ? 'the extended file was not loaded' : `${described(named)} is not a path`;
      problems.error(named.span, message, { expected: 'the path of one scenario file, as the command line reads it' });
      return null;
    }
    const position = { extendsLine: positionOf(named.span).line, depth: depth + 1 };
    source = { ...sourceOf(pathFrom(file, base.path), base.text, null), base: position };
  }
}

function parseFile(source: Source, problems: Problems): MapTree | null {
  const tree = parseYaml(source, problems);
  if (tree === null) return null;
  if (tree.kind === 'map') return normalised(tree);
  problems.error(tree.span, `${described(tree)} is not a scenario`, {
    expected: "fields such as 'scenario: a-name' and 'protocol: raft'",
  });
  return null;
}

/**
 * Rewrites the inherited paths of a merged file. They are written relative to their base file, but they are resolved
 * relative to the scenario's directory.
 */
export function relocated(root: MapTree, bases: readonly BaseFile[], problems: Problems): MapTree {
  if (bases.length === 0) return root;
  const protocol = entryOf(root, 'protocol');
  if (protocol?.value.kind !== 'map') return root;
  const fileOf = ({ span }: Tree) => bases[depthOf(span.source) - 1]?.path ?? '';
  const isElsewhere = (tree: Tree) => directoryOf(fileOf(tree)) !== '';
  const use = entryOf(protocol.value, 'use');
  const run = valueAt(protocol.value, 'run');
  if (use === null && run !== null && isElsewhere(run)) {
    problems.error(run.span, 'a program cannot be inherited from a file in a different directory', {
      suggestion: `Repeat 'protocol: { run: … }' in ${root.span.source.file}, with paths relative to that file.`,
    });
  }
  const moved = (tree: Tree): Tree => {
    if (tree.kind === 'map')
      return { ...tree, entries: tree.entries.map((each) => ({ ...each, value: moved(each.value) })) };
    if (tree.kind === 'list') return { ...tree, items: tree.items.map(moved) };
    if (tree.kind !== 'scalar' || typeof tree.value !== 'string' || !isElsewhere(tree)) return tree;
    const path = pathFrom(fileOf(tree), tree.text).replace(/^(?!\.\.\/|\/|[A-Za-z]:)/, './');
    return { ...tree, value: path, text: path };
  };
  const pathFields = use === null ? ['main', 'replace'] : isProtocolFile(textOf(use.value) ?? '') ? ['use'] : [];
  const system = textOf(valueAt(protocol.value, 'system'));
  if (system !== null) pathFields.push('config', 'init', ...(isProtocolFile(system) ? ['system'] : []));
  const entries = protocol.value.entries.map((entry) =>
    pathFields.includes(entry.key) ? { ...entry, value: moved(entry.value) } : entry,
  );
  return withEntry(root, { ...protocol, value: { ...protocol.value, entries } });
}
