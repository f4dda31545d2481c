import { SCENARIO_FIELDS } from '../fields/table.ts';
import { entryOf, isNothing, type MapTree, type Tree, withEntry } from './tree.ts';

/** Expands shorthands so that dotted paths resolve: `protocol: raft` becomes `protocol: { use: raft }`. */
export function normalised(root: MapTree): MapTree {
  return Object.entries(SHORTHANDS).reduce((tree, [field, key]) => inFull(tree, field, key), root);
}

/** Expands a dotted path that refers to a shorthand. */
export function pathInFull(path: string): string {
  return Object.hasOwn(SHORTHANDS, path) ? `${path}.${SHORTHANDS[path]}` : path;
}

/** For each section with a shorthand, the field that a scalar value sets. */
const SHORTHANDS: Readonly<Record<string, string>> = { protocol: 'use', clients: SCENARIO_FIELDS.clients.shorthand };

function inFull(root: MapTree, field: string, key: string): MapTree {
  const entry = entryOf(root, field);
  return entry?.value.kind === 'scalar' ? withEntry(root, { ...entry, value: asMapOf(key, entry.value) }) : root;
}

/** Turns a shorthand into a map with one field. Any other value is returned as it is. */
export function asMapOf(key: string, value: Tree): Tree {
  if (value.kind !== 'scalar' || isNothing(value)) return value;
  const { span } = value;
  return { kind: 'map', entries: [{ key, keySpan: span, value }], span, size: 2 };
}
