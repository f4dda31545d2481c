import type { Axis, Drill } from '../scenario.ts';
import type { Problems } from '../text/problem.ts';
import { asList, asMap, unknownName } from '../text/section.ts';
import { type MapTree, type Span, sourceText, type Tree, valueAt } from '../text/tree.ts';
import type { Setting } from './merge.ts';

/** One of the scenarios that a file expands to. */
export interface Variant {
  /**
   * The label in `scenario[label]`, such as `lossy,nodes=3`. The label is null if the file has no variants or matrix.
   */
  readonly label: string | null;
  /** The parts of the label: the variant's name and one value per matrix path. */
  readonly steps: readonly string[];
  /** The position in the cross product, with one axis for the variant and one per matrix path. */
  readonly axes: readonly Axis[];
  readonly settings: readonly Setting[];
  /** @internal */
  readonly drill?: Drill;
}

/** The maximum number of variants. A file that exceeds this limit almost certainly contains an error. */
export const MOST_VARIANTS = 1000;
/**
 * Validating one variant takes as much work as validating the whole file, so larger files are limited to fewer
 * variants.
 */
const MOST_VALUES = 500_000;

/** Lets the more specific sources of a scenario narrow its axes. An axis is a list with one `Variant` for each value. */
export interface Narrowing {
  variants(axis: readonly Variant[]): readonly Variant[];
  /** Returns null for a row of the matrix that is no longer varied. */
  row(axis: readonly Variant[]): readonly Variant[] | null;
}

/** Returns the cross product of a file's variants and matrix rows. A file with neither yields one scenario. */
export function readVariants(root: MapTree, narrowing: Narrowing, problems: Problems): readonly Variant[] {
  const variants = narrowing.variants(namedVariants(valueAt(root, 'variants'), problems));
  const rows = matrixRows(valueAt(root, 'matrix'), narrowing, problems);
  const most = Math.min(MOST_VARIANTS, Math.floor(MOST_VALUES / root.size));
  if (variants.length * rows.length > most) {
    const span = (valueAt(root, 'matrix') ?? root).span;
    const message = `this file expands to ${variants.length * rows.length} scenarios`;
    problems.error(span, message, { expected: `at most ${most} for a file of this size` });
    return ITSELF;
  }
  return variants.flatMap((variant) => rows.map((row) => joined(variant, row)));
}

const ITSELF: readonly Variant[] = [{ label: null, steps: [], axes: [], settings: [] }];

export function joined(one: Variant, other: Variant): Variant {
  const steps = [...one.steps, ...other.steps];
  return {
    label: steps.length === 0 ? null : steps.join(','),
    steps,
    axes: [...one.axes, ...other.axes],
    settings: [...one.settings, ...other.settings],
  };
}

function namedVariants(tree: Tree | null, problems: Problems): readonly Variant[] {
  const map = asMap(tree, 'variants', problems);
  if (map === null) return ITSELF;
  if (map.entries.length === 0)
    problems.error(map.span, 'there are no variants', { expected: 'a name and its overrides' });
  return map.entries.map(({ key, value }) => {
    const settings = settingsOf(asMap(value, key, problems, `a map, as in '${key}: { network.loss: 5% }'`));
    return { label: key, steps: [key], axes: [{ path: 'variant', value: key }], settings };
  });
}

function settingsOf(map: MapTree | null): readonly Setting[] {
  return (map?.entries ?? []).map(({ key, keySpan, value }) => ({ path: key, value, at: keySpan }));
}

/** Returns the cross product of the matrix values, with the last path varying fastest. */
function matrixRows(tree: Tree | null, narrowing: Narrowing, problems: Problems): readonly Variant[] {
  const map = asMap(tree, 'matrix', problems);
  const paths = (map?.entries ?? []).map(({ key }) => key);
  let rows = ITSELF;
  for (const { key, keySpan, value } of map?.entries ?? []) {
    const values = asList(value, key, problems);
    if (value.kind === 'list' && values.length === 0) problems.error(value.span, `'${key}' has no values`);
    refuseTwice(values, problems);
    if (rows.length * values.length > MOST_VARIANTS) {
      problems.error(keySpan, 'the matrix is too large', { expected: `at most ${MOST_VARIANTS} scenarios` });
      return ITSELF;
    }
    const name = shortName(key, paths);
    const axis = narrowing.row(values.map((one) => step(name, { path: key, value: one, at: keySpan })));
    if (axis !== null) rows = rows.flatMap((row) => axis.map((one) => joined(row, one)));
  }
  return rows;
}

function refuseTwice(values: readonly Tree[], problems: Problems): void {
  const seen = new Set<string>();
  for (const value of values) {
    const text = inline(value);
    if (seen.has(text)) problems.error(value.span, `${text} appears twice in this row of the matrix`);
    seen.add(text);
  }
}

function step(name: string, setting: Setting): Variant {
  const value = inline(setting.value);
  const label = `${name}=${value}`;
  return { label, steps: [label], axes: [{ path: setting.path, value }], settings: [setting] };
}

/** Returns the source text of a value on one line. */
function inline(value: Tree): string {
  return value.kind === 'scalar' ? value.text : sourceText(value).replace(/\s+/g, ' ');
}

/** Returns the shortest suffix that distinguishes a path from the others, such as `nodes`, `loss` or `faults.0.at`. */
function shortName(path: string, paths: readonly string[]): string {
  const steps = path.split('.');
  for (let count = 1; count < steps.length; count += 1) {
    const end = steps.slice(-count).join('.');
    if (!paths.some((other) => other !== path && (other === end || other.endsWith(`.${end}`)))) return end;
  }
  return path;
}

/**
 * Selects variants by name. An exact label selects one variant. Any other name selects every label that contains the
 * parts of that name in order. For example, a variant's name selects all its matrix rows, and `nodes=3` selects that
 * row in all variants. A matrix path may be written in full, as the table of results shows it. If nothing matches in
 * these ways, the name may consist of bare values, or be any part of a label.
 */
export function selectVariants(variants: readonly Variant[], name: string): readonly Variant[] {
  const closestFirst = [
    variants.filter(({ label }) => label === name),
    variants.filter((variant) => isPartOf(name, variant, false)),
    variants.filter((variant) => isPartOf(name, variant, true)),
    // `nodes=3` names one value, so it must not select `nodes=30`.
    name.includes('=') ? [] : variants.filter(({ label }) => label?.includes(name)),
  ];
  return closestFirst.find((matches) => matches.length > 0) ?? [];
}

function isPartOf(name: string, { steps, axes }: Variant, acceptsValues: boolean): boolean {
  const rest = axes.reduce((left, { path, value }, index) => {
    const spellings = [steps[index]!, `${path}=${value}`, ...(acceptsValues ? [value] : [])];
    const step = spellings.find((each) => `${left},`.startsWith(`${each},`));
    return step === undefined ? left : left.slice(step.length + 1);
  }, name);
  return rest === '';
}

/** Reports an unknown variant. Returns all variants, so that their problems are reported at the same time. */
export function refuseVariant(
  variants: readonly Variant[],
  name: string,
  at: Span,
  problems: Problems,
): readonly Variant[] {
  const labels = variants.flatMap(({ label }) => (label === null ? [] : [label]));
  if (labels.length === 0) problems.error(at, `${at.source.file} has no variants`);
  else unknownName('variant', name, at, labels, problems);
  return variants;
}
