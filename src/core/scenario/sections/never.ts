import type { Problems } from '../text/problem.ts';
import { asList, checkKeys } from '../text/section.ts';
import { type Tree, textOf, valueAt } from '../text/tree.ts';

/** The values of `in`, which says whether a mark is also forbidden under the faults of a hunt. */
export const MARK_SCOPES = ['every-scenario', 'this-scenario'] as const;

export type MarkScope = (typeof MARK_SCOPES)[number];

/** Splits the entries of `expect.never` into a plain list of marks, and the scopes that some of them declare. */
export function splitNever(tree: Tree | null, problems: Problems) {
  const scopes = new Map<string | null, MarkScope>();
  if (tree?.kind !== 'list') return { marks: tree, scopes };
  const items = asList(tree, 'never', problems).flatMap((item) => {
    if (item.kind !== 'map') return item;
    checkKeys(item, ['mark', 'in'], 'never', problems);
    const mark = valueAt(item, 'mark');
    const scope = MARK_SCOPES.find((each) => each === textOf(valueAt(item, 'in')));
    if (mark === null || scope === undefined) {
      const expected = MARK_SCOPES.map((each) => `{ mark: NAME, in: ${each} }`).join(' or ');
      problems.error(item.span, "this entry of 'never' needs a mark and a scope", { expected });
      return [];
    }
    scopes.set(textOf(mark), scope);
    return mark;
  });
  return { marks: { ...tree, items }, scopes };
}
