import { assemble, type Identity } from './assemble.ts';
import { type Healthy, withDrills } from './drills/variants.ts';
import { type Find, readFind } from './find.ts';
import { refuseFaultsCutShort } from './fitting-faults.ts';
import { settingsAsText } from './layers/flags.ts';
import { type Layers, type LayersInput, mergeLayers, variantsOf } from './layers/layers.ts';
import { checkProtocolFile, noteReplacedValues, refuseOverwritten, refuseTopLevelFields } from './layers/lint.ts';
import { type Setting, withSettings } from './layers/merge.ts';
import { type Overridden, replacedChecks } from './layers/replaced-checks.ts';
import type { Variant } from './layers/variants.ts';
import { refuseObservers } from './observers.ts';
import { lengthForPeriods, type ProbedPeriods } from './periods/run-length.ts';
import type { Scenario } from './scenario.ts';
import type { Reading } from './sections/topology.ts';
import { Problems } from './text/problem.ts';
import { type MapTree, valueAt } from './text/tree.ts';
import { timeScaleOf } from './time-scale.ts';
import type { Expanded } from './warnings/ignored-settings.ts';
import { withNotes } from './warnings/notes.ts';

export interface ExpandInput extends LayersInput {
  /** True for the scenario of a stored run, which must open even if one of its settings had no effect. */
  readonly isStored?: true;
  /** @internal True if nobody can edit the text, because a command has generated or stored it. Its settings then get no advice. */
  readonly isUneditable?: true;
  /** @internal Without it, the loader may run a user's nodes in the calling thread to find their periods. */
  readonly probedPeriods?: ProbedPeriods;
}

/** One variant of a file, with all its layers merged. */
interface Merged {
  readonly variant: Variant;
  readonly tree: MapTree;
  readonly identity: Identity;
}

/** Turns each selected variant into a scenario: merges its layers, assembles the result, and lints it. */
export function expand(layers: Layers, input: ExpandInput, reading: Reading): readonly Scenario[] {
  const { problems } = reading;
  const { all, chosen } = allVariantsOf(layers, input, reading);
  const family = {
    count: all.length,
    paths: [...new Set(all.flatMap(({ settings }) => settings.map(({ path }) => path)))],
  };
  // A flag may have a path that exists only in the variants.
  const unvaried = mergeLayers(layers, [], new Problems());
  const expanded = chosen.flatMap((variant, index): readonly Expanded[] => {
    const tree = mergeLayers(layers, variant.settings, problems);
    refuseTopLevelFields(variant.settings, problems);
    if (!input.isStored) refuseOverwritten(layers.root, variant.settings, problems);
    if (!checkProtocolFile(tree, unvaried, problems)) return [];
    const merged = { variant, tree, identity: identityOf(layers, variant, input) };
    const scenario = scenarioOf(merged, layers, { isFirst: index === 0, probed: input.probedPeriods }, reading);
    if (scenario === null) return [];
    const isRefusable = !input.isStored && !input.isUneditable;
    // An invalid fault has placeholders for its times.
    if (isRefusable && problems.errors.length === 0) refuseFaultsCutShort(scenario, tree, problems);
    if (isRefusable && scenario.savedBy === undefined) refuseObservers(scenario, tree, problems);
    const { label, drill } = variant;
    return [{ scenario: label === null ? scenario : { ...scenario, variants: family, ...(drill && { drill }) }, tree }];
  });
  if (input.isUneditable || problems.errors.length > 0) return expanded.map(({ scenario }) => scenario);
  return withNotes(expanded, input.isStored === true, problems);
}

/** Returns the variants of a file with its drills, and those that the input selects. */
export function allVariantsOf(layers: Layers, input: LayersInput, reading: Reading): ReturnType<typeof variantsOf> {
  const { problems } = reading;
  const drills = valueAt(layers.root, 'drills');
  if (drills === null) return variantsOf(layers, input, problems);
  // Such a flag changes the fault of a drill, as the command for a rerun does.
  const flags = layers.flags.filter(({ path }) => !path.startsWith('faults.'));
  const healthyOf = (variant: Variant): Healthy => {
    const tree = mergeLayers({ ...layers, flags }, variant.settings, problems);
    // The times of a drill do not depend on the periods of a user's nodes, so those are not run.
    const { scenario, own } = assembleFitted(
      { variant, tree, identity: identityOf(layers, variant, input) },
      {},
      reading,
    );
    if (own.errors.length > 0) problems.include(own);
    return { tree, scenario: own.errors.length > 0 ? null : scenario };
  };
  return variantsOf(layers, input, problems, (written) => withDrills(written, drills, healthyOf, problems));
}

