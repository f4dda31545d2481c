import type { Problems } from '../text/problem.ts';
import {
  entryOf,
  isNothing,
  type ListTree,
  type MapEntry,
  type MapTree,
  type Span,
  type Tree,
  withEntry,
} from '../text/tree.ts';

/** The steps of a path. A step may contain dots, as `recovery-time.p99` does. */
export type Keys = readonly string[];

/** Decides what happens to the values that a path leads to. */
export interface Editor {
  /** Puts the last step of the path into its map, which is at `keys`. */
  inMap(map: MapTree, entry: MapEntry, keys: Keys): MapTree;
  /** Rewrites a value through which the path passes. */
  expand(value: Tree, keys: Keys): Tree;
}

interface Change extends Editor {
  readonly value: Tree;
  readonly at: Span;
  readonly problems: Problems;
}

/**
 * Changes the value at a dotted path in a normalised file. Each step matches the longest existing key, so keys that
 * contain dots (`recovery-time.p99`) need no quotes. Missing keys are created. If the path is invalid, this reports an
 * error at `at` and returns the tree unchanged.
 */
export function changeAt(
  root: MapTree,
  { path, value, at }: { readonly path: string; readonly value: Tree; readonly at: Span },
  problems: Problems,
  editor: Editor,
): MapTree {
  if (!/^[^.\s]+(\.[^.\s]+)*$/.test(path)) {
    problems.error(at, `'${path}' is not a valid path`, { expected: 'fields joined by dots, such as network.loss' });
    return root;
  }
  return setInMap(root, path, [], { ...editor, value, at, problems }) ?? root;
}

/** Whether a path is `outer` itself, or leads into it. */
export function isWithin(path: string, outer: string): boolean {
  return `${path}.`.startsWith(`${outer}.`);
}

/** Returns null if nothing changes. */
function set(present: Tree | null, rest: string, done: Keys, change: Change): Tree | null {
  if (present === null || isNothing(present)) return made(rest, done, change);
  const tree = change.expand(present, done);
  if (tree.kind === 'map') return setInMap(tree, rest, done, change);
  if (tree.kind === 'list') return setInList(tree, rest, done, change);
  const { at, problems } = change;
  problems.error(at, `'${done.join('.')}' is the scalar ${tree.text} in this file and has no fields`);
  return null;
}

function setInMap(map: MapTree, rest: string, done: Keys, change: Change): MapTree | null {
  const key = dottedKey(rest, done, change.value) ?? longestKey(map, rest) ?? step(rest);
  const existing = entryOf(map, key);
  const keySpan = existing?.keySpan ?? change.at;
  if (key === rest) return change.inMap(map, { key, keySpan, value: change.value }, done);
  const value = set(existing?.value ?? null, rest.slice(key.length + 1), [...done, key], change);
  return value && withEntry(map, { key, keySpan, value });
}

function longestKey(map: MapTree, rest: string): string | null {
  const keys = map.entries.map(({ key }) => key).filter((key) => rest === key || rest.startsWith(`${key}.`));
  return keys.sort((a, b) => b.length - a.length)[0] ?? null;
}

/**
 * Resolves keys that contain dots. Under `expect.metrics`, the key is the rest of the path without a final `atMost`,
 * `atLeast` or `confidence`, as in `recovery-time.p99.atMost`. If the value is a map of bounds, the key is the entire
 * rest of the path. Under `variants` and `matrix`, the key is itself a path.
 */
function dottedKey(rest: string, done: Keys, value: Tree): string | null {
  const [first] = done;
  if ((first === 'matrix' && done.length === 1) || (first === 'variants' && done.length === 2)) return rest;
  if (done.join('.') !== 'expect.metrics') return null;
  return value.kind === 'map' ? rest : (/^(.+)\.(?:atMost|atLeast|confidence)$/.exec(rest)?.[1] ?? null);
}

function step(rest: string): string {
  return rest.split('.', 1)[0]!;
}

function setInList(list: ListTree, rest: string, done: Keys, change: Change): Tree | null {
  const index = step(rest);
  const { at, problems } = change;
  const whole = /^\d{1,6}$/.test(index) ? Number(index) : Number.NaN;
  if (!(whole <= list.items.length)) {
    const last = list.items.length - 1;
    const expected = last < 0 ? 'index 0' : `an index from 0 to ${last}, or ${last + 1} to append`;
    problems.error(at, `the list '${done.join('.')}' has no index '${index}'`, { expected });
    return null;
  }
  const value =
    index === rest
      ? change.value
      : set(list.items[whole] ?? null, rest.slice(index.length + 1), [...done, index], change);
  if (value === null) return null;
  return { ...list, items: [...list.items.slice(0, whole), value, ...list.items.slice(whole + 1)] };
}

/** Creates the missing containers for a path: a list if the step is index 0, and otherwise a map. */
function made(rest: string, done: Keys, change: Change): Tree | null {
  const span = change.at;
  if (step(rest) === '0') return setInList({ kind: 'list', items: [], span, size: 1 }, rest, done, change);
  const map = setInMap({ kind: 'map', entries: [], span, size: 1 }, rest, done, change);
  // A change that only removes a field must not create its section, which may turn a feature on.
  return map?.entries.length === 0 ? null : map;
}
