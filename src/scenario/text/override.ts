import { currentName } from '../../options/aliases.js';
import type { Shapes } from '../fields/shape.js';
import { type MapEntry, type MapTree, withEntry } from './tree.js';

/** Like `withEntry`. If the map has the field under two names, the later one wins, so the entry moves to the end. */
export function withOverride(map: MapTree, entry: MapEntry, shapes: Shapes): MapTree {
  const others = map.entries.filter(({ key }) => key !== entry.key);
  const hasOtherName = others.some(({ key }) => currentName(shapes, key) === currentName(shapes, entry.key));
  return withEntry(hasOtherName ? { ...map, entries: others } : map, entry);
}
