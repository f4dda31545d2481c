import { withAliasedValues } from '../../options/aliases.js';
import type { Field, Fields, ValuesOf } from '../../options/fields.js';
import type { Preset } from '../../protocols/presets/preset.js';
import { defaultsOf } from '../defaults.js';
import { defaultOf } from '../fields/leaf.js';
import type { ProtocolChoice } from './cast.js';

type Values = Readonly<Record<string, unknown>>;

interface Configured {
  readonly preset: Preset;
  readonly settings: ValuesOf<Fields>;
  /** The options of the preset's protocol. */
  readonly fields: Fields;
}

/**
 * Computes a preset's options in three steps: the product's settings, the scenario's overrides, and then the options
 * that the preset derives from these. An option that the scenario sets is never derived.
 */
export function presetOptions(
  { preset, settings, fields }: Configured,
  overrides: Values,
  release: string | undefined,
): Pick<ProtocolChoice, 'options' | 'derivedFrom'> {
  const defaults = defaultsOf(release);
  const parsed = (written: ReturnType<Preset['options']>): Values => {
    const entries = Object.entries(defaults.presetOptions(preset, written));
    return Object.fromEntries(
      entries.map(([name, value]) => [name, defaultOf({ ...fields[name], default: value } as Field)]),
    );
  };
  const rules = Object.entries(preset.derived ?? {}).filter(([name]) => !Object.hasOwn(overrides, name));
  const derive = (chosen: typeof rules, inputs: Values): Values =>
    parsed(Object.fromEntries(chosen.map(([name, { value }]) => [name, value(inputs, settings)])));

  const usual = Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, defaultOf(field)]));
  const translated = { ...usual, ...parsed(preset.options(settings)) };
  const overridden = { ...translated, ...overrides };
  const derived = derive(rules, defaults.derivesAfterOverrides ? overridden : translated);
  const options = withAliasedValues(fields, { ...overridden, ...derived });
  if (!defaults.derivesAfterOverrides) return { options };
  const derivedFrom = (changes: Values): Values => {
    const affected = rules.filter(([, { from }]) => from.some((name) => Object.hasOwn(changes, name)));
    return derive(affected, { ...options, ...changes });
  };
  return { options, derivedFrom };
}
