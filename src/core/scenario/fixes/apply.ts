import { pathInFull } from '../text/normalise.ts';
import { Problems } from '../text/problem.ts';
import {
  entryOf,
  isNothing,
  type ListTree,
  type MapEntry,
  type MapTree,
  sourceOf,
  type Tree,
  valueAt,
} from '../text/tree.ts';
import { MERGE_KEY, parseYaml } from '../text/yaml.ts';
import { type Edit, textAt } from './fix.ts';

// Edits change only the characters that they must, so the comments and the layout of the file are kept.

/**
 * Applies edits to the text of one file. Edits that have an offset must be listed from the end of the file to its
 * start, and before the others. Returns null if an edit does not fit the text.
 */
export function edited(text: string, edits: readonly Edit[]): string | null {
  const isWindows = text.includes('\r\n');
  const result = edits.reduce<string | null>((before, edit) => (before === null ? null : applied(before, edit)), text);
  return isWindows ? (result?.replace(/\r?\n/g, '\r\n') ?? null) : result;
}

/** Formats a top-level field on one line, or returns null if the text has no such field. */
export function fieldOnOneLine(text: string, field: string): string | null {
  const root = rootOf(text);
  const entry = root && entryOf(root, field);
  return entry && `${field}: ${onOneLine(entry.value)}`;
}

