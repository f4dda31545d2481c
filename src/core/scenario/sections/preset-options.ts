import { withAliasedValues } from '../../options/aliases.ts';
import type { Fields, ValuesOf } from '../../options/fields.ts';
import type { Preset } from '../../protocol/presets/preset.ts';
import { defaultOf, readLeaf, written } from '../fields/leaf.ts';
import { Problems } from '../text/problem.ts';
import type { MapTree, Span } from '../text/tree.ts';
import { settingsOf } from './preset-settings.ts';
import type { ProtocolChoice, Reading } from './topology.ts';

type Values = Readonly<Record<string, unknown>>;
type Computed = ReturnType<Preset['options']>;

interface Configured {
  readonly preset: Preset;
  readonly settings: ValuesOf<Fields>;
  /** The options of the preset's protocol. */
  readonly fields: Fields;
  readonly span: Span;
}

/**
 * Computes a preset's options in three steps: the product's settings, the scenario's overrides, and then the options
 * that the preset derives from these. An option that the scenario sets is never derived. A computed value passes
 * the same checks as a written one.
 */
export function presetOptions(
  { preset, settings, fields, span }: Configured,
  overrides: Values,
  { problems }: Reading,
): Pick<ProtocolChoice, 'options' | 'derivedFrom' | 'optionsOfSettings'> {
  const parsed = (computed: Computed, place: Span): Values => {
    const entries = Object.entries(computed);
    return Object.fromEntries(entries.map(([name, value]) => [name, checked(name, String(value), place)]));
  };
  const checked = (name: string, text: string, place: Span): unknown => {
    const own = new Problems();
    const value = readLeaf(written(text, place), fields[name]!, own);
    for (const { message, expected } of own.errors) {
      const inputs = preset.derived?.[name]?.from.map((input) => `'${input}'`).join(' or ') ?? "the product's settings";
      problems.error(place, `preset ${preset.name} computes an invalid '${name}': ${message}`, {
        expected,
        suggestion: `Change ${inputs}, or set '${name}' yourself.`,
      });
    }
    return value ?? defaultOf(fields[name]!);
  };

  const usual = Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, defaultOf(field)]));
  const translated = { ...usual, ...parsed(preset.options(settings), span) };
  const rules = Object.entries(preset.derived ?? {}).filter(([name]) => !Object.hasOwn(overrides, name));
  const derive = (chosen: typeof rules, inputs: Values, place: Span, given = settings): Values => {
    const entries = chosen.map(([name, { value }]) => [name, value(inputs, given) ?? value(translated, given)]);
    return parsed(Object.fromEntries(entries), place);
  };
  const overridden = { ...translated, ...overrides };
  const derived = derive(rules, overridden, span);
  const options = withAliasedValues(fields, { ...overridden, ...derived });
  const derivedFrom = (changes: Values, place: Span = span): Values => {
    const isChanged = (name: string) => Object.hasOwn(changes, name);
    const affected = rules.filter(([name, { from }]) => !isChanged(name) && from.some(isChanged));
    return derive(affected, { ...overridden, ...changes }, place);
  };
  const optionsOfSettings = (map: MapTree, beside: Values): Values => {
    const errors = problems.errors.length;
    const changed = settingsOf(preset, map, problems, settings);
    if (problems.errors.length > errors) return {};
    const why = preset.whyInvalid?.(changed) ?? null;
    if (why !== null) {
      problems.error(map.span, why, { suggestion: `${preset.name} has the same rule.` });
      return {};
    }
    const named = map.entries.flatMap(({ key }) => preset.sets[key]!);
    const inputs = { ...usual, ...parsed(preset.options(changed), map.span) };
    // An option that the scenario sets yields only to a setting that stands for it.
    const isAffected = (name: string, value: unknown, before: Values) =>
      named.includes(name) ||
      (!Object.hasOwn(overrides, name) && JSON.stringify(value) !== JSON.stringify(before[name]));
    const affected = (after: Values, before: Values) =>
      Object.fromEntries(Object.entries(after).filter(([name, value]) => isAffected(name, value, before)));
    const own = affected(inputs, translated);
    const all = derive(Object.entries(preset.derived ?? {}), { ...overridden, ...own, ...beside }, map.span, changed);
    return { ...own, ...affected(all, derived) };
  };
  return { options, derivedFrom, optionsOfSettings };
}
