// Lists and edits the fields of a stored scenario. An edit changes only its own characters, so comments stay, and so do
// most line numbers, which reports and error messages cite.
import {
  type Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  parseDocument,
  type YAMLMap,
} from 'yaml';
import { collectLayers, variantsOf } from '../../../../core/scenario/layers/layers.ts';
import { fieldsSetBy } from '../../../../core/scenario/layers/merge.ts';
import type { Override } from '../../../../core/scenario/load.ts';
import { Problems } from '../../../../core/scenario/text/problem.ts';
import { textsOf, withTexts } from '../../../../core/scenario/text/scenario-text.ts';
import { depthOf } from '../../../../core/scenario/text/tree.ts';
import type { StoredScenario } from './step.ts';

/** A value that a scenario writes: a whole file, a section, a field, or an item of a list. */
export interface Field {
  /** The dotted path that the value sets, such as `faults.0.at`, wherever it is written. A whole file has the path ''. */
  readonly path: string;
  /** As it is written, such as `at`, or `faults.0.at` in a variant. Null for a file or an item of a list. */
  readonly key: string | null;
  readonly data: unknown;
  /** `file` is the scenario's own file, and `base` one that it extends. A matrix counts as a `variant`. */
  readonly place: 'file' | 'base' | 'variant' | 'flag';
}

/** Values are YAML text in flow style. */
export interface FieldChange {
  readonly key?: string;
  /** Replaces the whole value, so its own fields are not visited. */
  readonly value?: string;
  /** Adds fields to a map. */
  readonly add?: Readonly<Record<string, string>>;
  readonly isRemoved?: true;
}

type Change = (field: Field) => FieldChange | undefined;

/** The field that a scalar sets in place of its section, as in `clients: 5`. */
const SHORTHANDS: Readonly<Record<string, string>> = { protocol: 'use', clients: 'count' };

export function fieldsOf(scenario: StoredScenario): readonly Field[] {
  const fields: Field[] = [];
  edited(scenario, (field) => void fields.push(field));
  return fields;
}

/** Offers each field to `change`, in the files and then in the overrides. Text that is not valid YAML stays as it is. */
export function edited(scenario: StoredScenario, change: Change): StoredScenario {
  const texts = textsOf(scenario).map((text, depth) => {
    const editor = new Editor(text, change);
    editor.visitDocument(parseDocument(text, { uniqueKeys: false }), [], depth === 0 ? 'file' : 'base', null);
    return editor.result();
  });
  return {
    ...withTexts(scenario, texts),
    overrides: scenario.overrides.flatMap((each) => editedOverride(each, change)),
  };
}

/**
 * Sets a field, such as `run.start`, unless the file or one that it extends does. A variant or an override that sets
 * the field still takes precedence.
 *
 * @param path a top-level field, or a field of a section
 */
export function withDefault(scenario: StoredScenario, path: string, value: string): StoredScenario {
  const inFiles = fieldsOf(scenario).filter(({ place }) => place === 'file' || place === 'base');
  if (inFiles.some((field) => field.path === path && field.data !== null)) return scenario;
  if (isInheritedAxis(scenario, path)) return scenario;
  const [section = '', name] = path.split('.');
  const isOwn = (wanted: string) => inFiles.some((field) => field.place === 'file' && field.path === wanted);
  return edited(scenario, (field) => {
    if (field.place !== 'file') return undefined;
    if (isOwn(path)) return field.path === path ? { value } : undefined;
    if (name !== undefined && isOwn(section))
      return field.path === section ? adding(field, { [name]: value }) : undefined;
    return field.path === '' ? { add: { [section]: name === undefined ? value : `{ ${name}: ${value} }` } } : undefined;
  });
}

/** Whether every inherited variant sets a field. A value in the scenario's own file would then win over them. */
function isInheritedAxis({ text, files }: StoredScenario, path: string): boolean {
  if (files === undefined) return false;
  const input = { file: '', text, files };
  const ignored = new Problems();
  const layers = collectLayers(input, ignored);
  if (layers === null) return false;
  return variantsOf(layers, input, ignored).all.every(({ settings }) =>
    settings.flatMap(fieldsSetBy).some((field) => field.path === path && depthOf(field.at.source) > 0),
  );
}

/** Adds fields to a section, even if it is empty or written as a shorthand. */
export function adding({ path, data }: Field, fields: Readonly<Record<string, string>>): FieldChange | undefined {
  if (typeof data === 'object' && data !== null) return { add: fields };
  if (data === null) return { value: `{ ${entriesOf(fields).join(', ')} }` };
  const shorthand = SHORTHANDS[path];
  if (shorthand === undefined) return undefined;
  return { value: `{ ${entriesOf({ [shorthand]: JSON.stringify(data), ...fields }).join(', ')} }` };
}

function entriesOf(fields: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(fields).map(([key, value]) => `${key}: ${value}`);
}

function editedOverride(override: Override, change: Change): readonly Override[] {
  const editor = new Editor(override.value, change);
  const document = parseDocument(override.value, { uniqueKeys: false });
  const { key: path = override.path, isRemoved } =
    editor.visitDocument(document, [override.path], 'flag', override.path) ?? {};
  return isRemoved ? [] : [{ path, value: editor.result() }];
}

/**
 * Returns the path that a value sets, or null for `variants`, `matrix` and their entries, which only hold such values.
 * @param keys the keys and list indexes that lead to the value
 */
