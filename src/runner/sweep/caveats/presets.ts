import type { FaultEntry, FaultSubject, NemesisEntry, Target } from '../../../faults/fault.js';
import { type FaultKind, uncomparedIn } from '../../../protocols/presets/comparisons.js';
import { findPreset } from '../../../protocols/presets/index.js';
import { type Concern, type Preset, unmodelledAt, withoutSection } from '../../../protocols/presets/preset.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { optionsFor } from '../../../scenario/server-plans.js';
import type { Fact } from '../../verdict/facts.js';

interface Totals {
  readonly scenario: Scenario;
  readonly evidence: {
    readonly marks: { has(mark: string): boolean };
  };
}

/** A nemesis can have many kinds of fault, and the note should stay short. */
const MOST_NAMED = 5;

/** Notes where a preset is known to differ from its product, and where the two have never been compared. */
export function presetNotes(totals: Totals): readonly Fact[] {
  const preset = findPreset(totals.scenario.preset ?? '');
  if (preset === null) return [];
  const known = (preset.differences ?? []).filter(({ concerns }) => applies(concerns, totals));
  const notes = [...known.map(({ note }) => note), ...uncomparedNote(preset, totals)];
  return [...unmodelledFacts(preset, totals), ...notes.map((message): Fact => ({ kind: 'remark', message }))];
}

function unmodelledFacts(preset: Preset, totals: Totals): readonly Fact[] {
  const { presetInput, nodeOptions = {} } = totals.scenario;
  if (presetInput === undefined) return [];
  const given = [...presetInput.overridden, ...Object.values(nodeOptions).flatMap(Object.keys)];
  return presetInput.unmodelled.flatMap((key): readonly Fact[] => {
    const { concerns, option } = unmodelledAt(preset, key)!;
    if (!applies(concerns, totals) || given.some((name) => name === option)) return [];
    const message = `preset ${preset.name} does not model '${key}', which can decide a failover in this scenario`;
    return [{ kind: 'unmodelled-setting', message, remedy: remedyFor(preset, key, option) }];
  });
}

function remedyFor(preset: Preset, key: string, option: string | undefined): string {
  const ownWay = option === undefined ? 'remove the key' : `describe it with the option '${option}'`;
  if (preset.system === undefined || preset.notInSystem?.test(withoutSection(preset, key)))
    return `'system: ${preset.system ?? preset.name}' does not take it from this file either, so ${ownWay}.`;
  return `Run the product itself with 'system: ${preset.system}' instead of 'preset', or ${ownWay}.`;
}

function entriesOf({ faults, nemesis }: Scenario): readonly (FaultEntry | NemesisEntry)[] {
  return [...faults, ...(nemesis?.entries ?? [])];
}

function applies(concerns: Concern, totals: Totals): boolean {
  const { scenario, evidence } = totals;
  if (concerns === 'clients') return scenario.clients.count > 0;
  if (concerns === 'faults') return entriesOf(scenario).length > 0;
  if ('any' in concerns) return concerns.any.some((each) => applies(each, totals));
  if ('all' in concerns) return concerns.all.every((each) => applies(each, totals));
  if ('verb' in concerns) {
    const faults = entriesOf(scenario).filter(({ verb }) => verb === concerns.verb);
    return faults.some(({ modifiers }) => concerns.modifier === undefined || concerns.modifier in modifiers);
  }
  if ('mark' in concerns) return evidence.marks.has(concerns.mark);
  return scenario.nodes.some((server) => concerns.server(optionsFor(scenario, server)));
}

function uncomparedNote(preset: Preset, { scenario }: Totals): readonly string[] {
  if (scenario.presetInput === undefined) return [];
  const kinds = entriesOf(scenario).map((entry) => kindOf(entry, scenario));
  const { faults, settings } = uncomparedIn(preset, scenario.presetInput.settings, kinds);
  const ofNodes = Object.values(scenario.nodeOptions ?? {}).flatMap(Object.keys);
  // The options of a node include those that the preset has derived for it.
  const options = [...scenario.presetInput.overridden, ...ofNodes.filter((name) => !preset.derived?.[name])];
  const all = [...new Set([...settings, ...options])].map((name) => `'${name}'`).concat(faults);
  if (all.length === 0) return [];
  const more = all.length > MOST_NAMED ? ` and ${all.length - MOST_NAMED} more` : '';
  const named = all.slice(0, MOST_NAMED).join(', ') + more;
  return [
    `preset ${preset.name} may differ from the real product here, because they have not been compared for ${named}`,
  ];
}

function kindOf({ verb, modifiers, subject }: FaultEntry | NemesisEntry, scenario: Scenario): FaultKind {
  const hitsStore = targetsOf(subject).some((target) => namesStore(target, scenario));
  return { verb, modifiers: Object.keys(modifiers), hitsStore };
}

function targetsOf(subject: FaultSubject): readonly Target[] {
  if (subject.kind === 'target') return [subject.target];
  if (subject.kind === 'link') return [subject.from, subject.to];
  if (subject.kind !== 'groups' || subject.groups.kind !== 'groups') return [];
  // The rest of a partition is the side from which the named nodes are cut off.
  return subject.groups.groups.flat().filter((target) => !('isEveryServer' in target));
}

function namesStore(target: Target, scenario: Scenario): boolean {
  const store = scenario.protocol.appointingRole;
  if (store === undefined) return false;
  switch (target.kind) {
    case 'node':
      return scenario.nodes.some(({ name, role }) => name === target.name && role === store);
    case 'role':
      return target.role === store;
    case 'any':
      return target.of === store;
    case 'all':
      return target.of === store || target.isEveryServer === true;
    case 'list':
      return target.targets.some((each) => namesStore(each, scenario));
    default:
      return false;
  }
}
