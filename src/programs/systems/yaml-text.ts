/**
 * Edits a YAML file without interpreting its scalars. Parsers disagree about values such as `0755`, `1e3` and `on`, so
 * each scalar is written back as the user wrote it.
 */
import { type Document, isAlias, isMap, isScalar, isSeq, parse, parseDocument, type Scalar, stringify } from 'yaml';
import type { Data } from './definition.ts';
import { matchesKey } from './key-patterns.ts';

/** Python's and Go's parsers follow YAML 1.1, in which `on` and `off` are flags. */
const OPTIONS = { version: '1.1', uniqueKeys: false, logLevel: 'error' } as const;

/** A scalar is its source on one line, with its tag and its quotes. */
type Item = string | readonly Item[] | Branch;
/** The entries of a map by name. `key` is the source of the name. */
type Branch = Map<string, { readonly key: string; readonly value: Item }>;

/** Keys are dotted paths. Aliases and merges are expanded, so that a change affects only one path. */
export class YamlText {
  private readonly root: Branch;

  constructor(text: string) {
    const data = parse(text, OPTIONS);
    // This throws if an alias refers to a map that contains it.
    JSON.stringify(data);
    const root = data === null ? new Map() : read(text);
    if (!(root instanceof Map)) throw new Error('it has no keys');
    this.root = root;
  }

  /** Returns the innermost existing map on a path, and the rest of the path. A key may itself contain dots. */
  private locate(path: string, branch = this.root): readonly [Branch, string] {
    for (const [name, { value }] of branch)
      if (path.startsWith(`${name}.`) && value instanceof Map) return this.locate(path.slice(name.length + 1), value);
    return [branch, path];
  }

  get(path: string): Data | undefined {
    const [branch, name] = this.locate(path);
    const entry = branch.get(name);
    return entry && JSON.parse(JSON.stringify(parse(`value:${written(entry.value, '  ')}`, OPTIONS).value));
  }

  set(path: string, value: Data): void {
    const [branch, rest] = this.locate(path);
    const names = branch.has(rest) ? [rest] : rest.split('.');
    const nested = names.reduceRight((each, name): Data => ({ [name]: each }), value);
    for (const [name, entry] of read(stringify(nested, { ...OPTIONS, lineWidth: 0 })) as Branch)
      branch.set(name, entry);
  }

  remove(pattern: string): readonly string[] {
    const removeIn = (branch: Branch, prefix: string): readonly string[] =>
      [...branch].flatMap(([name, { value }]) => {
        if (!matchesKey(pattern, prefix + name))
          return value instanceof Map ? removeIn(value, `${prefix}${name}.`) : [];
        branch.delete(name);
        return prefix + name;
      });
    return removeIn(this.root, '');
  }

  toString(): string {
    return written(this.root, '').trimStart();
  }
}

function read(text: string): Item {
  const document: Document = parseDocument(text, { schema: 'failsafe', uniqueKeys: false });
  const resolved = (node: unknown): unknown => (isAlias(node) ? node.resolve(document) : node);
  const itemOf = (given: unknown): Item => {
    const node = resolved(given);
    if (isSeq(node)) return node.items.map(itemOf);
    if (!isMap(node)) return isScalar(node) ? sourceOf(node, text) : '';
    const branch: Branch = new Map();
    for (const pair of node.items) {
      const [key, value] = [itemOf(pair.key), itemOf(pair.value)];
      if (typeof key !== 'string') throw new Error('a key is a list or a map');
      if (key !== '<<') branch.set(`${(resolved(pair.key) as Scalar | null)?.value}`, { key, value });
      // A merged key replaces neither the map's own keys nor those that were merged earlier.
      else
        for (const [name, entry] of ([value].flat() as Branch[]).flatMap((each) => [...each]))
          if (!branch.has(name)) branch.set(name, entry);
    }
    return branch;
  };
  return itemOf(document.contents);
}

/** The source of a scalar with several lines depends on its indentation, so the same text is written in quotes. */
function sourceOf({ range, tag, type, value }: Scalar, text: string): string {
  const source = text.slice(range![0], range![1]);
  const isOneLine = !source.includes('\n') && type !== 'BLOCK_LITERAL' && type !== 'BLOCK_FOLDED';
  const prefix = tag === undefined ? '' : tag === '!' ? '! ' : `!<${tag}> `;
  return prefix + (isOneLine ? source : JSON.stringify(value));
}

/** Returns the text that follows the colon of a key, or the dash of a list item. */
function written(item: Item, indent: string): string {
  if (typeof item === 'string') return item === '' ? '\n' : ` ${item}\n`;
  const lines =
    item instanceof Map
      ? [...item.values()].map(({ key, value }) => `${indent}${key}:${written(value, `${indent}  `)}`)
      : item.map((each) => `${indent}-${written(each, `${indent}  `)}`);
  if (lines.length > 0) return `\n${lines.join('')}`;
  return item instanceof Map ? ' {}\n' : ' []\n';
}
