// The one rule by which `extends`, variants, the matrix and `--set` change a scenario. Every value keeps its span, and
// therefore the file or flag that it came from.

import type { Shape, Shapes } from '../fields/shape.ts';
import { SCENARIO_FIELDS } from '../fields/table.ts';
import { asMapOf, normalised } from '../text/normalise.ts';
import type { Problems } from '../text/problem.ts';
import {
  entryOf,
  isEmptyMap,
  isNothing,
  isNull,
  type MapEntry,
  type MapTree,
  type Span,
  type Tree,
  textOf,
  treeAt,
  valueAt,
  withEntry,
  without,
} from '../text/tree.ts';
import { changeAt, type Keys } from './paths.ts';

/** A value for the field at a dotted path. */
export interface Setting {
  readonly path: string;
  readonly value: Tree;
  readonly at: Span;
}

/** The maps that are not sections but are still merged key by key, because their entries are independent. */
const MERGED_BY_KEY = /^(protocol|options(\.[^.]+)?|expect\.metrics)$/;

/** Pairs of fields that exclude each other, so that one replaces the other. */
const ALTERNATIVES = [
  ['run.seed', 'run.seeds'],
  ['find.smallest', 'find.largest'],
];

/** The fields of `protocol` whose value says which protocol runs. */
const PROTOCOL_NAMES = ['use', 'preset', 'system'];
const PROGRAM_FIELDS = ['run', 'main'];

/** Applies settings in order, so that later settings win. */
export function withSettings(root: MapTree, settings: readonly Setting[], problems: Problems): MapTree {
  return settings.reduce(
    (tree, setting) =>
      normalised(
        changeAt(tree, setting, problems, {
          inMap: withField,
          expand: (value, keys) => inFull(value, keys.join('.')),
        }),
      ),
    root,
  );
}

/**
 * Merges the fields of a file into those that it inherits. A field without a value, such as a section whose lines are
 * commented out, counts as not written. Only a blank `bug` has a meaning, which is no bug.
 */
export function mergedFile(inherited: MapTree, own: MapTree): MapTree {
  const isBlank = (value: Tree, path: string) => isNothing(value) && !isNull(value) && path !== 'bug';
  return mergedRoot(inherited, withoutUnwritten(own, inherited, '', isBlank));
}

/** Completes a scenario with the defaults of a system. Unlike an inherited field, a default cannot be removed. */
export function withDefaults(defaults: MapTree, own: MapTree): MapTree {
  const isUnset = (value: Tree, path: string) =>
    isNothing(value) || (isEmptyMap(value) && shapeAt(path)?.kind === 'section' && treeAt(defaults, path) !== null);
  return mergedRoot(defaults, withoutUnwritten(own, defaults, '', isUnset));
}

function mergedRoot(present: MapTree, own: MapTree): MapTree {
  const merged = mergedMap(present, own, []);
  // Errors about missing fields point to the first key of the map, so that key should come from the file itself.
  const first = entryOf(merged, own.entries[0]?.key ?? '');
  return first === null ? merged : { ...merged, entries: [first, ...without(merged, [first.key]).entries] };
}

/** Leaves out the known fields that count as not written, and the sections that have no others. */
function withoutUnwritten(
  own: MapTree,
  present: MapTree,
  prefix: string,
  isUnwritten: (value: Tree, path: string) => boolean,
): MapTree {
  const entries = own.entries.flatMap((entry): readonly MapEntry[] => {
    const { key, value } = entry;
    const path = prefix + key;
    if (shapeAt(path) === undefined) return [entry];
    if (isUnwritten(value, path)) return [];
    const below = valueAt(present, key);
    if (value.kind !== 'map' || isEmptyMap(value) || below?.kind !== 'map') return [entry];
    const written = withoutUnwritten(value, below, `${path}.`, isUnwritten);
    return isEmptyMap(written) ? [] : [{ ...entry, value: written }];
  });
  return { ...own, entries };
}

function mergedMap(present: MapTree, own: MapTree, keys: Keys): MapTree {
  // If `own` has both of two alternatives, both stay, so that the validator reports them.
  const merged = own.entries.reduce((map, entry) => withField(map, entry, keys, own), present);
  return { ...own, entries: merged.entries, size: present.size + own.size };
}

/**
 * Merges one field into a map.
 *
 * @param keys the path of the map
 * @param siblings the fields that were written together with this one
 */
