// A file that extends another, a variant and `--set` each replace a list in `expect`, although they seem to add to it.

import type { EXPECT_FIELDS } from '../fields/table.ts';
import type { Omission, UsualCheck } from '../scenario.ts';
import { type MapTree, type Tree, textOf, valueAt } from '../text/tree.ts';

/** A scenario as it was before an override. */
export interface Overridden {
  readonly tree: MapTree;
  readonly by: Extract<Omission, { cause: 'replaced' }>['by'];
}

/** Two entries with the same key are the same check, although their limits may differ. */
interface Written extends UsualCheck {
  readonly key: string;
  /** An entry also checks whatever one with the same key and a lower strictness does. */
  readonly strictness: number;
}

const STRICTNESS = { warning: 0, noLimit: 1, defaultLimit: 2, writtenLimit: 3, confidence: 4 } as const;
const QUALIFIERS = ['within', 'after', 'in'];
/** A bound that names no statistic applies to the worst sample. */
const SIDES = { atMost: { words: 'at most', worst: '.max' }, atLeast: { words: 'at least', worst: '.min' } } as const;

type Reader = (tree: Tree | null) => readonly Written[];

/** The checks that each field of `expect` writes. A new field does not compile until it is listed here. */
const READERS: Readonly<Record<keyof typeof EXPECT_FIELDS, Reader | 'no check'>> = {
  always: eachItem((name) => ({ name, kind: 'safety', key: keyOf('always', name), strictness: STRICTNESS.noLimit })),
  eventually: eachItem(deadlineOf),
  implied: eachItem((name, item) => ({ ...deadlineOf(name, item), isImplied: true, strictness: STRICTNESS.warning })),
  sometimes: eachItem((name) => listedUnder('sometimes', name, 'mark')),
  never: eachItem((name) => listedUnder('never', name, 'mark')),
  violated: eachItem((name) => listedUnder('violated', name, 'violation')),
  metrics: boundsIn,
  calmLatency: 'no check',
  calmSync: 'no check',
  leastWait: 'no check',
  mayStop: 'no check',
  known: 'no check',
  outageThreshold: 'no check',
};

/**
 * Returns the checks that a layer writes and the final scenario lacks.
 *
 * @param layers in the order in which they are overridden
 */
export function replacedChecks(layers: readonly Overridden[], final: MapTree): readonly UsualCheck[] {
  const kept = writtenIn(final);
  const isKept = ({ key, strictness }: Written) =>
    kept.some((each) => each.key === key && each.strictness >= strictness);
  const written = layers.flatMap(({ tree, by }) => writtenIn(tree).map((check) => ({ check, by })));
  const lost = written.filter(({ check }) => !isKept(check));
  return [...Map.groupBy(lost, ({ check }) => check.key).values()].map((alike) => {
    const { check, by } = alike.at(-1)!;
    const { name, kind, part, isImplied } = check;
    return { name, kind, ...(part && { part }), ...(isImplied && { isImplied }), omittedBy: { cause: 'replaced', by } };
  });
}

function writtenIn(root: MapTree): readonly Written[] {
  const expect = fieldOf(root, 'expect');
  return Object.entries(READERS).flatMap(([field, read]) => (read === 'no check' ? [] : read(fieldOf(expect, field))));
}

/** The word `all` is left out, because it stands for the usual checks, which a report expects anyway. */
function eachItem(read: (name: string, item: Tree) => Written): Reader {
  return (tree) =>
    itemsOf(tree).flatMap((item) => {
      const name = nameOf(item);
      return name === null || name === 'all' ? [] : read(name, item);
    });
}

function keyOf(context: string, name: string): string {
  return `${context} ${name}`;
}

function listedUnder(field: string, name: string, kind: Written['kind']): Written {
  return { name, kind, part: `under '${field}'`, key: keyOf(field, name), strictness: STRICTNESS.noLimit };
}

function deadlineOf(name: string, item: Tree): Written {
  const after = writtenAt(item, 'after')?.replace(/\.start$/, '') ?? 'settle';
  const within = writtenAt(item, 'within');
  const check = { name, kind: 'liveness', key: keyOf(`after ${after}`, name) } as const;
  if (within === 'forever') return { ...check, strictness: STRICTNESS.noLimit };
  const start = after === 'settle' ? '' : `after ${after}`;
  if (within === null) return { ...check, part: start, strictness: STRICTNESS.defaultLimit };
  return { ...check, part: `within ${within} ${start}`.trimEnd(), strictness: STRICTNESS.writtenLimit };
}

function boundsIn(metrics: Tree | null): readonly Written[] {
  if (metrics?.kind !== 'map') return [];
  return metrics.entries.flatMap(({ key: name, value }) =>
    Object.entries(SIDES).flatMap(([side, { words, worst }]): Written[] => {
      const limit = writtenAt(value, side);
      if (limit === null) return [];
      const key = keyOf(side, name.endsWith(worst) ? name.slice(0, -worst.length) : name);
      const check = { name, kind: 'bound', key } as const;
      const confidence = writtenAt(value, 'confidence');
      if (confidence === null) return [{ ...check, part: `${words} ${limit}`, strictness: STRICTNESS.writtenLimit }];
      return [{ ...check, part: `${words} ${limit} with ${confidence} confidence`, strictness: STRICTNESS.confidence }];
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

/** Returns a field as the user wrote it, whether YAML reads it as a string or as a number. */
function writtenAt(tree: Tree, key: string): string | null {
  const field = fieldOf(tree, key);
  return field?.kind === 'scalar' && field.value !== null ? field.text : null;
}
