// Checks the settings of variants and of the matrix.

import { isProtocolFile } from '../registry.ts';
import { pathInFull } from '../text/normalise.ts';
import { type Problems, positionOf } from '../text/problem.ts';
import { type MapTree, type Tree, textOf, treeAt, without } from '../text/tree.ts';
import { definesVariants } from './layers.ts';
import { fieldsSetBy, type Setting, withSettings } from './merge.ts';
import { isWithin } from './paths.ts';

export function refuseTopLevelFields(settings: readonly Setting[], problems: Problems): void {
  for (const { path, at } of settings.filter((each) => definesVariants(each) || each.path === 'directory'))
    problems.error(at, `a variant or a matrix cannot set '${path}'`, { suggestion: 'Move it to the top level.' });
}

/** The caller loads one protocol file for all variants. Returns false if a problem was reported. */
export function checkProtocolFile(ofVariant: MapTree, unvaried: MapTree, problems: Problems): boolean {
  const use = treeAt(ofVariant, 'protocol.use');
  if (use?.kind !== 'scalar' || !isProtocolFile(use.text)) return true;
  if (use.text === textOf(treeAt(unvaried, 'protocol.use'))) return true;
  problems.error(use.span, 'a variant cannot change the protocol file', {
    suggestion: "Write one scenario for each file, with 'extends', or pass --set protocol.use=FILE.",
  });
  return false;
}

/** Reports an error for a variant or matrix setting that has no effect because a later setting replaces its value. */
export function refuseOverwritten(root: MapTree, settings: readonly Setting[], problems: Problems): void {
  let tree = without(root, ['variants', 'matrix']);
  for (const [index, later] of settings.entries()) {
    const before = tree;
    tree = withSettings(before, [later], problems);
    for (const earlier of settings.slice(0, index)) {
      const { path, at } = earlier;
      // A later setting can replace this value only if it sets the same field or an enclosing one. Shorthands are
      // expanded first, so a setting of `protocol.use` can replace `protocol: raft`.
      if (!isWithin(pathInFull(path), later.path) || !showsIn(before, earlier) || showsIn(tree, earlier)) continue;
      const suggestion =
        path === later.path || pathInFull(path) === later.path
          ? 'Set this field in only one place.'
          : `Set '${later.path}' first, or set its fields one by one.`;
      problems.error(at, `'${path}' has no effect, because a later setting of '${later.path}' replaces it`, {
        suggestion,
      });
    }
  }
}

/** Whether any value in a tree has come from a setting. */
function showsIn(tree: Tree, setting: Setting): boolean {
  return fieldsSetBy(setting).some(({ value }) => contains(tree, value));
}

/** A map or list keeps its span when one of its parts is changed. */
function contains(tree: Tree, value: Tree): boolean {
  if (tree.kind === value.kind && tree.span === value.span) return true;
  if (tree.kind === 'list') return tree.items.some((item) => contains(item, value));
  return tree.kind === 'map' && tree.entries.some((entry) => contains(entry.value, value));
}

/**
 * An invalid value does no harm while the matrix replaces it, so it gets only a note.
 *
 * @param problemsWith validates the scenario with one more setting
 */
export function noteReplacedValues(
  root: MapTree,
  paths: readonly string[],
  problemsWith: (setting: Setting) => Problems,
  problems: Problems,
): void {
  for (const path of paths) {
    const value = treeAt(root, path);
    if (value?.kind !== 'scalar') continue;
    const { line, column } = positionOf(value.span);
    const { errors } = problemsWith({ path, value, at: value.span });
    const error = errors.find((each) => each.line === line && each.column === column);
    if (error === undefined) continue;
    const suggestion = `The matrix replaces '${path}', so remove it here.`;
    problems.warning(value.span, error.message, { isNote: true, suggestion });
  }
}
