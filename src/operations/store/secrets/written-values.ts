import type { Override } from '../../../core/scenario/load.ts';
import { Problems } from '../../../core/scenario/text/problem.ts';
import { sourceOf, type Tree, textOf } from '../../../core/scenario/text/tree.ts';
import { parseYaml } from '../../../core/scenario/text/yaml.ts';

/** A YAML text and the dotted path at which it applies, which is empty for a whole file. */
export type Layer = Override;

/** A scalar or a list in a scenario. An item of a list has its index as the last part of its path. */
export interface WrittenValue {
  readonly path: string;
  readonly tree: Tree;
}

/** The search for secrets reads each layer of a scenario several times. The limit is for hunts, which load thousands. */
const MOST_REMEMBERED_TREES = 32;
const trees = new Map<string, Tree | null>();

/** Returns the name of the environment variable that a path sets, if it sets one. */
export function variableAt(path: string): string | undefined {
  return /(?:^|\.)env\.(\w+)$/.exec(path)?.[1];
}

/** Returns nothing for invalid YAML. See `parseYaml` for `isAsWritten`. */
export function valuesIn({ path, value }: Layer, isAsWritten = false): readonly WrittenValue[] {
  if (trees.size > MOST_REMEMBERED_TREES) trees.clear();
  const parse = () => parseYaml(sourceOf('', value, null), new Problems(), isAsWritten);
  const tree = trees.getOrInsertComputed(`${isAsWritten} ${value}`, parse);
  return tree === null ? [] : valuesAt(path, tree);
}

export function stringsIn(layers: readonly Layer[]): readonly Layer[] {
  return layers
    .flatMap((layer) => valuesIn(layer))
    .flatMap((written) => {
      const value = stringOf(written);
      return value === null ? [] : [{ path: written.path, value }];
    });
}

/** A variable is a string even if it is written as a number. */
export function stringOf({ path, tree }: WrittenValue): string | null {
  const isNumber = tree.kind === 'scalar' && typeof tree.value === 'number';
  return isNumber && variableAt(path) !== undefined ? tree.text : textOf(tree);
}

function valuesAt(path: string, tree: Tree): readonly WrittenValue[] {
  const below = (key: string | number, value: Tree) => valuesAt(path === '' ? `${key}` : `${path}.${key}`, value);
  if (tree.kind === 'map') return tree.entries.flatMap(({ key, value }) => below(key, value));
  return [{ path, tree }, ...(tree.kind === 'list' ? tree.items.flatMap((item, index) => below(index, item)) : [])];
}

/**
 * Rewrites some values of a layer. Every line keeps its number, because reports refer to lines.
 *
 * @param replace returns the new value, or undefined to keep the old one
 */
export function withValues(layer: Layer, replace: (value: WrittenValue) => string | null | undefined): string {
  const parts: string[] = [];
  let done = 0;
  for (const written of valuesIn(layer, true)) {
    const { start, end } = written.tree.span;
    const value = start < done ? undefined : replace(written);
    if (value === undefined) continue;
    const old = layer.value.slice(start, end);
    // A list in block style may start in the column of its key, where a scalar may not.
    const indent = written.tree.kind === 'list' && old.startsWith('-') ? ' ' : '';
    const isPlain = value !== null && /^[A-Za-z][\w./-]{5,}$/.test(value);
    parts.push(layer.value.slice(done, start), indent, isPlain ? value : JSON.stringify(value));
    if (old.endsWith('\n') || /^[ \r]*(\n|$)/.test(layer.value.slice(end))) parts.push(old.replace(/[^\n]/g, ''));
    done = end;
  }
  return parts.join('') + layer.value.slice(done);
}
