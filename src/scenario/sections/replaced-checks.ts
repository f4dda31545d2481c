// A file that extends another, a variant and `--set` each replace a list in `expect`, although they seem to add to it.
import { groupBy } from '../../collections/maps.js';
import { displayName } from '../../text/names.js';
import { type MapTree, type Tree, textOf, valueAt } from '../text/tree.js';
import type { Omission, UsualCheck } from '../usual-checks.js';

/** A scenario as it was before an override. */
export interface Layer {
  readonly tree: MapTree;
  readonly by: Extract<Omission, { cause: 'replaced' }>['by'];
}

/** Two entries with the same key are the same check, although their limits may differ. */
interface Written extends UsualCheck {
  readonly key: string;
  /** An entry also checks whatever one with the same key and a lower strictness does. */
  readonly strictness: number;
}

const STRICTNESS = { noLimit: 0, defaultLimit: 1, writtenLimit: 2 } as const;
const LISTS = { always: 'safety', eventually: 'liveness', sometimes: 'mark', never: 'mark' } as const;
const QUALIFIERS = ['within', 'after', 'in'];
/** A bound that names no statistic applies to the worst sample. */
const SIDES = { atMost: { words: 'at most', worst: '.max' }, atLeast: { words: 'at least', worst: '.min' } } as const;

/**
 * Returns the checks that a layer writes and the final scenario lacks.
 *
 * @param layers in the order in which they are overridden
 */
export function replacedChecks(layers: readonly Layer[], final: MapTree): readonly UsualCheck[] {
  const kept = writtenIn(final);
  const isKept = ({ key, strictness }: Written) =>
    kept.some((each) => each.key === key && each.strictness >= strictness);
  const written = layers.flatMap(({ tree, by }) => writtenIn(tree).map((check) => ({ check, by })));
  const lost = written.filter(({ check }) => !isKept(check));
  return [...groupBy(lost, ({ check }) => check.key).values()].map((alike) => {
    const { check, by } = alike.at(-1)!;
    const { name, kind, part } = check;
    return { name, kind, ...(part && { part }), omittedBy: { cause: 'replaced', by } };
  });
}

function writtenIn(root: MapTree): readonly Written[] {
  const expect = fieldOf(root, 'expect');
  const fields = Object.keys(LISTS) as readonly (keyof typeof LISTS)[];
  const listed = fields.flatMap((field) =>
    itemsOf(fieldOf(expect, field)).flatMap((item) => listedAs(item, field) ?? []),
  );
  return [...listed, ...boundsIn(fieldOf(expect, 'metrics'))];
}

function listedAs(item: Tree, field: keyof typeof LISTS): Written | null {
  const name = nameOf(item);
  if (name === null || name === 'all') return null;
  const after = textOf(fieldOf(item, 'after'))?.replace(/\.start$/, '') ?? 'settle';
  const within = textOf(fieldOf(item, 'within'));
  const check = { name, kind: LISTS[field], key: `${field} ${displayName(name)} ${after}` };
  if (check.kind === 'mark') return { ...check, part: `under '${field}'`, strictness: STRICTNESS.noLimit };
  if (within === 'forever') return { ...check, strictness: STRICTNESS.noLimit };
  const start = after === 'settle' ? '' : `after ${after}`;
  if (within === null) return { ...check, part: start, strictness: STRICTNESS.defaultLimit };
  return { ...check, part: `within ${within} ${start}`.trimEnd(), strictness: STRICTNESS.writtenLimit };
}

function boundsIn(metrics: Tree | null): readonly Written[] {
  if (metrics?.kind !== 'map') return [];
  return metrics.entries.flatMap(({ key: name, value }) =>
    Object.entries(SIDES).flatMap(([side, { words, worst }]): Written[] => {
      const limit = textOf(fieldOf(value, side));
      if (limit === null) return [];
      const key = `${side} ${displayName(name.endsWith(worst) ? name.slice(0, -worst.length) : name)}`;
      return [{ name, kind: 'bound', part: `${words} ${limit}`, key, strictness: STRICTNESS.writtenLimit }];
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
