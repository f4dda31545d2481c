import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { UsageError } from '../../options/usage-error.js';
import { presets } from '../../protocols/presets/index.js';
import { settingAt } from '../../protocols/presets/preset.js';
import { type ConfigFile, configFilesOf, mapConfigs, withConfigFile } from '../../scenario/text/config-files.js';
import { Problems, positionOf } from '../../scenario/text/problem.js';
import { type ScalarTree, sourceOf, valueAt } from '../../scenario/text/tree.js';
import { parseYaml } from '../../scenario/text/yaml.js';
import { readText } from '../files/text-file.js';
import { parseConfig } from '../formats/product-config.js';

/**
 * Reads the configuration files that the presets of one scenario file name, and appends their keys to its text.
 *
 * @throws UsageError if a file is missing or malformed
 */
export function withConfigFiles(file: string, text: string): string {
  if (configFilesOf(text).length > 0) return text;
  return configsNamedIn(file, text).reduce((all, named) => withConfigFile(all, read(file, named)), text);
}

function configsNamedIn(file: string, text: string): readonly ScalarTree[] {
  const tree = text.includes('config') ? parseYaml(sourceOf(file, text, null), new Problems()) : null;
  if (tree?.kind !== 'map') return [];
  // Ignore `config` if the scenario names a protocol instead of a preset, because that protocol may have its own option
  // with this name.
  const protocol = valueAt(tree, 'protocol');
  const has = (key: string) => protocol?.kind === 'map' && valueAt(protocol, key) !== null;
  if (!has('preset') && (protocol?.kind === 'scalar' || ['use', 'main', 'run'].some(has))) return [];
  const named: ScalarTree[] = [];
  mapConfigs(tree, (config) => {
    if (config.kind === 'scalar' && typeof config.value === 'string') named.push(config);
    return config;
  });
  return named;
}

function read(scenario: string, { text: path, span }: ScalarTree): ConfigFile {
  const file = resolve(dirname(scenario), path.replaceAll('\\', '/'));
  try {
    const entries = [...parseConfig(path, readText(file))];
    const isUsed = (key: string) => presets.some((preset) => settingAt(preset, key) !== null);
    return { path, values: Object.fromEntries(entries.map(([key, value]) => [key, isUsed(key) ? value : null])) };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const isMissing = !existsSync(file);
    throw new UsageError(
      `${scenario}:${positionOf(span).line}: cannot use this configuration file. ${error.message}`,
      isMissing ? 'The path is relative to the scenario file that contains it.' : error.hint,
    );
  }
}
