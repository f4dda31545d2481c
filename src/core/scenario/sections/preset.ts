import { nearest } from '../../base/text/nearest.ts';
import {
  kindOfKey,
  type Preset,
  settingAt,
  unmodelledAt,
  votersAt,
  withoutSection,
} from '../../protocol/presets/preset.ts';
import { offering, removing } from '../fixes/fix.ts';
import { findPreset, findProtocol } from '../registry.ts';
import { type ConfigTree, flattened } from '../text/config-files.ts';
import { didYouMean, type Problems } from '../text/problem.ts';
import { checkKeys, listed, readGiven, readSection, unknownName } from '../text/section.ts';
import {
  described,
  entryOf,
  isNothing,
  type MapEntry,
  type MapTree,
  type Tree,
  textOf,
  valueAt,
} from '../text/tree.ts';
import { asksForDefault } from './default-option.ts';
import { presetOptions } from './preset-options.ts';
import { settingsOf } from './preset-settings.ts';
import type { ProtocolChoice, Reading } from './topology.ts';

/** Reads `protocol: { preset: etcd, election-timeout: 1000 }`. Options of the underlying protocol override those of the preset. */
export function readPreset(tree: MapTree, name: Tree, reading: Reading): ProtocolChoice | null {
  const { problems, registry } = reading;
  const preset = findPreset(registry, textOf(name));
  const protocol = preset === null ? null : findProtocol(registry, preset.protocol);
  if (preset === null || protocol === null) {
    const names = (registry.presets ?? []).map((known) => known.name);
    if (name.kind === 'scalar' && name.value !== null) unknownName('preset', name.text, name.span, names, problems);
    else problems.error(name.span, `${described(name)} is not the name of a preset`, { expected: listed(names) });
    return null;
  }
  const use = valueAt(tree, 'use');
  if (use !== null && textOf(use) !== protocol.name) {
    problems.error(use.span, `preset ${preset.name} always uses ${protocol.name}`, {
      fixes: ['use', 'preset'].map((key) => offering(`Remove '${key}'.`, removing(entryOf(tree, key)!))),
    });
  }
  const what = `preset ${preset.name}`;
  const isOption = ({ key }: MapEntry) => !Object.hasOwn(preset.settings, key) && Object.hasOwn(protocol.options, key);
  const isOwn = ({ key }: MapEntry) => ['use', 'preset', 'config'].includes(key);
  const written = flattened({ ...tree, entries: tree.entries.filter((entry) => !isOwn(entry) && !isOption(entry)) });
  const isKnown = ({ key }: MapEntry) => kindOfKey(preset, key) !== 'unknown';
  const names = [...new Set(['config', ...Object.keys(preset.settings), ...Object.keys(protocol.options)])];
  checkKeys({ ...tree, entries: written.filter((entry) => !isKnown(entry)) }, names, what, problems);
  // A setting in the scenario overrides the one in the configuration file.
  const config = configOf(tree, problems);
  const given = [...(config === null ? [] : asProductApplies(preset, config, problems)), ...written.filter(isKnown)];
  const latest = [...new Map(given.map((entry) => [withoutSection(preset, entry.key), entry])).values()];
  const voters = latest.reduce((sum, entry) => sum + (votersOf(preset, entry) ?? 0), 0);
  const uncounted = given.filter((entry) => votersOf(preset, entry) === null);
  noteIgnored(preset, uncounted, problems);
  const observers = latest.filter((entry) => preset.hasObservers && votersOf(preset, entry) === 0);
  noteObservers(preset, observers, problems);
  if (config !== null) warnOfRefusals(preset, config, problems);

  const errors = problems.errors.length;
  const settings = settingsOf(preset, { ...tree, entries: given }, problems);
  // An invalid setting has been replaced by its default, so a consistency check against the other settings would be
  // misleading.
  const why = problems.errors.length > errors ? null : (preset.whyInvalid?.(settings) ?? null);
  if (why !== null) problems.error(tree.span, why, { suggestion: `${preset.name} has the same rule.` });
  const isValid = why === null && problems.errors.length === errors;
  if (config?.warning !== undefined) {
    const { message, suggestion } = config.warning;
    // It explains any invalid value, and a report of errors has no warnings.
    if (!isValid) problems.error(config.span, message, { suggestion });
    else problems.warning(config.span, message, { suggestion });
  }
  const set = tree.entries.filter((entry) => isOption(entry) && !asksForDefault(entry, protocol.options));
  const overrides = readGiven({ ...tree, entries: set }, protocol.options, what, problems);
  if (!isValid) {
    const options = { ...readSection(null, protocol.options, what, problems), ...overrides };
    return { protocol, options, preset: preset.name };
  }
  return {
    protocol,
    ...presetOptions({ preset, settings, fields: protocol.options, span: tree.span }, overrides, reading),
    preset: preset.name,
    presetInput: {
      preset,
      settings,
      overridden: Object.keys(overrides),
      unmodelled: decidingKeys(preset, latest),
      voters,
      observers: observers.map(({ key }) => key),
    },
    ...(voters > 0 && { listedNodes: voters }),
  };
}

function votersOf(preset: Preset, { key, value }: MapEntry): number | null {
  return value.kind === 'scalar' ? votersAt(preset, key, value.value) : null;
}

function noteObservers(preset: Preset, observers: readonly MapEntry[], problems: Problems): void {
  if (observers.length === 0) return;
  const keys = observers.map(({ key }) => key).join(', ');
  const message = `preset ${preset.name} leaves out the observers (${keys}), so the nodes from n1 on are all voters`;
  problems.warning(observers[0]!.keySpan, message, { isNote: true });
}

