import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { flagsWithSeparateValue, parseConfig } from '../../environment/product-config.js';
import { checkStartScript } from '../../environment/start-script.js';
import { readText } from '../../environment/text-file.js';
import type { ScenarioSource } from '../../jobs/subject.js';
import { UsageError } from '../../options/usage-error.js';
import { findPreset, presets } from '../../protocols/presets/index.js';
import { kindOfKey, type Preset, settingAt } from '../../protocols/presets/preset.js';
import type { Override } from '../../scenario/load.js';
import { type ConfigFile, configFilesOf, mapConfigs, withConfigFile } from '../../scenario/text/config-files.js';
import { parseExtended } from '../../scenario/text/extends.js';
import { Problems, positionOf } from '../../scenario/text/problem.js';
import { type MapTree, type ScalarTree, sourceOf, textOf, valueAt } from '../../scenario/text/tree.js';
import { parseYaml } from '../../scenario/text/yaml.js';

/**
 * Reads the configuration files that the presets of one scenario file name, and appends their keys to its text.
 *
 * @param bases the texts of the files that it extends, nearest first
 * @throws UsageError if a file is missing or malformed, unless an override replaces it
 */
export function withConfigFiles(
  file: string,
  text: string,
  bases: readonly string[],
  overrides: readonly Override[],
): string {
  if (configFilesOf(text).length > 0) return text;
  const tree = text.includes('config') ? treeOf(file, text) : null;
  if (tree === null || !mayUsePreset(tree)) return text;
  // A system reads its own configuration files.
  const inherited = [tree, ...bases.map((base) => treeOf(file, base))].map((each) => each && valueAt(each, 'protocol'));
  const kinds = inherited.flatMap((protocol) =>
    protocol?.kind === 'map' ? protocol.entries.map(({ key }) => key) : [],
  );
  if (kinds.find((key) => key === 'preset' || key === 'system') === 'system') return text;
  const named: ScalarTree[] = [];
  mapConfigs(tree, (config) => {
    if (config.kind === 'scalar' && typeof config.value === 'string') named.push(config);
    return config;
  });
  const isReplaced = overrides.some(({ path }) => path === 'protocol.config');
  const files = named.flatMap(({ text: path, span }) => {
    try {
      return [read(file, path, `${file}:${positionOf(span).line}`, presetsOf(tree))];
    } catch (error) {
      if (isReplaced && error instanceof UsageError) return [];
      throw error;
    }
  });
  return files.reduce(withConfigFile, text);
}

/**
 * Reads the file that `--set protocol.config=PATH` names, and appends its keys to the scenario's text.
 *
 * @throws UsageError if the file is missing or malformed
 */
export function withConfigOfFlag(source: ScenarioSource, overrides: readonly Override[]): ScenarioSource {
  const { file, text } = source;
  const given = overrides.findLast(({ path }) => path === 'protocol.config')?.value;
  const value = given === undefined ? null : parseYaml(sourceOf(file, given, null), new Problems());
  if (value?.kind !== 'scalar' || typeof value.value !== 'string') return source;
  if (configFilesOf(text).some(({ isOfFlag }) => isOfFlag)) return source;
  const tree = parseExtended(file, text, new Problems());
  const preset = overrides.findLast(({ path }) => path === 'protocol.preset')?.value;
  if (tree === null || (preset === undefined && !mayUsePreset(tree))) return source;
  const config = read(file, value.text, `--set protocol.config=${given}`, presetsOf(tree, preset));
  return { file, text: withConfigFile(text, { ...config, isOfFlag: true }) };
}

function treeOf(file: string, text: string): MapTree | null {
  const tree = parseYaml(sourceOf(file, text, null), new Problems());
  return tree?.kind === 'map' ? tree : null;
}

/** A scenario that names a protocol instead of a preset may use that protocol's own option `config`. */
function mayUsePreset(tree: MapTree): boolean {
  const protocol = valueAt(tree, 'protocol');
  const has = (key: string) => protocol?.kind === 'map' && valueAt(protocol, key) !== null;
  return has('preset') || !(protocol?.kind === 'scalar' || ['use', 'main', 'run', 'system'].some(has));
}

/** The presets that may read a file. If a base or a variant may choose the preset, every preset is possible. */
function presetsOf(tree: MapTree, override?: string): readonly Preset[] {
  const protocol = valueAt(tree, 'protocol');
  const isFixed = protocol?.kind === 'map' && valueAt(tree, 'variants') === null && valueAt(tree, 'matrix') === null;
  const preset = findPreset(override ?? (isFixed ? textOf(valueAt(protocol, 'preset')) : null) ?? '');
  return preset === null ? presets : [preset];
}

/** @param place where the file is named, for errors */
function read(scenario: string, path: string, place: string, readers: readonly Preset[]): ConfigFile {
  const file = resolve(dirname(scenario), path.replaceAll('\\', '/'));
  try {
    const text = readText(file);
    const script = checkStartScript(path, text, {
      knows: (key) => isKnown(key, readers),
      needs: (key) => readers.some((preset) => key === preset.redirect || settingAt(preset, key) !== null),
    });
    const values = parseConfig(path, text);
    requireUsable(path, values, readers);
    const warning = script ?? refusedFlag(path, text, readers);
    const isUsed = (key: string) => presets.some((preset) => settingAt(preset, key) !== null);
    const used = Object.fromEntries([...values].map(([key, value]) => [key, isUsed(key) ? value : null]));
    return { path, values: used, ...(warning && { warning }) };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(
      `${place}: cannot use this configuration file. ${error.message}`,
      existsSync(file) ? error.hint : 'The path is relative to the scenario file that contains it.',
    );
  }
}

/** Go's parser of flags takes the word after a Boolean flag for an argument, not for the flag's value. */
function refusedFlag(path: string, text: string, readers: readonly Preset[]): ConfigFile['warning'] {
  for (const key of flagsWithSeparateValue(path, text)) {
    const preset = readers.find(({ settings }) => settings[key]?.kind === 'flag');
    if (preset === undefined) continue;
    return {
      message: `${preset.name} would refuse this configuration, because a space separates '--${key}' from its value`,
      suggestion: `Write '--${key}=true' or '--${key}=false'.`,
    };
  }
  return undefined;
}

function isKnown(key: string, readers: readonly Preset[]): boolean {
  return readers.some((preset) => kindOfKey(preset, key) !== 'unknown');
}

/** Refuses a file that would leave the preset with its defaults, although the product runs with other settings. */
function requireUsable(path: string, values: ReadonlyMap<string, unknown>, readers: readonly Preset[]): void {
  const keys = [...values.keys()];
  const redirected = readers.find(({ redirect }) => redirect !== undefined && (values.get(redirect) ?? '') !== '');
  if (redirected !== undefined) {
    throw new UsageError(
      `${path} sets '${redirected.redirect}', so ${redirected.name} ignores its other settings.`,
      "Set 'config' to the file that it names.",
    );
  }
  if (keys.some((key) => isKnown(key, readers))) return;
  const found = keys.length === 0 ? 'is empty' : `has no key that the preset recognises (the first is '${keys[0]}')`;
  throw new UsageError(
    `${path} ${found}.`,
    "Name the product's own configuration file, not a deployment manifest, or write the settings under 'protocol'.",
  );
}
