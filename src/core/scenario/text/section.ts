import { currentName, withAliasedValues } from '../../options/aliases.ts';
import { differenceBetween, expressedElsewhere, suggestName, synonymsOf } from '../../options/synonyms.ts';
import { defaultOf, type Leaf, readLeaf } from '../fields/leaf.ts';
import type { Shape, Shapes, ValuesOfShapes } from '../fields/shape.ts';
import { SCENARIO_FIELDS } from '../fields/table.ts';
import { onOneLine } from '../fixes/apply.ts';
import { type Fix, renames, replacing } from '../fixes/fix.ts';
import { otherPlaces } from '../fixes/misplaced.ts';
import type { Problems } from './problem.ts';
import { SHAPE_EXAMPLES } from './shape-examples.ts';
import { described, isNothing, type MapEntry, type MapTree, type Span, shortened, type Tree, textOf } from './tree.ts';

/** Returns candidate fixes for an unknown field, apart from renaming it. */
type Elsewhere = (entry: MapEntry) => readonly Fix[];

/**
 * Reads a map according to its field table. Unknown fields are reported, simple fields are parsed or given their
 * defaults, and other fields are returned as syntax trees. The result is always complete, so that one error does not
 * hide the next.
 */
export function readSection<S extends Shapes>(
  map: MapTree | null,
  shapes: S,
  what: string,
  problems: Problems,
  elsewhere?: Elsewhere,
): ValuesOfShapes<S> {
  const given: Readonly<Record<string, unknown>> =
    map === null ? {} : readGiven(map, shapes, what, problems, elsewhere);
  const values = Object.entries(shapes).map(([name, shape]) => {
    const value = Object.hasOwn(given, name) ? given[name] : undefined;
    return [name, value ?? (isLeaf(shape) ? defaultOf(shape) : null)] as const;
  });
  return withAliasedValues(shapes, Object.fromEntries(values)) as ValuesOfShapes<S>;
}

/** Like `readSection`, but returns only the fields that are present and valid. */
export function readGiven<S extends Shapes>(
  map: MapTree,
  shapes: S,
  what: string,
  problems: Problems,
  elsewhere: Elsewhere = (entry) =>
    what === '' || Object.hasOwn(SCENARIO_FIELDS, what) ? otherPlaces(entry, what) : [],
): Partial<ValuesOfShapes<S>> {
  // If a field appears under both its name and its alias, the later occurrence wins, because overrides are appended to
  // the map.
  const entries = map.entries.map((entry) => ({ ...entry, key: fieldSetBy(entry, shapes) }));
  for (const entry of entries) {
    if (!Object.hasOwn(shapes, entry.key))
      unknownField(
        entry.key,
        entry.keySpan,
        Object.keys(shapes),
        what,
        problems,
        problems.wantsFixes ? elsewhere(entry) : [],
      );
  }
  const values: [string, unknown][] = [];
  for (const { key, value } of entries) {
    if (!Object.hasOwn(shapes, key)) continue;
    const shape = shapes[key]!;
    const read = isLeaf(shape) ? readLeaf(value, shape, problems) : value;
    if (read !== undefined) values.push([key, read]);
    // A flag may imply the values of other fields. They come first, so that a value which the user has set replaces them.
    if (read === true && shape.kind === 'flag') values.unshift(...Object.entries(shape.implies ?? {}));
  }
  return withAliasedValues(shapes, Object.fromEntries(values)) as Partial<ValuesOfShapes<S>>;
}

function fieldSetBy({ key, value }: MapTree['entries'][number], shapes: Shapes): string {
  const name = currentName(shapes, key);
  const shape = Object.hasOwn(shapes, name) ? shapes[name]! : null;
  const isDuration = value.kind === 'scalar' && /\d\s*(us|ms|s|m|h)$/.test(value.text);
  return (isDuration && shape?.kind === 'factor' && shape.orDuration) || name;
}

export function isLeaf(shape: Shape): shape is Leaf {
  return shape.kind !== 'section' && shape.kind !== 'list' && shape.kind !== 'special';
}

/** Reports every key that is not in `names`. `what` names the map in error messages. */
export function checkKeys(map: MapTree, names: readonly string[], what: string, problems: Problems): void {
  for (const { key, keySpan } of map.entries) {
    if (!names.includes(key)) unknownField(key, keySpan, names, what, problems);
  }
}

export function unknownField(
  key: string,
  span: Span,
  names: readonly string[],
  what: string,
  problems: Problems,
  others: readonly Fix[] = [],
): void {
  const message = `unknown field '${shortened(key)}'${what === '' ? '' : ` in ${what}`}`;
  const choices = listed(names);
  if (!problems.wantsFixes) {
    problems.error(span, message, { choices });
    return;
  }
  const difference = differenceBetween(key, suggestName(key, names));
  const suggestion = expressedElsewhere(key);
  if (difference !== null) problems.error(span, message, { suggestion: difference });
  else if (suggestion === null)
    problems.error(span, message, { choices, fixes: [...renames(span, key, names), ...others] });
  else problems.error(span, message, { suggestion, fixes: [...renames(span, key, synonymsOf(key, names)), ...others] });
}

/** Reports an unknown name, and suggests the closest known name or lists the valid ones. */
export function unknownName(kind: string, name: string, span: Span, names: Iterable<string>, problems: Problems): void {
  const known = [...names];
  problems.error(span, `unknown ${kind} '${shortened(name)}'`, {
    choices: known.length > 0 ? listed(known) : null,
    fixes: problems.wantsFixes ? renames(span, name, known) : [],
  });
}

/** Formats names as `one of a, b, c`, truncating long lists. */
export function listed(names: readonly string[]): string {
  const shown = names.slice(0, names.length <= 30 ? 30 : 16);
  const more = names.length > shown.length ? ` and ${names.length - shown.length} more` : '';
  return names.length === 1 ? `${names[0]}` : `one of ${shown.join(', ')}${more}`;
}

/** Returns the value if it is a map, and otherwise null. A value of another type is reported as an error. */
export function asMap(
  tree: Tree | null,
  what: string,
  problems: Problems,
  expected?: string,
  fixes: readonly Fix[] = [],
): MapTree | null {
  if (tree === null || tree.kind === 'map') return tree;
  const message = isNothing(tree) ? `'${what}' has no value` : `${described(tree)} is not a map`;
  problems.error(tree.span, message, {
    expected: expected ?? `a map, as in '${what}: ${SHAPE_EXAMPLES.get(what) ?? '{ name: value }'}'`,
    fixes,
  });
  return null;
}

/** Returns the items of a list, and otherwise an empty array. A value of another type is reported as an error. */
export function asList(tree: Tree | null, what: string, problems: Problems): readonly Tree[] {
  if (tree === null) return [];
  if (tree.kind === 'list') return tree.items;
  const message = isNothing(tree) ? `'${what}' has no value` : `${described(tree)} is not a list`;
  const list = `[${onOneLine(tree)}]`;
  // `a, b` may be one item or two.
  const isGuess = /[\s,]/.test(textOf(tree) ?? '');
  const fixes = isNothing(tree)
    ? []
    : [{ edits: [replacing(tree.span, list)], words: `'${shortened(list)}'`, isGuess }];
  problems.error(tree.span, message, {
    expected: `a list, as in '${what}: ${SHAPE_EXAMPLES.get(what) ?? '[ … ]'}'`,
    suggestion: expressedElsewhere(textOf(tree) ?? ''),
    fixes,
  });
  return [];
}
