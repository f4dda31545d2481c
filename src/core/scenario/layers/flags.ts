import { inliningConfigs, mapConfigs } from '../text/config-files.ts';
import { Problems } from '../text/problem.ts';
import type { ConfigFile } from '../text/scenario-text.ts';
import { type MapTree, sourceOf, sourceText, valueAt } from '../text/tree.ts';
import { parseYaml } from '../text/yaml.ts';
import { partsOf, replacesProtocol, type Setting, withSettings } from './merge.ts';
import { isWithin } from './paths.ts';

export interface Override {
  /** A dotted path into the normalised file. */
  readonly path: string;
  /** A YAML value, such as `5%` or `[a, b]`. */
  readonly value: string;
}

/** Parses the values of `--set`. */
export function readOverrides(
  overrides: readonly Override[],
  file: string,
  configs: readonly ConfigFile[],
  problems: Problems,
): readonly Setting[] {
  return overrides.flatMap(({ path, value }) => {
    const source = sourceOf(file, value, `--set ${path}=${value}`);
    const tree = parseYaml(source, problems);
    if (tree === null) return [];
    const at = { source, start: 0, end: value.length };
    return [{ path, value: mapConfigs(tree, inliningConfigs(configs, ''), path), at }];
  });
}

export function bugSetting(bug: string, file: string): Setting {
  const span = { source: sourceOf(file, bug, `--bug ${bug}`), start: 0, end: bug.length };
  return { path: 'bug', value: { kind: 'scalar', value: bug, text: bug, span, size: 1 }, at: span };
}

/**
 * Returns the text of each setting by its path. Applied to `root` in this order, the result has the same effect as the
 * settings, so reports can print it in a command. A map for a path that already has a value is recorded field by field.
 */
export function settingsAsText(root: MapTree, settings: readonly Setting[]): Readonly<Record<string, string>> {
  const texts = new Map<string, string>();
  const replace = (path: string, text: string) => {
    // An item keeps its place in the order, because later items may have been appended after it.
    const isItem = /\.\d+$/.test(path);
    const earlier = texts.has(path) ? [...texts.keys()].filter((each) => isWithin(each, path)) : [];
    for (const each of earlier) if (each !== path || !isItem) texts.delete(each);
    texts.set(path, text);
  };
  const record = (setting: Setting) => {
    const parts = texts.has(setting.path) ? partsOf(setting) : null;
    if (parts === null) replace(setting.path, sourceText(setting.value));
    else parts.forEach(record);
  };
  for (const [index, setting] of settings.entries()) {
    const { path, value } = setting;
    if (path === 'protocol' && texts.has(path)) {
      const present = valueAt(withSettings(root, settings.slice(0, index), new Problems()), path);
      if (replacesProtocol(present, value, path)) replace(path, 'null');
    }
    record(setting);
  }
  return Object.fromEntries(texts);
}
