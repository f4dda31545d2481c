// How releases up to 1.4.6 merged a scenario. A variant, the matrix and `--set` replaced the whole value at their path,
// and every inherited axis applied. With `extends`, `regions` was merged, and nothing but `{}` removed a field.
import type { Shapes } from '../../../../core/scenario/fields/shape.ts';
import { SCENARIO_FIELDS } from '../../../../core/scenario/fields/table.ts';
import { parseFiles, relocated } from '../../../../core/scenario/layers/extends.ts';
import { bugSetting, readOverrides } from '../../../../core/scenario/layers/flags.ts';
import { chosenAmong, definesVariants, type LayersInput } from '../../../../core/scenario/layers/layers.ts';
import type { Setting } from '../../../../core/scenario/layers/merge.ts';
import { changeAt, type Editor } from '../../../../core/scenario/layers/paths.ts';
import { readVariants, type Variant } from '../../../../core/scenario/layers/variants.ts';
import { normalised, pathInFull } from '../../../../core/scenario/text/normalise.ts';
import type { Problems } from '../../../../core/scenario/text/problem.ts';
import {
  entryOf,
  isEmptyMap,
  isNothing,
  type MapTree,
  textOf,
  valueAt,
  withEntry,
  without,
} from '../../../../core/scenario/text/tree.ts';

const MERGED_BY_KEY = ['protocol', 'options', 'regions', 'expect.metrics'];
const ALTERNATIVES: Readonly<Record<string, string>> = { 'run.seed': 'seeds', 'run.seeds': 'seed' };
const REPLACING: Editor = { inMap: withEntry, expand: (value) => value };

/** A selected variant, with all its layers merged. */
export interface MergedVariant {
  readonly label: string | null;
  readonly tree: MapTree;
}

export function formerlyMerged(input: LayersInput, problems: Problems): readonly MergedVariant[] {
  const { file, overrides = [], bug = null } = input;
  const { bases = [], configs = [] } = input.files ?? {};
  const files = parseFiles(file, input, problems);
  if (files === null) return [];
  const replaced = (root: MapTree, settings: readonly Setting[]) =>
    settings.reduce((tree, setting) => normalised(changeAt(tree, setting, problems, REPLACING)), root);
  const flags = [
    ...readOverrides(overrides, file, configs, problems),
    ...(bug === null ? [] : [bugSetting(bug, file)]),
  ];
  const root = replaced(relocated(files.reduceRight(extendedFile), bases, problems), flags.filter(definesVariants));
  const all = variantsWithout(flags, root, problems);
  const chosen = chosenAmong(all, () => variantsWithout([], root, problems), input, problems);
  return chosen.map(({ label, settings }) => ({ label, tree: replaced(root, [...settings, ...flags]) }));
}

/** A flag removed the axes at its path, and those within it. */
function variantsWithout(flags: readonly Setting[], root: MapTree, problems: Problems): readonly Variant[] {
  const isFixed = ({ path: varied }: Setting) =>
    flags.some(({ path }) => pathInFull(path) === pathInFull(varied) || pathInFull(varied).startsWith(`${path}.`));
  const row = (axis: readonly Variant[]) => (axis[0]?.settings.some(isFixed) ? null : axis);
  return readVariants(root, { variants: (axis) => axis, row }, problems);
}

function extendedFile(base: MapTree, own: MapTree): MapTree {
  const merged = extended(base, own, SCENARIO_FIELDS, '');
  const first = entryOf(merged, own.entries[0]?.key ?? '');
  return first === null ? merged : { ...merged, entries: [first, ...without(merged, [first.key]).entries] };
}

function extended(base: MapTree, own: MapTree, shapes: Shapes, prefix: string): MapTree {
  return own.entries.reduce((result, entry) => {
    const { key, value } = entry;
    const path = prefix + key;
    const shape = Object.hasOwn(shapes, key) ? shapes[key] : undefined;
    if (shape !== undefined && isNothing(value) && key !== 'bug') return result;
    if (isEmptyMap(value) && shape?.kind === 'special') return without(result, [key]);
    const inherited = valueAt(base, key);
    const fields = shape?.kind === 'section' ? shape.fields : MERGED_BY_KEY.includes(path) ? {} : null;
    if (fields === null || value.kind !== 'map' || inherited?.kind !== 'map')
      return withEntry(without(result, [ALTERNATIVES[path] ?? '']), entry);
    if (path === 'protocol' && isAnotherProtocol(inherited, value)) return withEntry(result, entry);
    return withEntry(result, { ...entry, value: extended(inherited, value, fields, `${path}.`) });
  }, base);
}

function isAnotherProtocol(base: MapTree, own: MapTree): boolean {
  const writes = (key: string) => valueAt(own, key) !== null;
  return (
    ['use', 'preset', 'system'].some(
      (key) => writes(key) && textOf(valueAt(own, key)) !== textOf(valueAt(base, key)),
    ) || ['run', 'main'].some((key) => writes(key) && valueAt(base, key) === null)
  );
}
