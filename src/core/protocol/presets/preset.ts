import type { Fields, ValuesOf } from '../../options/fields.ts';
import type { Distribution } from '../../sim/random/distribution.ts';
import type { Comparison } from './comparisons.ts';

/** The value of an option, written as in a scenario file. */
type Written = string | number | boolean;

/** An option whose value follows from other options. */
interface Derived<Settings extends Fields> {
  /** The options that `value` reads. None of them may be derived itself. */
  readonly from: readonly string[];
  /** Returns null if no value follows from these options. The option then follows from the product's settings alone. */
  value(options: Readonly<Record<string, unknown>>, settings: ValuesOf<Settings>): Written | null;
}

/**
 * `clients` stands for every scenario with clients, and `faults` for every scenario with a fault. `verb` stands for every
 * scenario with such a fault, which must set the `modifier` if one is given. `server` stands for every scenario in which it
 * holds for the options of some server, and `mark` for every sweep that reaches it. `all` stands for those that meet each of
 * its conditions, and `any` for those that meet at least one. `mostSyncsExceedUs` stands for a fault that makes the
 * syncs of a majority longer than that.
 */
export type Concern =
  | 'clients'
  | 'faults'
  | { readonly verb: string; readonly modifier?: string }
  | { readonly mark: string }
  | { readonly server: (options: Readonly<Record<string, unknown>>) => boolean }
  | { readonly mostSyncsExceedUs: number }
  | { readonly all: readonly Concern[] }
  | { readonly any: readonly Concern[] };

/** A setting that can decide a failover, and that the preset does not model. It makes the scenarios that it concerns inconclusive. */
export interface Unmodelled {
  readonly key: RegExp;
  /** Matches the values with which the product behaves differently from the preset. */
  readonly matters: (value: string) => boolean;
  readonly concerns: Concern;
  /** The option of the protocol with which a scenario can describe the setting itself. */
  readonly option?: string;
}

/** A difference between the product and its model, which the report notes if it concerns the scenario. */
export interface Difference {
  readonly concerns: Concern;
  readonly note: string;
  /** Set if the preset's figures are known to be wrong. The result is then inconclusive. */
  readonly remedy?: string;
}

/** Why a product would not start with a configuration file, and the remedy. */
export interface Refusal {
  readonly reason: string;
  readonly suggestion: string;
}

