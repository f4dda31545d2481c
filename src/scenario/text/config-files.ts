import { type MapTree, type Span, type Tree, textOf } from './tree.js';

// `protocol: { preset: etcd, config: ./etcd.conf.yml }` names a product's own configuration file. The loader appends the
// file's keys to the scenario's text as a comment, so that workers, artifacts and pages need no other file.

/** A configuration file, by dotted key. The value is null unless a preset uses it, because it may be a secret. */
export interface ConfigFile {
  /** The path as the scenario gives it. */
  readonly path: string;
  readonly values: Readonly<Record<string, string | number | boolean | null>>;
  /** Set if `--set protocol.config` names the file. */
  readonly isOfFlag?: true;
  /** Set if the product may get other settings than these values. */
  readonly warning?: { readonly message: string; readonly suggestion: string } | undefined;
}

export type ConfigTree = MapTree & Pick<ConfigFile, 'warning'>;

const MARKER = '# splitbrain: configuration file ';

export function withConfigFile(text: string, file: ConfigFile): string {
  return `${text}${text.endsWith('\n') ? '' : '\n'}${MARKER}${JSON.stringify(file)}\n`;
}

/** Returns the configuration files that are embedded in the text of one scenario file. */
export function configFilesOf(text: string): readonly ConfigFile[] {
  if (!text.includes(MARKER)) return [];
  return text.split('\n').flatMap((line) => {
    try {
      const file = line.startsWith(MARKER) ? JSON.parse(line.slice(MARKER.length)) : null;
      return typeof file?.path === 'string' && file.values instanceof Object ? [file as ConfigFile] : [];
    } catch {
      return [];
    }
  });
}

/** Replaces each `protocol.config` of a scenario and of its variants, except where it stands beside `system`. */
export function mapConfigs(map: MapTree, replace: (config: Tree) => Tree, prefix = ''): MapTree {
  if (map.entries.some(({ key }) => /^(variants\..+\.)?protocol\.system$/.test(prefix + key))) return map;
  const entries = map.entries.map((entry) => {
    const path = prefix + entry.key;
    if (/^(variants\..+\.)?protocol\.config$/.test(path)) return { ...entry, value: replace(entry.value) };
    return entry.value.kind === 'map' ? { ...entry, value: mapConfigs(entry.value, replace, `${path}.`) } : entry;
  });
  return { ...map, entries };
}

/** Replaces the path of each embedded configuration file with a map of its keys. */
export function withConfigsInline(root: MapTree): MapTree {
  const files = configFilesOf(root.span.source.text);
  if (files.length === 0) return root;
  return mapConfigs(root, (config) => {
    const file = files.find(({ path, isOfFlag }) => !isOfFlag && config.kind === 'scalar' && path === config.text);
    return file === undefined ? config : treeOf(file, config.span);
  });
}

/** Replaces the value of `--set protocol.config` with the keys of its file, which is embedded in the scenario's text. */
export function configOfFlag(value: Tree, text: string): Tree {
  const file = configFilesOf(text).find(({ path, isOfFlag }) => isOfFlag && path === textOf(value));
  return file === undefined ? value : treeOf(file, value.span);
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
