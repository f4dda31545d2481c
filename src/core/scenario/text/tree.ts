/** A source of YAML text: a scenario file, or the value of a flag such as `--set network.loss=5%`. */
export interface Source {
  /** The path as given on the command line. */
  readonly file: string;
  readonly text: string;
  /** The flag as it would be typed; null for a file. */
  readonly flag: string | null;
  /** The offset of each line, for fast position lookups. */
  readonly lineStarts: readonly number[];
  /** Set for a file that the scenario extends. */
  readonly base?: BasePosition;
}

/** The position of a base file relative to the scenario file that extends it. */
export interface BasePosition {
  /** The line of `extends` in the scenario file. Reports use this line as the position of any inherited value. */
  readonly extendsLine: number;
  /** The number of `extends` that lead from the scenario file to this file. */
  readonly depth: number;
}

/** Returns the number of `extends` that lead to a place, which is 0 in the scenario file and in a flag. */
export function depthOf({ base }: { readonly base?: BasePosition }): number {
  return base?.depth ?? 0;
}

export function sourceOf(file: string, text: string, flag: string | null): Source {
  const lineStarts = [0];
  for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', end + 1)) lineStarts.push(end + 1);
  return { file: file.replaceAll('\\', '/'), text, flag, lineStarts };
}

/** A range of offsets in a source. `end` is exclusive. */
export interface Span {
  readonly source: Source;
  readonly start: number;
  readonly end: number;
}

/** A single value. `text` is what the user wrote (without quotes), so that no digit of a number is lost. */
export interface ScalarTree {
  readonly kind: 'scalar';
  readonly value: string | number | boolean | null;
  readonly text: string;
  readonly span: Span;
  readonly size: 1;
}

export interface ListTree {
  readonly kind: 'list';
  readonly items: readonly Tree[];
  readonly span: Span;
  readonly size: number;
}

export interface MapEntry {
  readonly key: string;
  readonly keySpan: Span;
  readonly value: Tree;
}

export interface MapTree {
  readonly kind: 'map';
  readonly entries: readonly MapEntry[];
  readonly span: Span;
  readonly size: number;
}

/**
 * A YAML value with source positions. The validator reads files only through these trees. `size` is the number of
 * scalars, lists and maps after alias expansion.
 */
export type Tree = ScalarTree | ListTree | MapTree;

export function entryOf(map: MapTree, key: string): MapEntry | null {
  return map.entries.find((entry) => entry.key === key) ?? null;
}

export function valueAt(map: MapTree, key: string): Tree | null {
  return entryOf(map, key)?.value ?? null;
}

/** Returns the value at a dotted path through maps. */
export function treeAt(root: MapTree, path: string): Tree | null {
  return path.split('.').reduce<Tree | null>((tree, key) => (tree?.kind === 'map' ? valueAt(tree, key) : null), root);
}

/** Returns a copy of the map with one entry replaced in place or appended. */
export function withEntry(map: MapTree, entry: MapEntry): MapTree {
  const known = map.entries.some(({ key }) => key === entry.key);
  const entries = known
    ? map.entries.map((existing) => (existing.key === entry.key ? entry : existing))
    : [...map.entries, entry];
  return { ...map, entries };
}

export function without(map: MapTree, keys: readonly string[]): MapTree {
  return { ...map, entries: map.entries.filter(({ key }) => !keys.includes(key)) };
}

/** Returns the value of a string scalar, or null for any other value. */
export function textOf(tree: Tree | null): string | null {
  return tree?.kind === 'scalar' && typeof tree.value === 'string' ? tree.value : null;
}

export function isNothing(tree: Tree): boolean {
  return tree.kind === 'scalar' && tree.value === null;
}

/** Returns true for a written `null` or `~`, but not for a value that is left blank. */
export function isNull(tree: Tree): boolean {
  return tree.kind === 'scalar' && tree.value === null && tree.text !== '';
}

export function isEmptyMap(tree: Tree): boolean {
  return tree.kind === 'map' && tree.entries.length === 0;
}

/** Returns true for the keyword `none`, which removes a fault or a list of faults. */
export function isNone(tree: Tree): boolean {
  return tree.kind === 'scalar' && tree.text === 'none';
}

/** Describes a value in an error message: `a map`, `a list`, `nothing`, `'text'` or `5`. */
export function described(tree: Tree): string {
  if (tree.kind === 'map') return 'a map';
  if (tree.kind === 'list') return 'a list';
  if (tree.value === null) return 'nothing';
  return typeof tree.value === 'string' ? `'${shortened(tree.text)}'` : shortened(tree.text);
}

/** Truncates long values to keep error messages readable. */
export function shortened(text: string): string {
  return text.length <= 60 ? text : `${text.slice(0, 57)}...`;
}

/** Returns a value as it was written. */
export function sourceText({ span }: Tree): string {
  return span.source.text.slice(span.start, span.end).trim();
}

/** Converts a syntax tree to plain data. */
export function dataOf(tree: Tree): unknown {
  if (tree.kind === 'scalar') return tree.value;
  if (tree.kind === 'list') return tree.items.map(dataOf);
  return Object.fromEntries(tree.entries.map(({ key, value }) => [key, dataOf(value)]));
}
