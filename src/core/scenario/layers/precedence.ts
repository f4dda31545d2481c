// A more specific source wins over an axis: a flag over any row of the matrix, and a file over the axes that it inherits.

import { depthOf, isEmptyMap, isNothing, isNull, type MapTree, valueAt } from '../text/tree.ts';
import { alternativeOf, fieldsSetBy, partsOf, protocolNamedBy, replacesProtocol, type Setting } from './merge.ts';
import { isWithin } from './paths.ts';
import type { Narrowing, Variant } from './variants.ts';

type Axis = readonly Variant[];

/**
 * @param files the scenario file and its bases, by depth
 * @param root the result of merging them
 */
export function narrowingBy(files: readonly MapTree[], root: MapTree, flags: readonly Setting[]): Narrowing {
  const fixed = flags.flatMap((flag) => pathsFixedBy(flag, root));
  const isFixed = (path: string) => fixed.some((outer) => isWithin(path, outer));
  return {
    variants: (axis) => withoutFields(axis, overruledIn(axis, files)),
    row(axis) {
      const overruled = overruledIn(axis, files);
      const varied = axis.flatMap(pathsOf);
      // The combinations of such a row would differ only in their labels.
      const isRedundant = varied.length > 0 && varied.every((path) => overruled.includes(path) || isFixed(path));
      return isRedundant ? null : withoutFields(axis, overruled);
    },
  };
}

function pathsFixedBy(flag: Setting, root: MapTree): readonly string[] {
  if (replacesProtocol(valueAt(root, 'protocol'), flag.value, flag.path)) return [flag.path];
  return fieldsSetBy(flag).flatMap(({ path }) => [path, alternativeOf(path) ?? path]);
}

/** Returns the paths that one value of an axis sets. The options beside the name of a protocol belong to that name. */
function pathsOf({ settings }: Variant): readonly string[] {
  return settings.flatMap((setting) => protocolNamedBy(setting) ?? fieldsSetBy(setting).map(({ path }) => path));
}

/** Returns the fields that an extending file writes, and that every value of an inherited axis would replace. */
function overruledIn(axis: Axis, files: readonly MapTree[]): readonly string[] {
  const first = axis[0]?.settings[0];
  const extending = first === undefined ? [] : files.slice(0, depthOf(first.at.source));
  if (extending.length === 0) return [];
  const [paths = [], ...others] = axis.map(pathsOf);
  const written = extending.flatMap(fieldsOf);
  const isWritten = (path: string) =>
    [path, alternativeOf(path) ?? path].some((each) => written.some((field) => decides(field, each)));
  return paths.filter((path) => isWritten(path) && others.every((other) => other.includes(path)));
}

function fieldsOf(file: MapTree): readonly Setting[] {
  return file.entries.flatMap(({ key, keySpan, value }) => fieldsSetBy({ path: key, value, at: keySpan }));
}

/** Whether a written field has a value at a path, or removes it. */
function decides({ path: own, value }: Pick<Setting, 'path' | 'value'>, path: string): boolean {
  if (!isWithin(path, own)) return false;
  if (isNull(value) || isEmptyMap(value)) return true;
  if (own === path || value.kind === 'scalar') return own === path && !isNothing(value);
  const parts = value.kind === 'map' ? value.entries : value.items.map((item, index) => ({ key: index, value: item }));
  return parts.some((part) => decides({ path: `${own}.${part.key}`, value: part.value }, path));
}

function withoutFields(axis: Axis, paths: readonly string[]): Axis {
  const kept = (setting: Setting): readonly Setting[] => {
    const protocol = protocolNamedBy(setting);
    if (protocol !== null) return paths.includes(protocol) ? [] : [setting];
    if (!fieldsSetBy(setting).some(({ path }) => paths.includes(path))) return [setting];
    return partsOf(setting)?.flatMap(kept) ?? [];
  };
  return paths.length === 0 ? axis : axis.map((value) => ({ ...value, settings: value.settings.flatMap(kept) }));
}
