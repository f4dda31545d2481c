// The parts of a scenario that no run reads, and that a stored copy therefore omits.
import { Parser } from 'yaml';
import { kindOfKey, type Preset, unmodelledAt } from '../../../core/protocol/presets/preset.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { isNothing } from '../../../core/scenario/text/tree.ts';
import { findPreset } from '../../../protocols/presets/index.ts';
import { type Layer, withValues } from './written-values.ts';

const PRESET_KEY = /^(?:variants\..+\.)?protocol\.(config\.)?(.+)$/;

/** Every line keeps its number. */
export function withoutComments(text: string): string {
  if (!text.includes('#')) return text;
  const comments = commentsIn([...new Parser().parse(text)]).sort((a, b) => b.offset - a.offset);
  return comments.reduce(
    (rest, { offset, source }) => rest.slice(0, offset).replace(/[ \t]+$/, '') + rest.slice(offset + source.length),
    text,
  );
}

function commentsIn(token: unknown): { readonly offset: number; readonly source: string }[] {
  if (typeof token !== 'object' || token === null) return [];
  if ('type' in token && token.type === 'comment') return [token as never];
  return Object.values(token).flatMap(commentsIn);
}

/**
 * Replaces the values of the keys that a preset ignores with null, as the reader of a configuration file does.
 *
 * @param scenarios all scenarios to which the layer applies
 */
export function withoutIgnoredValues(layer: Layer, scenarios: readonly Scenario[]): string {
  const presets = scenarios.flatMap(({ preset }) => findPreset(preset ?? '') ?? []);
  // A system applies the same keys, and a value with an anchor may be used elsewhere.
  if (presets.length === 0 || scenarios.some(({ preset }) => preset == null)) return layer.value;
  return withValues(layer, ({ path, tree }) => {
    const [, isInConfig, key] = PRESET_KEY.exec(path) ?? [];
    const hasAnchor = /&\S+\s*$/.test(layer.value.slice(0, tree.span.start));
    if (key === undefined || isNothing(tree) || hasAnchor) return undefined;
    const isOption = scenarios.some(({ protocol }) => Object.hasOwn(protocol.options, key.split('.')[0]!));
    if (!isInConfig && (isOption || ['use', 'preset', 'config'].includes(key))) return undefined;
    // The items of a list that is kept are kept too.
    const name = key.replace(/(\.\d+)+(\..*)?$/, '');
    return presets.every((preset) => ignores(preset, key) && ignores(preset, name)) ? null : undefined;
  });
}

function ignores(preset: Preset, key: string): boolean {
  const kind = kindOfKey(preset, key);
  const isIgnored = kind === 'irrelevant' || kind === 'not modelled';
  return isIgnored && unmodelledAt(preset, key) === null && !preset.members?.test(key);
}