function withField(map: MapTree, entry: MapEntry, keys: Keys, siblings?: MapTree): MapTree {
  const { key, value } = entry;
  const fieldKeys = [...keys, key];
  const path = fieldKeys.join('.');
  const present = valueAt(map, key);
  // The fields of a variant are settings, which take effect later.
  const isDeferred = keys[0] === 'variants' && keys.length === 2;
  if (!isDeferred && removes(value, present, path)) return without(map, [key]);

  const merged = mergedValue(present, value, fieldKeys);
  if (merged === null) return map;
  const rival = alternativeOf(path)?.split('.').at(-1);
  const kept = rival === undefined || (siblings && entryOf(siblings, rival)) ? map : without(map, [rival]);
  return withEntry(kept, { ...entry, value: merged });
}

/** A `null` that has nothing to remove stays, unless its field is known, so that the validator reports a misspelling. */
function removes(value: Tree, present: Tree | null, path: string): boolean {
  const shape = shapeAt(path);
  if (isNull(value)) return shape !== undefined || (present !== null && !isNull(present));
  return isEmptyMap(value) && shape?.kind === 'special' && path !== 'protocol';
}

/** Returns null if the value only removes fields from a map that does not exist. */
function mergedValue(present: Tree | null, value: Tree, keys: Keys): Tree | null {
  const path = keys.join('.');
  if (!isMerged(path) || isEmptyMap(value)) return value;
  const own = present?.kind === 'map' ? inFull(value, path) : value;
  if (own.kind !== 'map') return own;
  const below = present && inFull(present, path);
  if (below?.kind !== 'map') {
    const created = mergedMap({ ...own, entries: [], size: 0 }, own, keys);
    return isEmptyMap(created) ? null : created;
  }
  if (!replacesProtocol(below, own, path)) return mergedMap(below, own, keys);
  const entries = own.entries.filter(
    (entry) => !removes(entry.value, valueAt(below, entry.key), `${path}.${entry.key}`),
  );
  return { ...own, entries };
}

/** Whether a value selects another protocol, to which the present options do not apply. */
export function replacesProtocol(present: Tree | null, value: Tree, path: string): boolean {
  const own = inFull(value, path);
  if (path !== 'protocol' || present?.kind !== 'map' || own.kind !== 'map') return false;
  const writes = (key: string) => own.entries.some((entry) => entry.key === key && !isNull(entry.value));
  return (
    PROTOCOL_NAMES.some((key) => writes(key) && textOf(valueAt(own, key)) !== textOf(valueAt(present, key))) ||
    PROGRAM_FIELDS.some((key) => writes(key) && valueAt(present, key) === null)
  );
}

/** Returns the path of the field with which a setting of the whole `protocol` names a protocol, if it does. */
export function protocolNamedBy(setting: Setting): string | null {
  const paths = setting.path === 'protocol' ? fieldsSetBy(setting).map(({ path }) => path) : [];
  return paths.find((path) => PROTOCOL_NAMES.some((key) => path === `protocol.${key}`)) ?? null;
}

/** Splits a setting into the fields that it replaces. `clients: 5` sets only `clients.count`. */
export function fieldsSetBy(setting: Setting): readonly Setting[] {
  return partsOf(setting)?.flatMap(fieldsSetBy) ?? [setting];
}

/** Returns a setting for each field of a map that is merged, or null for a value that is replaced as a whole. */
export function partsOf({ path, value }: Setting): readonly Setting[] | null {
  const map = inFull(value, path);
  if (!isMerged(path) || map.kind !== 'map' || isEmptyMap(map)) return null;
  return map.entries.map(({ key, keySpan, value: part }) => ({ path: `${path}.${key}`, value: part, at: keySpan }));
}

/** Returns the field that a field excludes, if there is one. */
export function alternativeOf(path: string): string | undefined {
  return ALTERNATIVES.find((pair) => pair.includes(path))?.find((other) => other !== path);
}

function isMerged(path: string): boolean {
  return shapeAt(path)?.kind === 'section' || MERGED_BY_KEY.test(path);
}

/** Expands a shorthand, such as `clients.keys: 10`. */
function inFull(value: Tree, path: string): Tree {
  const shape = shapeAt(path);
  const shorthand = path === 'protocol' ? 'use' : shape?.kind === 'section' ? shape.shorthand : undefined;
  return shorthand === undefined ? value : asMapOf(shorthand, value);
}

function shapeAt(path: string): Shape | undefined {
  const keys = path.split('.');
  const key = keys.pop()!;
  const fields = fieldsOf(keys.join('.'));
  return Object.hasOwn(fields, key) ? fields[key] : undefined;
}

function fieldsOf(path: string): Shapes {
  if (path === '') return SCENARIO_FIELDS;
  const shape = shapeAt(path);
  return shape?.kind === 'section' ? shape.fields : {};
}
