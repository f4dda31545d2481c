import { type ConfigFile, pathFrom } from './scenario-text.ts';
import { type MapTree, type Span, type Tree, textOf } from './tree.ts';

export type ConfigTree = MapTree & Pick<ConfigFile, 'warning'>;

/** Replaces each `protocol.config` of a scenario and of its variants, except where it stands beside `system`. */
export function mapConfigs(tree: Tree, replace: (config: Tree) => Tree, path = ''): Tree {
  if (/^(variants\..+\.)?protocol\.config$/.test(path)) return replace(tree);
  if (tree.kind !== 'map') return tree;
  const pathOf = (key: string) => (path === '' ? key : `${path}.${key}`);
  if (tree.entries.some(({ key }) => /^(variants\..+\.)?protocol\.system$/.test(pathOf(key)))) return tree;
  const entries = tree.entries.map((entry) => ({
    ...entry,
    value: mapConfigs(entry.value, replace, pathOf(entry.key)),
  }));
  return { ...tree, entries };
}

/**
 * Returns a function for `mapConfigs` that replaces the path of a configuration file with a map of its keys.
 *
 * @param writtenIn the base file that contains the paths, or an empty string for the scenario file and for flags
 */
export function inliningConfigs(configs: readonly ConfigFile[], writtenIn: string): (config: Tree) => Tree {
  return (config) => {
    const named = textOf(config);
    const file = named === null ? undefined : configs.find(({ path }) => path === pathFrom(writtenIn, named));
    return file === undefined ? config : treeOf(file, config.span);
  };
}

function treeOf({ values, warning }: ConfigFile, span: Span): ConfigTree {
  const entries = Object.entries(values).map(([key, value]) => ({
    key,
    keySpan: span,
    value: { kind: 'scalar', value, text: String(value), span, size: 1 } as const,
  }));
  return { kind: 'map', entries, span, size: entries.length + 1, warning };
}

/** Flattens nested maps into entries with dotted keys. */
export function flattened(map: MapTree, prefix = ''): MapTree['entries'] {
  return map.entries.flatMap((entry) =>
    entry.value.kind === 'map'
      ? flattened(entry.value, `${prefix}${entry.key}.`)
      : { ...entry, key: prefix + entry.key },
  );
}
