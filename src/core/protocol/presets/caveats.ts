// Selects the caveats of a preset that concern a scenario. Each preset declares its own, in `unmodelled`, `differences`
// and `comparisons`.
import { type FaultKind, uncomparedIn } from './comparisons.ts';
import { type Concern, type Difference, type Preset, unmodelledAt, withoutSection } from './preset.ts';

type Values = Readonly<Record<string, unknown>>;

export interface UsedFault extends FaultKind {
  readonly hitsFollower: boolean;
  /** The usual time of a sync during the fault, if it slows the disks of a majority. */
  readonly majoritySyncUs: number | null;
}

/** What a scenario gives to its preset. */
export interface PresetInput {
  readonly preset: Preset;
  readonly settings: Values;
  readonly overridden: readonly string[];
  /** The keys that can decide a failover, but are not modelled. */
  readonly unmodelled: readonly string[];
  /** The number of voting members that the configuration lists. */
  readonly voters?: number;
  /** The keys of the members that do not vote. */
  readonly observers?: readonly string[];
}

/** The parts of a scenario and of its runs on which a caveat can depend. */
export interface PresetUsage {
  readonly hasClients: boolean;
  readonly faults: readonly UsedFault[];
  /** The options of each server. */
  readonly servers: readonly Values[];
  /** The names of the options that are set for single nodes. */
  readonly nodeOptions: readonly string[];
  readonly input: PresetInput | undefined;
  readonly marks: { has(mark: string): boolean };
}

export type PresetCaveat =
  | { readonly type: 'unmodelled'; readonly key: string; readonly option: string | undefined }
  | ({ readonly type: 'difference' } & Difference)
  | { readonly type: 'uncompared'; readonly settings: readonly string[]; readonly faults: readonly string[] };

/** A nemesis can have many kinds of fault, and the note should stay short. */
const MOST_NAMED = 5;

export function caveatsOf(preset: Preset, usage: PresetUsage): readonly PresetCaveat[] {
  const differences = (preset.differences ?? [])
    .filter(({ concerns }) => applies(concerns, usage))
    .map((difference): PresetCaveat => ({ type: 'difference', ...difference }));
  return [...unmodelled(preset, usage), ...differences, ...uncompared(preset, usage)];
}

function unmodelled(preset: Preset, usage: PresetUsage): readonly PresetCaveat[] {
  if (usage.input === undefined) return [];
  const given = [...usage.input.overridden, ...usage.nodeOptions];
  return usage.input.unmodelled.flatMap((key) => {
    const { concerns, option } = unmodelledAt(preset, key)!;
    const isDescribed = given.some((name) => name === option);
    return applies(concerns, usage) && !isDescribed ? [{ type: 'unmodelled', key, option }] : [];
  });
}

function uncompared(preset: Preset, usage: PresetUsage): readonly PresetCaveat[] {
  if (usage.input === undefined) return [];
  const hitsFollower = usage.faults.some((fault) => fault.hitsFollower);
  const comparisons = preset.comparisons.filter(({ sparesFollowers }) => !(sparesFollowers && hitsFollower));
  const { faults, settings } = uncomparedIn({ ...preset, comparisons }, usage.input.settings, usage.faults);
  // The options of a node include those that the preset has derived for it.
  const options = [...usage.input.overridden, ...usage.nodeOptions.filter((name) => !preset.derived?.[name])];
  const names = [...new Set([...settings, ...options])];
  return names.length + faults.length === 0 ? [] : [{ type: 'uncompared', settings: names, faults }];
}

function applies(concerns: Concern, usage: PresetUsage): boolean {
  const { faults } = usage;
  if (concerns === 'clients') return usage.hasClients;
  if (concerns === 'faults') return faults.length > 0;
  if ('any' in concerns) return concerns.any.some((each) => applies(each, usage));
  if ('all' in concerns) return concerns.all.every((each) => applies(each, usage));
  if ('verb' in concerns) {
    const { verb, modifier } = concerns;
    return faults.some(
      (fault) => fault.verb === verb && (modifier === undefined || fault.modifiers.includes(modifier)),
    );
  }
  if ('mostSyncsExceedUs' in concerns)
    return faults.some(({ majoritySyncUs }) => (majoritySyncUs ?? 0) > concerns.mostSyncsExceedUs);
  if ('mark' in concerns) return usage.marks.has(concerns.mark);
  return usage.servers.some((options) => concerns.server(options));
}

export function presetCaveatInWords(caveat: PresetCaveat, preset: Preset): { message: string; remedy?: string } {
  switch (caveat.type) {
    case 'unmodelled':
      return {
        message: `preset ${preset.name} does not model '${caveat.key}', which can decide a failover in this scenario`,
        remedy: remedyFor(preset, caveat.key, caveat.option),
      };
    case 'difference':
      return { message: caveat.note, ...(caveat.remedy !== undefined && { remedy: caveat.remedy }) };
    case 'uncompared': {
      const all = [...caveat.settings.map((name) => `'${name}'`), ...caveat.faults];
      const more = all.length > MOST_NAMED ? ` and ${all.length - MOST_NAMED} more` : '';
      const named = all.slice(0, MOST_NAMED).join(', ') + more;
      return {
        message: `preset ${preset.name} may differ from the real product here, because they have not been compared for ${named}`,
      };
    }
  }
}

function remedyFor(preset: Preset, key: string, option: string | undefined): string {
  const ownWay = option === undefined ? 'remove the key' : `describe it with the option '${option}'`;
  if (preset.system === undefined || preset.notInSystem?.test(withoutSection(preset, key)))
    return `'system: ${preset.system ?? preset.name}' does not take it from this file either, so ${ownWay}.`;
  return `Run the product itself with 'system: ${preset.system}' instead of 'preset', or ${ownWay}.`;
}
