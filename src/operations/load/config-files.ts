import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { UsageError } from '../../core/options/usage-error.ts';
import { kindOfKey, type Preset, settingAt, unmodelledAt, votersAt } from '../../core/protocol/presets/preset.ts';
import { type Override, readOverrides } from '../../core/scenario/layers/flags.ts';
import { unvariedTree } from '../../core/scenario/layers/layers.ts';
import { mapConfigs } from '../../core/scenario/text/config-files.ts';
import { Problems, positionOf } from '../../core/scenario/text/problem.ts';
import { type BaseFile, type ConfigFile, pathFrom } from '../../core/scenario/text/scenario-text.ts';
import { type MapTree, type ScalarTree, sourceOf, type Tree, textOf, valueAt } from '../../core/scenario/text/tree.ts';
import { parseYaml } from '../../core/scenario/text/yaml.ts';
import { flagsWithSeparateValue, isPropertiesFile, parseConfig } from '../../io/product-config.ts';
import { readProperties } from '../../io/properties-file.ts';
import { checkStartScript } from '../../io/start-script.ts';
import { readText } from '../../io/text-file.ts';
import { findPreset, presets } from '../../protocols/presets/index.ts';
import type { ScenarioSource } from '../jobs/subject.ts';

/**
 * Reads the configuration files that the presets of a scenario, of its bases and of `--set` name.
 *
 * @throws UsageError if a file is missing or malformed, unless an override replaces it
 */
export function readConfigFiles(
  source: ScenarioSource,
  bases: readonly BaseFile[],
  overrides: readonly Override[],
): readonly ConfigFile[] {
  const flags = readOverrides(overrides, source.file, [], new Problems());
  const ofFlag = flags.flatMap(({ path, value }) => pathsIn(value, path)).at(-1);
  const isReplaced = ofFlag !== undefined || flags.some(({ path }) => path === 'protocol.config');
  const all = [{ path: '', text: source.text }, ...bases];
  const ofFiles = all.flatMap((_, depth) => namedInFile(source.file, all.slice(depth), isReplaced));
  if (ofFlag === undefined) return ofFiles;

  const tree = unvariedTree({ ...source, files: { bases, configs: [] }, overrides });
  if (tree === null || !mayUsePreset(tree)) return ofFiles;
  const preset = overrides.findLast(({ path }) => path === 'protocol.preset')?.value;
  const config = read(source.file, ofFlag.text, ofFlag.span.source.flag!, presetsOf(tree, preset));
  const path = pathFrom('', ofFlag.text);
  return [...ofFiles.filter((each) => each.path !== path), { ...config, path }];
}

/** Reads the configuration files that the first of `files` names. The others are the files that it extends. */
function namedInFile(scenario: string, files: readonly BaseFile[], isReplaced: boolean): readonly ConfigFile[] {
  const { path: writtenIn, text } = files[0]!;
  const file = writtenIn === '' ? scenario : pathFrom(scenario, writtenIn);
  const tree = text.includes('config') ? treeOf(file, text) : null;
  if (tree === null || !mayUsePreset(tree)) return [];
  // A system reads its own configuration files.
  const inherited = [tree, ...files.slice(1).map((base) => treeOf(file, base.text))];
  const kinds = inherited.flatMap((each) => {
    const protocol = each && valueAt(each, 'protocol');
    return protocol?.kind === 'map' ? protocol.entries.map(({ key }) => key) : [];
  });
  if (kinds.find((key) => key === 'preset' || key === 'system') === 'system') return [];
  return pathsIn(tree).flatMap(({ text: path, span }) => {
    try {
      const config = read(file, path, `${file}:${positionOf(span).line}`, presetsOf(tree));
      return [{ ...config, path: pathFrom(writtenIn, path) }];
    } catch (error) {
      if (isReplaced && error instanceof UsageError) return [];
      throw error;
    }
  });
}

/** Returns the paths of configuration files in a scenario, or in the value at a dotted path. */
function pathsIn(tree: Tree, path?: string): readonly ScalarTree[] {
  const named: ScalarTree[] = [];
  const collect = (config: Tree) => {
    if (config.kind === 'scalar' && typeof config.value === 'string') named.push(config);
    return config;
  };
  mapConfigs(tree, collect, path);
  return named;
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
    const text = isPropertiesFile(path) ? readProperties(file, path) : readText(file);
    const script = checkStartScript(path, text, {
      knows: (key) => isKnown(key, readers),
      needs: (key) => readers.some((preset) => key === preset.redirect || settingAt(preset, key) !== null),
    });
    const values = parseConfig(path, text);
    requireUsable(path, values, readers);
    const warning = script ?? refusedFlag(path, text, readers);
    const used = Object.fromEntries([...values].map(([key, value]) => [key, keptValue(key, value)]));
    return { path, values: used, ...(warning && { warning }) };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(
      `${place}: cannot use this configuration file. ${error.message}`,
      existsSync(file) ? error.hint : 'The path is relative to the scenario file that contains it.',
    );
  }
}

type Value = ConfigFile['values'][string];

/** Reports and artifacts copy these values. A list of members is reduced to their number, and an unused value to null. */
function keptValue(key: string, value: Value): Value {
  const voters = presets.map((preset) => votersAt(preset, key, value)).find((count) => count !== null);
  if (voters !== undefined) return voters;
  return presets.some((preset) => settingAt(preset, key) !== null || unmodelledAt(preset, key) !== null) ? value : null;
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
  for (const key of keys.filter((each) => each.includes('"'))) {
    const dotted = key.replaceAll('"', '');
    const reader = readers.find((preset) => preset.onDottedKey !== undefined && settingAt(preset, dotted) !== null);
    if (reader === undefined) continue;
    throw new UsageError(
      `${path} writes '${dotted}' with a dot in a key, which ${reader.name} ${reader.onDottedKey}.`,
      'Write each part of the name as a block of its own.',
    );
  }
  if (keys.some((key) => isKnown(key, readers))) return;
  const found = keys.length === 0 ? 'is empty' : `has no key that the preset recognises (the first is '${keys[0]}')`;
  throw new UsageError(
    `${path} ${found}.`,
    "Name the product's own configuration file, not a deployment manifest, or write the settings under 'protocol'.",
  );
}