/** The keys that are not modelled, and whose values can decide a failover. */
function decidingKeys(preset: Preset, entries: readonly MapEntry[]): readonly string[] {
  const decides = ({ key, value }: MapEntry) =>
    value.kind === 'scalar' && !isNothing(value) && unmodelledAt(preset, key)?.matters(value.text);
  return entries.filter(decides).map(({ key }) => key);
}

/** The keys of `config`, or null if there is none. The loader has already replaced a path with the keys of its file. */
function configOf(protocol: MapTree, problems: Problems): ConfigTree | null {
  const config = valueAt(protocol, 'config');
  if (config === null || isNothing(config)) return null;
  if (config.kind === 'map') {
    if (config.entries.length === 0) problems.warning(config.span, 'the configuration is empty, so the defaults apply');
    return { ...config, entries: flattened(config) };
  }
  problems.error(config.span, `the configuration file ${described(config)} was not loaded`, {
    expected: "one path, written under 'protocol', in a variant or in --set",
  });
  return null;
}

function warnOfRefusals(preset: Preset, { entries, span }: MapTree, problems: Problems): void {
  const file = new Map(
    entries.map(({ key, value }) => [
      key,
      value.kind === 'scalar' && settingAt(preset, key) !== null ? value.value : null,
    ]),
  );
  for (const { reason, suggestion } of preset.refusals?.(file) ?? []) {
    problems.warning(span, `${preset.name} would refuse this configuration, because ${reason}`, { suggestion });
  }
}

/** Returns the entries of a configuration that the product applies, after the product's own defaults. */
function asProductApplies(preset: Preset, { entries, span }: MapTree, problems: Problems): readonly MapEntry[] {
  const keys = entries.map(({ key }) => key);
  const applied = entries.filter(({ key, keySpan }) => {
    const why = preset.whyIgnored?.(key, keys) ?? null;
    if (why !== null) {
      problems.warning(keySpan, `'${key}' is ignored: ${why}`, { suggestion: 'Move it, or remove it.' });
      return false;
    }
    const kind = kindOfKey(preset, key);
    if (kind === 'unknown' && withoutSection(preset, `${key}.`) === '') {
      problems.warning(keySpan, `preset ${preset.name} cannot read '${key}' in this form, and ignores its settings`, {
        suggestion: "Write it as a block, without square brackets. The name of an HCL file must end in '.hcl'.",
      });
    } else if (kind === 'unknown') {
      const meant = didYouMean(nearest(withoutSection(preset, key).replace(/^.*\./, ''), Object.keys(preset.settings)));
      problems.warning(keySpan, `preset ${preset.name} does not recognise the key '${key}', and ignores it`, {
        suggestion:
          meant ?? 'Check its spelling and its section. If it does not affect failover, use a copy without it.',
      });
    }
    return kind !== 'unknown';
  });
  const defaults = Object.entries(preset.fileDefaults ?? {}).map(([key, value]): MapEntry => {
    return {
      key,
      keySpan: span,
      value: { kind: 'scalar', value: value as number, text: String(value), span, size: 1 },
    };
  });
  return [
    ...defaults,
    ...applied.filter(({ key, value }) => kindOfKey(preset, key) !== 'setting' || !isNothing(value)),
  ];
}

/**
 * Reports the configuration keys that the preset ignores. Keys that may make the real product behave differently from
 * the model are listed by name. If many keys are irrelevant to failover, they are counted instead of listed.
 */
function noteIgnored(preset: Preset, entries: readonly MapEntry[], problems: Problems): void {
  const ignored = entries.filter(({ key }) => kindOfKey(preset, key) !== 'setting');
  const keysOf = (kind: string) => ignored.filter(({ key }) => kindOfKey(preset, key) === kind).map(({ key }) => key);
  const irrelevant = keysOf('irrelevant');
  const parts = [
    ['not modelled', keysOf('not modelled').join(', ')],
    ['irrelevant to failover', irrelevant.length > 3 ? `${irrelevant.length} other keys` : irrelevant.join(', ')],
  ].filter(([, keys]) => keys !== '');
  if (parts.length === 0) return;
  const suggestion = howToApply(preset, keysOf('not modelled'));
  const message = `preset ${preset.name} ignores some keys. ${parts.map((part) => part.join(': ')).join('; ')}`;
  problems.warning(
    ignored[0]!.keySpan,
    message.replace(/\. \w/, (start) => start.toUpperCase()),
    { isNote: true, ...(suggestion !== '' && { suggestion }) },
  );
}

/** The advice for keys that the preset does not model. It is empty if nothing would apply them. */
function howToApply(preset: Preset, keys: readonly string[]): string {
  const { system, members, notInSystem } = preset;
  const isOfMembers = (key: string) => members?.test(withoutSection(preset, key));
  const applied = keys.filter((key) => !isOfMembers(key) && !notInSystem?.test(withoutSection(preset, key)));
  const advice: string[] = [];
  if (keys.some(isOfMembers))
    advice.push(
      "The members cannot be counted, so set 'nodes' to your number of voting members, without observers or learners.",
    );
  if (system !== undefined && applied.length > 0)
    advice.push(`To apply ${applied.join(', ')}, run the product itself with 'system: ${system}' instead of 'preset'.`);
  return advice.join(' ');
}