/** A product's settings, translated to the options of a built-in protocol. */
export interface Preset<Settings extends Fields = Fields> {
  readonly name: string;
  readonly about: string;
  /** The name of the protocol that models the product. */
  readonly protocol: string;
  /** The system that runs the product itself, if there is one. */
  readonly system?: string;
  /** The settings, with the product's names, units and defaults. */
  readonly settings: Settings;
  /** Matches the optional prefix before a setting's name in a key of the product's configuration file. */
  readonly section?: RegExp;
  /** Matches the configuration keys that do not affect failover, such as addresses and credentials. */
  readonly irrelevant: RegExp;
  /** Matches the configuration keys that affect failover or availability but are not modelled. */
  readonly notModelled: RegExp;
  /** Those of `notModelled` that can decide a failover. */
  readonly unmodelled?: readonly Unmodelled[];
  /** Matches those of `notModelled` that list or count the members. If they can be counted, they are the default of `nodes`. */
  readonly members?: RegExp;
  /** Counts the voting members in the text of such a key. Returns null if the text does not list them. */
  votersIn?(text: string, key: string): number | null;
  /** Set if each such key lists one member, so that a key without a voter names an observer. */
  readonly hasObservers?: true;
  /** Matches the others of `notModelled` that the system does not apply either. */
  readonly notInSystem?: RegExp;
  /** For each setting that may have a unit, the size of each unit. */
  readonly units?: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** What the product does with a key such as `a.b`, in a format that has blocks. */
  readonly onDottedKey?: 'refuses' | 'ignores';
  /** The settings that cannot differ between the nodes of a cluster. */
  readonly clusterWide?: RegExp;
  /** The product's defaults for settings that a configuration file omits, if they differ from those in `settings`. */
  readonly fileDefaults?: Partial<ValuesOf<Settings>>;
  /** Returns the reason why the product ignores a setting under this key, in a file with these keys, or null. */
  whyIgnored?(key: string, keys: readonly string[]): string | null;
  /** Finds what the product refuses in a file that the preset can read. Only the keys of settings have their values. */
  refusals?(file: ReadonlyMap<string, unknown>): readonly Refusal[];
  /** A key that names another configuration file, which the product then reads instead. */
  readonly redirect?: string;
  /** Some products correct invalid settings instead of rejecting them. Returns the corrected values. */
  adjusted?(settings: ValuesOf<Settings>): Partial<ValuesOf<Settings>>;
  /** The options of the protocol that stand for the settings, or are constant. */
  options(settings: ValuesOf<Settings>): Readonly<Record<string, Written>>;
  /**
   * The options that each setting stands for. A node or a deployment that gives a setting sets these, even if they keep
   * the values of the section `protocol`, because it may undo an earlier deployment.
   */
  readonly sets: { readonly [Name in keyof Settings]: readonly string[] };
  /** The options that depend on other options. They are computed after the scenario has overridden those. */
  readonly derived?: Readonly<Record<string, Derived<Settings>>>;
  /** The experiments that compare the model with the product. The report notes whatever they do not cover. */
  readonly comparisons: readonly Comparison[];
  /** The known cases in which the product behaves differently from the model. */
  readonly differences?: readonly Difference[];
  /** Returns the reason why the product rejects these settings, or null if it accepts them. */
  whyInvalid?(settings: ValuesOf<Settings>): string | null;
}

/** The cluster size of a preset whose configuration lists no members. */
export const PRESET_NODES = 3;

export function definePreset<const Settings extends Fields>(preset: Preset<Settings>): Preset {
  return preset as unknown as Preset;
}

/** Divides the lower end of a randomised timeout. Returns null if less than 1 µs is left, as for a normal distribution. */
export function shortestOf(timeout: unknown, divisor = 1): Written | null {
  const { min } = timeout as Distribution;
  return min >= divisor ? `${Math.ceil(min / divisor)}us` : null;
}

export function withoutSection({ section }: Preset, key: string): string {
  return section === undefined ? key : key.replace(section, '');
}

/** Returns the name of the setting for a dotted configuration key, or null if the preset has no such setting. */
export function settingAt(preset: Preset, key: string): string | null {
  const name = withoutSection(preset, key);
  return Object.hasOwn(preset.settings, name) ? name : null;
}

export function unmodelledAt(preset: Preset, key: string): Unmodelled | null {
  return preset.unmodelled?.find((each) => each.key.test(withoutSection(preset, key))) ?? null;
}

/** Returns the number of voting members that a key lists or counts, or null if it does neither. */
export function votersAt(preset: Preset, key: string, value: unknown): number | null {
  if (!preset.members?.test(key)) return null;
  if (typeof value === 'number') return Number.isInteger(value) && value >= 0 ? value : null;
  return typeof value === 'string' ? (preset.votersIn?.(value, key) ?? null) : null;
}

/** Whether a value is true in YAML 1.1 or in Go. */
export function isOn(value: string): boolean {
  return /^(yes|on|t(rue)?|1)$/i.test(value);
}

/** Classifies a dotted configuration key. */
export function kindOfKey(preset: Preset, key: string): 'setting' | 'irrelevant' | 'not modelled' | 'unknown' {
  if (settingAt(preset, key) !== null) return 'setting';
  const name = withoutSection(preset, key);
  return preset.irrelevant.test(name) ? 'irrelevant' : preset.notModelled.test(name) ? 'not modelled' : 'unknown';
}
