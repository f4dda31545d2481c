import type { Fields } from '../../options/fields.ts';

type Values = Readonly<Record<string, unknown>>;

/** An experiment of docs/evidence/fidelity.md, in which a preset was compared with the real product. */
export interface Comparison {
  /** The settings that did not have their defaults. One value of a number stands for all its values. */
  readonly settings?: Values;
  /** The faults, each written as in a scenario. The target `store` is the service that appoints the leader. */
  readonly faults: readonly string[];
  /** Set if it does not cover a scenario that aims a fault at followers. */
  readonly sparesFollowers?: true;
}

/** The parts of a fault that decide whether a comparison covers it. Its time and its values do not. */
export interface FaultKind {
  readonly verb: string;
  readonly modifiers: readonly string[];
  readonly hitsStore: boolean;
}

/** What a scenario uses that no comparison covers, in words. */
export interface Uncompared {
  readonly settings: readonly string[];
  readonly faults: readonly string[];
}

interface Compared {
  readonly settings: Fields;
  readonly comparisons: readonly Comparison[];
}

/**
 * A flag or a choice selects another mechanism of the product, so a fault counts as compared only in the experiments that
 * have the same flags and choices. If there is none, the closest experiment shows which settings are new.
 */
export function uncomparedIn(preset: Compared, settings: Values, faults: readonly FaultKind[]): Uncompared {
  const { comparisons } = preset;
  const differences = comparisons.map((comparison) => differingSwitches(preset, comparison, settings));
  const fewest = Math.min(...differences.map(({ length }) => length));
  const closest = comparisons.filter((_, index) => differences[index]!.length === fewest);
  const switches = differences.find(({ length }) => length === fewest) ?? [];
  const names = [...switches, ...unvariedNumbers(preset, settings)];
  const inThisMode = faultKindsOf(closest);
  const inAnyMode = faultKindsOf(comparisons);
  const describe = (fault: FaultKind) => {
    const everywhere = novelty(fault, inAnyMode);
    return everywhere.length > 0 ? everywhere : novelty(fault, inThisMode).map((name) => `${name} in this mode`);
  };
  return {
    settings: names.map((name) => `${name}: ${settings[name]}`),
    faults: [...new Set(faults.flatMap(describe))],
  };
}

function differingSwitches(preset: Compared, comparison: Comparison, settings: Values): readonly string[] {
  return Object.entries(preset.settings)
    .filter(([, { kind }]) => kind !== 'count')
    .filter(([name, field]) => spelled(comparison.settings?.[name] ?? field.default) !== spelled(settings[name]))
    .map(([name]) => name);
}

/** A choice may accept `on` and `off` as well as `true` and `false`. */
function spelled(value: unknown): string {
  if (value === 'on' || value === 'off') return String(value === 'on');
  return String(value);
}

function unvariedNumbers(preset: Compared, settings: Values): readonly string[] {
  const isVaried = (name: string) => preset.comparisons.some((comparison) => comparison.settings?.[name] !== undefined);
  return Object.entries(preset.settings)
    .filter(([name, field]) => field.kind === 'count' && settings[name] !== field.default && !isVaried(name))
    .map(([name]) => name);
}

function faultKindsOf(comparisons: readonly Comparison[]): readonly FaultKind[] {
  return comparisons.flatMap(({ faults }) => faults.map(kindOf));
}

function kindOf(written: string): FaultKind {
  const withoutMaps = written.replace(/\{.*?\}/g, '');
  const [verb, ...modifiers] = withoutMaps.match(/[\w-]+(?=:)/g)!;
  return { verb, modifiers, hitsStore: /\bstore\b/.test(written) };
}

/** Describes a fault, unless the compared faults cover it. */
function novelty({ verb, modifiers, hitsStore }: FaultKind, compared: readonly FaultKind[]): readonly string[] {
  const alike = compared.filter((other) => other.verb === verb && other.hitsStore === hitsStore);
  const name = hitsStore ? `'${verb}' of the store` : `'${verb}'`;
  if (alike.length === 0) return [name];
  const isNew = (modifier: string) => !alike.some((other) => other.modifiers.includes(modifier));
  return modifiers.filter(isNew).map((modifier) => `${name} with '${modifier}'`);
}