function pathOf(keys: readonly (string | number)[]): string | null {
  const [first, ...rest] = keys.join('.').split('.');
  if (first === 'variants')
    return rest.length > 1 ? (keys[0] === first ? keys.slice(2) : rest.slice(1)).join('.') : null;
  if (first !== 'matrix') return keys.join('.');
  const index = keys.findIndex((key) => typeof key === 'number');
  const withoutIndex = keys.filter((_, position) => position !== index);
  return rest.length > 0 ? withoutIndex.join('.').slice('matrix.'.length) : null;
}

interface Position {
  readonly document: Document;
  readonly keys: readonly (string | number)[];
  readonly place: Field['place'];
}

/** Collects the edits of one text. */
class Editor {
  /** An anchored value is visited once for each alias, but edited only once. */
  private readonly edits = new Map<string, { readonly start: number; readonly end: number; readonly text: string }>();
  private readonly text: string;
  private readonly change: Change;

  constructor(text: string, change: Change) {
    this.text = text;
    this.change = change;
  }

  visitDocument(
    document: Document,
    keys: Position['keys'],
    place: Field['place'],
    key: string | null,
  ): FieldChange | undefined {
    if (document.errors.length > 0 || !canExpand(document)) return undefined;
    return this.visit(document.contents, key, { document, keys, place });
  }

  result(): string {
    const lastFirst = [...this.edits.values()].reverse().sort((a, b) => b.start - a.start || b.end - a.end);
    return lastFirst.reduce(
      (whole, { start, end, text }) => whole.slice(0, start) + text + whole.slice(end),
      this.text,
    );
  }

  private visit(written: unknown, key: string | null, position: Position): FieldChange | undefined {
    const { document, keys } = position;
    const node = isAlias(written) ? written.resolve(document) : written;
    if (!isNode(written) || !isNode(node)) return undefined;
    const path = pathOf(keys);
    const isVaried = position.place !== 'flag' && (keys[0] === 'variants' || keys[0] === 'matrix');
    const place = isVaried ? 'variant' : position.place;
    const change = path === null ? undefined : this.change({ path, key, data: node.toJS(document), place });
    if (change?.isRemoved) return change;
    if (change?.value !== undefined) {
      this.replace(written, change.value);
      return change;
    }
    if (isSeq(node))
      for (const [index, item] of node.items.entries()) this.visit(item, null, { ...position, keys: [...keys, index] });
    if (isMap(node)) this.visitMap(node, position);
    if (isMap(node) && change?.add !== undefined) this.add(node, entriesOf(change.add));
    return change;
  }

  private visitMap(map: YAMLMap, position: Position): void {
    let removed = 0;
    for (const pair of map.items) {
      if (!isScalar(pair.key)) continue;
      const key = String(pair.key.source);
      if (key === '<<') {
        const merged = isSeq(pair.value) ? pair.value.items : [pair.value];
        for (const each of merged.map((item) => (isAlias(item) ? item.resolve(position.document) : item)))
          if (isMap(each)) this.visitMap(each, position);
        continue;
      }
      const change = this.visit(pair.value, key, { ...position, keys: [...position.keys, key] });
      if (change?.isRemoved) {
        this.remove(pair as Pair<Node, Node>, map);
        removed += 1;
      } else if (change?.key !== undefined) this.replace(pair.key, change.key);
    }
    // A variant must have a value, even if it has lost all its fields.
    const isVariant = position.keys.length === 2 && position.keys[0] === 'variants';
    if (isVariant && !map.flow && removed === map.items.length) this.edit(map.range![0], map.range![0], '{}');
  }

  private replace(node: Node, text: string): void {
    const start = node.range![0];
    const end = this.endOf(node);
    // An empty value begins directly after its colon.
    this.edit(start, end, start === end ? ` ${text}` : text);
  }

  private add(map: YAMLMap, entries: readonly string[]): void {
    if (entries.length === 0) return;
    const start = map.range![0];
    if (map.flow) {
      const first = (map.items[0]?.key as Node | undefined)?.range?.[0];
      if (first === undefined) this.edit(start + 1, start + 1, ` ${entries.join(', ')} `);
      else this.edit(first, first, `${entries.join(', ')}, `);
      return;
    }
    const indentation = ' '.repeat(start - this.text.lastIndexOf('\n', start - 1) - 1);
    const lineEnd = this.text.slice(this.endOf(map)).search(/\r?\n|$/) + this.endOf(map);
    this.edit(lineEnd, lineEnd, entries.map((entry) => `\n${indentation}${entry}`).join(''));
  }

  private remove({ key, value }: Pair<Node, Node>, map: YAMLMap): void {
    const end = this.endOf(value ?? key);
    const comma = map.flow ? /^\s*,/.exec(this.text.slice(end)) : null;
    this.edit(key.range![0], end + (comma?.[0].length ?? 0), '');
  }

  /** The range of a block includes the line break after it. */
  private endOf({ range }: Node): number {
    const [start, end] = range!;
    return start + this.text.slice(start, end).trimEnd().length;
  }

  private edit(start: number, end: number, text: string): void {
    this.edits.set(`${start} ${end} ${start === end ? text : ''}`, { start, end, text });
  }
}

/** False if an alias is unknown, contains itself or expands too far. The loader reports that. */
function canExpand(document: Document): boolean {
  try {
    JSON.stringify(document.toJS());
    return true;
  } catch {
    return false;
  }
}
