import type { Fields, ValuesOf } from '../../options/fields.js';

/** A product's settings, translated to the options of a built-in protocol. */
export interface Preset<Settings extends Fields = Fields> {
  readonly name: string;
  readonly about: string;
  /** The name of the protocol that models the product. */
  readonly protocol: string;
  /** The settings, with the product's names, units and defaults. */
  readonly settings: Settings;
  /** The part of a key in the product's configuration file that may precede a setting's name. */
  readonly section?: RegExp;
  /** Keys of the product that have no bearing on failover, such as addresses and credentials. */
  readonly irrelevant: RegExp;
  /** Keys of the product that affect failover or availability, but that the model lacks. */
  readonly notModelled: RegExp;
  /** Returns the settings that the product uses instead, if it corrects invalid ones. */
  adjusted?(settings: ValuesOf<Settings>): Partial<ValuesOf<Settings>>;
  /** Options of the protocol, written as in a scenario file. */
  options(settings: ValuesOf<Settings>): Readonly<Record<string, string | number | boolean>>;
  /** Returns the reason why the product rejects these settings, or null if it accepts them. */
  whyInvalid?(settings: ValuesOf<Settings>): string | null;
}

/** The default cluster size of every preset. */
export const PRESET_NODES = 3;

export function definePreset<const Settings extends Fields>(preset: Preset<Settings>): Preset {
  return preset as unknown as Preset;
}

export function withoutSection({ section }: Preset, key: string): string {
  return section === undefined ? key : key.replace(section, '');
}

/** Returns the setting that a dotted key of the product's configuration stands for, or null. */
export function settingAt(preset: Preset, key: string): string | null {
  const name = withoutSection(preset, key);
  return Object.hasOwn(preset.settings, name) ? name : null;
}
