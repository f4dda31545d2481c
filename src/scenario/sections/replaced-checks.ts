// A file that extends another, a variant and `--set` each replace a list in `expect`, although they seem to add to it.
import { groupBy } from '../../collections/maps.js';
import { type MapTree, type Tree, textOf, valueAt } from '../text/tree.js';
import type { Omission, UsualCheck } from '../usual-checks.js';

/** A scenario as it was before an override. */
export interface Layer {
  readonly tree: MapTree;
  readonly by: Extract<Omission, { cause: 'replaced' }>['by'];
}

/** Two entries with the same key are the same check, although their limits may differ. */
type Written = UsualCheck & { readonly key: string };

const LISTS = { always: 'safety', eventually: 'liveness', sometimes: 'mark', never: 'mark' } as const;
const QUALIFIERS = ['within', 'after', 'in'];
const WITHOUT_DEADLINE = ' forever';
const SIDES = { atMost: 'at most', atLeast: 'at least' } as const;

/**
 * Returns the checks that a layer writes and the final scenario lacks.
 *
 * @param layers in the order in which they are overridden
 */
export function replacedChecks(layers: readonly Layer[], final: MapTree): readonly UsualCheck[] {
  // An entry with a deadline also checks what one without a deadline does.
  const kept = writtenIn(final).flatMap(({ key }) => [key, key + WITHOUT_DEADLINE]);
  const written = layers.flatMap(({ tree, by }) => writtenIn(tree).map((check) => ({ check, by })));
  const lost = written.filter(({ check }) => !kept.includes(check.key));
  return [...groupBy(lost, ({ check }) => check.key).values()].map((alike) => {
    const { check, by } = alike.at(-1)!;
    const { name, kind, part } = check;
    return { name, kind, ...(part && { part }), omittedBy: { cause: 'replaced', by } };
  });
}

function writtenIn(root: MapTree): readonly Written[] {
  const expect = fieldOf(root, 'expect');
  const listed = Object.entries(LISTS).flatMap(([field, kind]) =>
    itemsOf(fieldOf(expect, field)).flatMap((item): Written[] => {
      const name = nameOf(item);
      if (name === null || name === 'all') return [];
      const after = textOf(fieldOf(item, 'after')) ?? 'settle';
      const within = textOf(fieldOf(item, 'within'));
      const key = `${field} ${name} ${after}`;
      if (within === 'forever') return [{ name, kind, key: key + WITHOUT_DEADLINE }];
      const window = [
        ...(within === null ? [] : [`within ${within}`]),
        ...(after === 'settle' ? [] : [`after ${after}`]),
      ];
      return [{ name, kind, key, part: kind === 'mark' ? `under '${field}'` : window.join(' ') }];
    }),
  );
  return [...listed, ...boundsIn(fieldOf(expect, 'metrics'))];
}

function boundsIn(metrics: Tree | null): readonly Written[] {
  if (metrics?.kind !== 'map') return [];
  return metrics.entries.flatMap(({ key: name, value }) =>
    Object.entries(SIDES).flatMap(([side, words]): Written[] => {
      const limit = textOf(fieldOf(value, side));
      return limit === null ? [] : [{ name, kind: 'bound', part: `${words} ${limit}`, key: `${side} ${name}` }];
    }),
  );
}

function nameOf(item: Tree): string | null {
  if (item.kind !== 'map') return textOf(item);
  return textOf(valueAt(item, 'mark')) ?? item.entries.find(({ key }) => !QUALIFIERS.includes(key))?.key ?? null;
}

function itemsOf(tree: Tree | null): readonly Tree[] {
  if (tree === null) return [];
  return tree.kind === 'list' ? tree.items : [tree];
}

function fieldOf(tree: Tree | null, key: string): Tree | null {
  return tree?.kind === 'map' ? valueAt(tree, key) : null;
}