function identityOf(
  { root, set, flags }: Layers,
  { label, axes, settings }: Variant,
  { file, bug }: LayersInput,
): Identity {
  const given = set.filter(({ path }) => path !== 'bug' || bug == null);
  const isReplacedByDrill = (each: Setting) => each.path === 'faults' && !flags.includes(each);
  return {
    file: file.replaceAll('\\', '/'),
    variant: label,
    axes,
    overrides: settingsAsText(root, [...settings, ...given.filter((each) => !isReplacedByDrill(each))]),
    flags: settingsAsText(withSettings(root, settings, new Problems()), given),
  };
}

interface Assembled {
  readonly scenario: Scenario | null;
  /** Each variant keeps its own warnings for its reports. */
  readonly own: Problems;
}

/**
 * Only a whole scenario has round trips and periods. One with a slow network is therefore assembled again with longer
 * timeouts, and one with a slow timer with a longer run.
 */
function assembleFitted({ tree, identity }: Merged, probed: ProbedPeriods | undefined, reading: Reading): Assembled {
  const assembleWith = (fitted: Pick<Reading, 'timeScale' | 'leastForUs'>): Assembled => {
    const own = new Problems();
    return { scenario: assemble(tree, identity, { ...reading, ...fitted, problems: own }), own };
  };
  const usual = assembleWith({});
  if (!isValid(usual)) return usual;
  const timeScale = timeScaleOf(usual.scenario, tree);
  const scaled = timeScale === null ? usual : assembleWith({ timeScale });
  const leastForUs = isValid(scaled) ? lengthForPeriods(scaled.scenario, probed) : null;
  return leastForUs === null ? scaled : assembleWith({ ...(timeScale && { timeScale }), leastForUs });
}

function isValid(assembled: Assembled): assembled is Assembled & { readonly scenario: Scenario } {
  return assembled.scenario !== null && assembled.own.errors.length === 0;
}

interface Context {
  /** True for the one variant that gets the notes on the matrix. */
  readonly isFirst: boolean;
  readonly probed: ProbedPeriods | undefined;
}

function scenarioOf(merged: Merged, layers: Layers, { isFirst, probed }: Context, reading: Reading): Scenario | null {
  const { variant, tree } = merged;
  const { scenario, own } = assembleFitted(merged, probed, reading);
  if (isFirst && own.errors.length === 0) {
    const paths = variant.axes.map(({ path }) => path);
    noteReplacedValues(layers.root, paths, (setting) => problemsWith(setting, merged, reading), own);
  }
  reading.problems.include(own);
  const find = findOf(merged, layers, scenario?.options ?? {}, reading);
  if (scenario === null) return null;

  const { warnings } = own;
  const usual = [...(scenario.expect.usual ?? []), ...replacedChecks(overriddenIn(layers, variant), tree)];
  return {
    ...scenario,
    expect: { ...scenario.expect, usual },
    ...(find && { find }),
    ...(warnings.length > 0 && { warnings }),
  };
}

/** Reads `find`, and validates the scenario at both ends of the range. */
function findOf(merged: Merged, { flags }: Layers, options: Scenario['options'], reading: Reading): Find | null {
  const { problems } = reading;
  const search = readFind(merged.tree, { flags, ofVariant: merged.variant.settings, options }, problems);
  for (const end of search?.ends ?? []) {
    if (problems.errors.length > 0) break;
    // The ends of a range are meant to be extreme, so their warnings alone are not reported.
    const atEnd = problemsWith(end, merged, reading);
    if (atEnd.errors.length > 0) problems.include(atEnd);
  }
  return search?.find ?? null;
}

/** Validates a variant with one more setting. */
function problemsWith(setting: Setting, { tree, identity }: Merged, reading: Reading): Problems {
  const problems = new Problems();
  assemble(withSettings(tree, [setting], problems), identity, { ...reading, problems });
  return problems;
}

/** Returns the scenario as it was before each of its layers. */
function overriddenIn({ inherited, root, flags }: Layers, { settings }: Variant): readonly Overridden[] {
  const beforeFlag = (index: number) => withSettings(root, [...settings, ...flags.slice(0, index)], new Problems());
  return [
    ...inherited.map((tree): Overridden => ({ tree, by: 'file' })),
    { tree: root, by: 'variant' },
    ...flags.map((_, index): Overridden => ({ tree: beforeFlag(index), by: 'flag' })),
  ];
}