/** Formats a value in flow style. */
export function onOneLine(tree: Tree): string {
  if (tree.kind === 'list') return `[${tree.items.map(onOneLine).join(', ')}]`;
  if (tree.kind === 'map') {
    const fields = tree.entries.map((entry) => `${keyOf(entry)}: ${onOneLine(entry.value)}`);
    return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
  }
  const written = textAt(tree.span);
  return /^[^"'].*[,[\]{}]|\n/.test(written) ? JSON.stringify(tree.text) : written;
}

/** The span of a key that a flag or a dotted path has added does not hold that key. */
function keyOf({ key, keySpan }: MapEntry): string {
  const written = textAt(keySpan);
  if (written.replace(/^["']|["']$/g, '') === key) return written;
  return /^[\w.-]+$/.test(key) ? key : JSON.stringify(key);
}

function applied(text: string, edit: Edit): string | null {
  if (edit.kind === 'replace') {
    return text.startsWith(edit.was, edit.start)
      ? spliced(text, edit.start, edit.start + edit.was.length, edit.text)
      : null;
  }
  const root = rootOf(text);
  if (root === null) return null;
  if (edit.kind === 'set') return set(text, root, edit.path, edit.text, true);
  // The fields of a variant apply only to that variant, so they never move to the top level.
  const common = { ...root, entries: root.entries.filter(({ key }) => key !== 'variants' && key !== 'matrix') };
  const place = placeAt(edit.kind === 'move' ? common : root, edit.at);
  if (place === null) return null;
  const { parent, value } = place;
  const rest = removed(text, parent === common ? root : parent, edit.at);
  if (edit.kind === 'remove') return rest;
  if (edit.isSpread && value.kind !== 'map') return null;
  const moves =
    edit.isSpread && value.kind === 'map'
      ? value.entries.map((entry) => ({ path: [...edit.path, entry.key], value: entry.value }))
      : [{ path: edit.path, value }];
  return moves.reduce<string | null>((before, move) => {
    const tree = before === null ? null : rootOf(before);
    return tree && set(before!, tree, move.path, onOneLine(move.value), false);
  }, rest);
}

function rootOf(text: string, isAsWritten = true): MapTree | null {
  const tree = parseYaml(sourceOf('', text, null), new Problems(), isAsWritten);
  return tree?.kind === 'map' ? tree : null;
}

type Collection = MapTree | ListTree;

function membersOf(tree: Collection): readonly { readonly start: number; readonly value: Tree }[] {
  return tree.kind === 'map'
    ? tree.entries.map(({ keySpan, value }) => ({ start: keySpan.start, value }))
    : tree.items.map((value) => ({ start: value.span.start, value }));
}

/** Finds the outermost entry or item that starts at an offset. The first key of an item takes precedence over the item. */
function placeAt(tree: Tree, at: number): { readonly parent: Collection; readonly value: Tree } | null {
  if (tree.kind === 'scalar') return null;
  for (const { start, value } of membersOf(tree)) {
    const inside = placeAt(value, at);
    if (inside !== null) return inside;
    if (start === at) return { parent: tree, value };
  }
  return null;
}

function isFlow({ span }: Tree): boolean {
  return '{['.includes(span.source.text[span.start]!);
}

/** The offset after the last character of a value. The span of a block also covers the comments that follow it. */
function endOf(tree: Tree): number {
  const last = tree.kind === 'scalar' || isFlow(tree) ? undefined : membersOf(tree).at(-1);
  return last === undefined ? tree.span.start + textAt(tree.span).length : endOf(last.value);
}

function lineStart(text: string, offset: number): number {
  return offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
}

function lineEnd(text: string, offset: number): number {
  return offset + text.slice(offset).search(/\r?\n|$/);
}

function spliced(text: string, start: number, end: number, inserted: string): string {
  return text.slice(0, start) + inserted + text.slice(end);
}

/** Removes an entry or an item. Its comments stay, and a collection that becomes empty is removed with it. */
function removed(text: string, parent: Collection, at: number): string {
  const members = membersOf(parent);
  const index = members.findIndex(({ start }) => start === at);
  const [previous, { value }, next] = [members[index - 1], members[index]!, members[index + 1]];
  const owner = members.length === 1 ? ownerOf(rootOf(text)!, parent) : null;
  if (owner !== null) return removed(text, owner.parent, owner.at);
  const end = endOf(value);
  const prefix = text.slice(lineStart(text, at), at);
  const hasOwnLines = isFlow(parent) ? false : parent.kind === 'list' || prefix.trim() === '';
  if (!hasOwnLines) {
    const [from, to] = next ? [at, next.start] : [previous ? endOf(previous.value) : at, end];
    const indent = ' '.repeat(prefix.length);
    return spliced(
      text,
      from,
      to,
      commentsIn(text.slice(from, to))
        .map((each) => ` ${each}\n${indent}`)
        .join(''),
    );
  }
  const [from, to] = [lineStart(text, at), text.indexOf('\n', end) + 1 || text.length];
  const indent = /^ */.exec(prefix)![0];
  return spliced(
    text,
    from,
    to,
    commentsIn(text.slice(from, to))
      .map((each) => `${indent}${each}\n`)
      .join(''),
  );
}

/** Finds the map entry whose value is the given collection. */
function ownerOf(tree: Tree, owned: Collection): { readonly parent: MapTree; readonly at: number } | null {
  if (tree.kind === 'scalar') return null;
  for (const { start, value } of membersOf(tree)) {
    const isIt = value.kind === owned.kind && value.span.start === owned.span.start;
    const found = isIt ? (tree.kind === 'map' ? { parent: tree, at: start } : null) : ownerOf(value, owned);
    if (found !== null) return found;
  }
  return null;
}

function commentsIn(text: string): readonly string[] {
  return text.replace(/"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|(#.*)/g, '$1').match(/(?<=^|\s)#.*/gm) ?? [];
}

/** Writes `value` inside the maps and the list that a path needs. */
function nested(path: readonly string[], value: string): string {
  return path.reduceRight((inner, step) => (step === '-' ? `[${inner}]` : `{ ${step}: ${inner} }`), value);
}

/** Whether a path has a value once the merge keys are resolved. */
function isSet(text: string, path: readonly string[]): boolean {
  const inside = (tree: Tree | null, key: string) => (tree?.kind === 'map' ? valueAt(tree, key) : null);
  return path.reduce(inside, rootOf(text, false)) !== null;
}

/** @param above the path of `tree` */
function set(
  text: string,
  tree: Tree,
  path: readonly string[],
  value: string,
  mayReplace: boolean,
  above: readonly string[] = [],
): string | null {
  const [step, ...rest] = path;
  if (step === undefined) return mayReplace ? spliced(text, tree.span.start, endOf(tree), value) : null;
  if (step === '-') return tree.kind === 'list' ? appended(text, tree, value) : null;
  if (tree.kind !== 'map') return null;
  const entry = entryOf(tree, step);
  const reached = [...above, step];
  const isMerged = entry === null && entryOf(tree, MERGE_KEY) !== null && isSet(text, reached);
  // A new entry would replace a merged one as a whole.
  if (isMerged && (rest.length > 0 || !mayReplace)) return null;
  if (entry === null) return appended(text, tree, `${step}: ${nested(rest, value)}`);
  if (rest.length > 0 && textAt(entry.value.span) === '' && !isFlow(tree)) return filled(text, entry, rest, value);
  const shorthand = pathInFull(step).split('.')[1];
  if (entry.value.kind !== 'scalar' || isNothing(entry.value) || rest.length === 0 || shorthand === undefined)
    return set(text, entry.value, rest, value, mayReplace, reached);
  const inFull = spliced(text, entry.value.span.start, endOf(entry.value), nested([shorthand], onOneLine(entry.value)));
  const root = rootOf(inFull);
  return root && set(inFull, root, path, value, mayReplace);
}

/** Adds the first member to a section that has only its key. */
function filled(text: string, { keySpan }: MapEntry, [step, ...rest]: readonly string[], value: string): string {
  const indent = ' '.repeat(keySpan.start - lineStart(text, keySpan.start));
  const end = lineEnd(text, keySpan.end);
  return spliced(text, end, end, `\n${indent}  ${step === '-' ? step : `${step}:`} ${nested(rest, value)}`);
}

function appended(text: string, tree: Collection, member: string): string {
  const last = membersOf(tree).at(-1);
  if (last === undefined)
    return spliced(text, tree.span.start, endOf(tree), tree.kind === 'map' ? `{ ${member} }` : `[${member}]`);
  const end = endOf(last.value);
  if (isFlow(tree)) return spliced(text, end, end, `, ${member}`);
  const indent = ' '.repeat(tree.span.start - lineStart(text, tree.span.start));
  return spliced(
    text,
    lineEnd(text, end),
    lineEnd(text, end),
    `\n${indent}${tree.kind === 'list' ? '- ' : ''}${member}`,
  );
}
