// Collects the layers of a scenario. From the least to the most specific, they are the files that it extends, the file
// itself, a variant, the matrix and the flags.

import { Problems } from '../text/problem.ts';
import type { ScenarioText } from '../text/scenario-text.ts';
import { type MapTree, sourceOf, sourceText, valueAt } from '../text/tree.ts';
import { parseFiles, relocated } from './extends.ts';
import { bugSetting, type Override, readOverrides } from './flags.ts';
import { mergedFile, type Setting, withSettings } from './merge.ts';
import { narrowingBy } from './precedence.ts';
import { readVariants, refuseVariant, selectVariants, type Variant } from './variants.ts';

/** A scenario file, and the flags that change it. */
export interface LayersInput extends ScenarioText {
  /** The path as given on the command line. */
  readonly file: string;
  /** The `--set` overrides, in order. These overrides are applied after those of the variant. */
  readonly overrides?: readonly Override[];
  /** The value of `--bug`. */
  readonly bug?: string | null;
  /** The value of `--variant`, which selects the variants to load. */
  readonly variant?: string | null;
}

export interface Layers {
  /** The scenario file and its bases, by depth. */
  readonly files: readonly MapTree[];
  /** What each extending file inherits, starting with the most distant base. */
  readonly inherited: readonly MapTree[];
  /** The merged files, with the flags that change `variants`, `matrix` and `drills`. */
  readonly root: MapTree;
  /** The settings of `--set`. */
  readonly set: readonly Setting[];
  /** The settings of `--set` and `--bug` that remain to be applied after those of a variant. */
  readonly flags: readonly Setting[];
}

/** Whether a setting changes which variants a file has. */
export function definesVariants({ path }: Pick<Setting, 'path'>): boolean {
  return /^(matrix|variants|drills)(\.|$)/.test(path);
}

/** Returns null if a file cannot be parsed. */
export function collectLayers(input: LayersInput, problems: Problems): Layers | null {
  const { file, overrides = [], bug = null } = input;
  const { bases = [], configs = [] } = input.files ?? {};
  const files = parseFiles(file, input, problems);
  if (files === null) return null;
  const inherited: MapTree[] = [];
  const merged = files.reduceRight((base, own) => {
    inherited.push(base);
    return mergedFile(base, own);
  });
  const set = readOverrides(overrides, file, configs, problems);
  const varied = withSettings(relocated(merged, bases, problems), set.filter(definesVariants), problems);
  // A flag that removes the file's faults must not remove those of its drills.
  const ofFaults = valueAt(varied, 'drills') === null ? [] : set.filter(({ path }) => path === 'faults');
  const root = withSettings(varied, ofFaults, problems);
  const later = set.filter((each) => !definesVariants(each) && !ofFaults.includes(each));
  const flags = [...later, ...(bug === null ? [] : [bugSetting(bug, file)])];
  return { files, inherited, root, set, flags };
}

/** Returns the file as a variant and the flags leave it. */
export function mergeLayers({ root, flags }: Layers, settings: readonly Setting[], problems: Problems): MapTree {
  return withSettings(root, [...settings, ...flags], problems);
}

/**
 * Returns every variant of a file, and those that `--variant` and `--bug` select.
 *
 * @param further replaces the variants that the file writes, as its drills do
 */
export function variantsOf(
  { files, root, flags }: Layers,
  input: LayersInput,
  problems: Problems,
  further = (written: readonly Variant[]) => written,
): { readonly all: readonly Variant[]; readonly chosen: readonly Variant[] } {
  const all = further(readVariants(root, narrowingBy(files, root, flags), problems));
  const withoutFlags = () => further(readVariants(root, narrowingBy(files, root, []), problems));
  return { all, chosen: chosenAmong(all, withoutFlags, input, problems) };
}

/** @param withoutFlags returns the variants with the axes that flags have removed, which a full label may include */
export function chosenAmong(
  all: readonly Variant[],
  withoutFlags: () => readonly Variant[],
  { file, variant = null, bug = null }: LayersInput,
  problems: Problems,
): readonly Variant[] {
  if (variant === null) return bug === null ? all : withoutControls(all, bug);
  const chosen = selectVariants(all, variant);
  if (chosen.length > 0) return chosen;
  const written = withoutFlags();
  const meant = selectVariants(written, variant);
  const at = { source: sourceOf(file, variant, `--variant ${variant}`), start: 0, end: variant.length };
  return meant.length > 0 ? meant : refuseVariant(written, variant, at, problems);
}

/**
 * Skips variants that plant a different bug. Those variants expect the violations caused by their own bug, so they
 * would fail spuriously.
 */
function withoutControls(variants: readonly Variant[], bug: string): readonly Variant[] {
  const others = variants.filter(({ settings }) =>
    settings.every(({ path, value }) => path !== 'bug' || sourceText(value) === bug),
  );
  return others.length > 0 ? others : variants;
}

/** Returns the file with its flags but without a variant, or null if it cannot be parsed. Reports no problems. */
export function unvariedTree(input: LayersInput): MapTree | null {
  const ignored = new Problems();
  const layers = collectLayers(input, ignored);
  return layers && mergeLayers(layers, [], ignored);
}
