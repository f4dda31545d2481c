import type { FaultEntry, FaultSubject, NemesisEntry, Target } from '../../../faults/fault.js';
import { faultOf } from '../../../faults/traits.js';
import { majorityOf } from '../../../protocols/kit/quorum.js';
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
const MEDIAN = 0.5;

/** Notes where a preset is known to differ from its product, and where the two have never been compared. */
export function presetNotes(totals: Totals): readonly Fact[] {
  const preset = findPreset(totals.scenario.preset ?? '');
  if (preset === null) return [];
  const known = (preset.differences ?? []).filter(({ concerns }) => applies(concerns, totals));
  const differences = known.map(
    ({ note: message, remedy }): Fact =>
      remedy === undefined ? { kind: 'remark', message } : { kind: 'preset-differs', message, remedy },
  );
  const uncompared = uncomparedNote(preset, totals).map((message): Fact => ({ kind: 'remark', message }));
  return [...unmodelledFacts(preset, totals), ...differences, ...uncompared];
}

function unmodelledFacts(preset: Preset, totals: Totals): readonly Fact[] {
  const { presetInput, nodeOptions = {} } = totals.scenario;
  if (presetInput === undefined) return [];
  const given = [...presetInput.overridden, ...Object.values(nodeOptions).flatMap(Object.keys)];
  return presetInput.unmodelled.flatMap((key): readonly Fact[] => {
    const { concerns, option } = unmodelledAt(preset, key)!;
    if (!applies(concerns, totals) || given.some((name) => name === option)) return [];
    const message = `preset ${preset.name} does not model '${key}', which can decide a failover in this scenario`;
    return [{ kind: 'preset-differs', message, remedy: remedyFor(preset, key, option) }];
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
  if ('mostSyncsExceedUs' in concerns)
    return entriesOf(scenario).some((entry) => slowsMostDisks(entry, scenario, concerns.mostSyncsExceedUs));
  if ('mark' in concerns) return evidence.marks.has(concerns.mark);
  return scenario.nodes.some((server) => concerns.server(optionsFor(scenario, server)));
}

function slowsMostDisks(entry: FaultEntry | NemesisEntry, scenario: Scenario, limitUs: number): boolean {
  const { modifiers, subject } = entry;
  const { slow, sync } = modifiers as { readonly slow?: number; readonly sync?: number };
  if (!faultOf(entry).altersDisks || subject.kind !== 'target' || (slow ?? sync) === undefined) return false;
  const syncUs = (sync ?? scenario.disk.sync.quantile(MEDIAN)) * (slow ?? 1);
  return syncUs > limitUs && countOf(subject.target, scenario) > scenario.nodes.length / 2;
}

/** The number of servers that a target hits while the cluster has one leader. */
function countOf(target: Target, scenario: Scenario): number {
  const { nodes, regions = {} } = scenario;
  switch (target.kind) {
    case 'all':
      return target.of === scenario.protocol.leaderRole ? 1 : nodes.length;
    case 'majority':
      return majorityOf(nodes.length);
    case 'any':
      return target.count;
    case 'region':
      return nodes.filter(({ name }) => regions[target.region]?.includes(name)).length;
    case 'list':
      return target.targets.reduce((sum, each) => sum + countOf(each, scenario), 0);
    default:
      return 1;
  }
}

function isFollower(target: Target): boolean {
  if (target.kind === 'list') return target.targets.some(isFollower);
  return target.kind === 'role' ? target.role === 'follower' : 'of' in target && target.of === 'follower';
}

function uncomparedNote(preset: Preset, { scenario }: Totals): readonly string[] {
  if (scenario.presetInput === undefined) return [];
  const kinds = entriesOf(scenario).map((entry) => kindOf(entry, scenario));
  const hitsFollower = entriesOf(scenario).some(({ subject }) => targetsOf(subject).some(isFollower));
  const comparisons = preset.comparisons.filter(({ sparesFollowers }) => !(sparesFollowers && hitsFollower));
  const { faults, settings } = uncomparedIn({ ...preset, comparisons }, scenario.presetInput.settings, kinds);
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
