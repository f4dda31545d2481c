// Expands the field `drills` into ordinary variants, each of which sets one fault and the length of its run.

import { asDuration } from '../../base/text/written-durations.ts';
import { DefinitionError } from '../answers.ts';
import type { Setting } from '../layers/merge.ts';
import { joined, MOST_VARIANTS, type Variant } from '../layers/variants.ts';
import { survives } from '../model-boundary.ts';
import type { Drill, Scenario } from '../scenario.ts';
import { Problems } from '../text/problem.ts';
import { unknownName } from '../text/section.ts';
import { described, type MapTree, sourceOf, type Tree, textOf, treeAt } from '../text/tree.ts';
import { parseYaml } from '../text/yaml.ts';
import { DRILL_KINDS } from './kinds.ts';
import { timingOf, wholeSeconds } from './timing.ts';

export const ALL_DRILLS = 'all';
const HEALTHY = { name: 'healthy', point: null, overlapping: [], longWaitUs: null };
/** A service may go on briefly after the fault, as until a lease expires, so a wait need not fill all of it. */
const MOST_OF_FAULT = 0.8;
const KIND_NAMES = Object.keys(DRILL_KINDS);

type Planned = Omit<Drill, 'omitted'> & { readonly settings: readonly Setting[] };

/** A variant that the file writes, before any drill has changed it. */
export interface Healthy {
  readonly tree: MapTree;
  /** Null if the variant is invalid. */
  readonly scenario: Scenario | null;
}

/** Replaces each written variant with its healthy form and its drills. */
export function withDrills(
  written: readonly Variant[],
  drills: Tree,
  healthyOf: (variant: Variant) => Healthy,
  problems: Problems,
): readonly Variant[] {
  const listed = listedKinds(drills, problems);
  const all: Variant[] = [];
  for (const variant of written) {
    all.push(...drilled(variant, healthyOf(variant), drills, listed, problems));
    if (all.length <= MOST_VARIANTS) continue;
    const expected = `at most ${MOST_VARIANTS}, from fewer kinds of drill or a smaller matrix`;
    problems.error(drills.span, 'this file expands to too many scenarios', { expected });
    return all.slice(0, 1);
  }
  return all;
}

function drilled(
  variant: Variant,
  { tree, scenario }: Healthy,
  drills: Tree,
  listed: readonly string[] | null,
  problems: Problems,
): readonly Variant[] {
  let own: readonly Planned[] = [];
  try {
    if (scenario !== null && isWithoutFaults(scenario, drills, problems))
      own = drillsOf(scenario, tree, drills, listed, problems);
  } catch (error) {
    if (!(error instanceof DefinitionError)) throw error;
    problems.error(drills.span, error.message);
  }
  const tolerated = scenario === null || listed !== null ? KIND_NAMES : toleratedKinds(scenario);
  const omitted = KIND_NAMES.filter((kind) => !tolerated.includes(kind));
  return [{ ...HEALTHY, settings: [] }, ...own].map(({ settings, ...drill }) => {
    const { name } = drill;
    const kept = variant.settings.filter(({ path }) => settings.every((each) => each.path !== path));
    const step = { label: name, steps: [name], axes: [{ path: 'drill', value: name }], settings };
    return { ...joined({ ...variant, settings: kept }, step), drill: { ...drill, omitted } };
  });
}

/** A drill measures one failure alone. */
function isWithoutFaults({ faults, nemesis, steps }: Scenario, { span }: Tree, problems: Problems): boolean {
  const isSet = { faults: faults.length > 0, nemesis: nemesis !== null, steps: Boolean(steps?.length) };
  const conflicts = Object.entries(isSet).flatMap(([field, has]) => (has ? field : []));
  for (const field of conflicts) {
    const suggestion = `Remove '${field}', or pass --set ${field}=null.`;
    problems.error(span, `'drills' writes its own faults, so the scenario cannot have '${field}'`, { suggestion });
  }
  return conflicts.length === 0;
}

/** Returns null for `all`. */
function listedKinds(drills: Tree, problems: Problems): readonly string[] | null {
  if (textOf(drills) === ALL_DRILLS) return null;
  const items = drills.kind === 'list' ? drills.items : [drills];
  const expected = `${ALL_DRILLS}, or a list of ${KIND_NAMES.join(', ')}`;
  if (items.length === 0) problems.error(drills.span, 'there are no drills', { expected });
  for (const item of items) {
    const name = textOf(item);
    if (name === null) problems.error(item.span, `${described(item)} is not a kind of drill`, { expected });
    else if (name === ALL_DRILLS) return null;
    else if (!KIND_NAMES.includes(name)) unknownName('drill', name, item.span, [ALL_DRILLS, ...KIND_NAMES], problems);
  }
  return KIND_NAMES.filter((name) => items.some((item) => textOf(item) === name));
}

/** `all` leaves out the kinds that the protocol does not tolerate. */
function toleratedKinds(scenario: Scenario): readonly string[] {
  return KIND_NAMES.filter((name) => survives(scenario, DRILL_KINDS[name]!.verb));
}

function drillsOf(
  healthy: Scenario,
  tree: MapTree,
  { span }: Tree,
  listed: readonly string[] | null,
  problems: Problems,
): readonly Planned[] {
  const timing = timingOf(healthy);
  const at = `${asDuration(timing.earliestUs)}..${asDuration(timing.latestUs)}`;
  const writtenForUs = treeAt(tree, 'run.for') === null ? 0 : healthy.run.forUs;
  const kinds = listed ?? toleratedKinds(healthy);
  if (listed === null && kinds.length === 0) {
    const suggestion = "Write 'faults' instead, or list the kinds and set 'expect.always'.";
    problems.error(span, `${healthy.protocol.name} tolerates none of the faults that drills inject`, { suggestion });
  }
  return kinds.flatMap((kind) => {
    const { drillsOf, needs } = DRILL_KINDS[kind]!;
    const drills = drillsOf(healthy, timing);
    if (listed !== null && drills.length === 0) problems.error(span, `the drill '${kind}' needs ${needs}`);
    const nameOf = (subject: string | null) => (subject === null ? kind : `${kind}-${subject}`);
    return drills.map(({ subject, overlapping = [subject], point, downUs, fault, lengthUs }) => {
      const name = nameOf(subject);
      const forUs = wholeSeconds(timing.latestUs + lengthUs + timing.recoveryUs);
      const length = forUs > writtenForUs ? { 'run.for': asDuration(forUs) } : {};
      const texts = Object.entries({ faults: `[{ at: ${at}, ${fault} }]`, ...length });
      const settings = texts.map(([path, text]) => settingOf(path, text, healthy.file, name));
      return { name, point, overlapping: overlapping.map(nameOf), longWaitUs: MOST_OF_FAULT * downUs, settings };
    });
  });
}

function settingOf(path: string, text: string, file: string, name: string): Setting {
  const source = sourceOf(file, text, `the drill ${name}`);
  return { path, value: parseYaml(source, new Problems())!, at: { source, start: 0, end: text.length } };
}
