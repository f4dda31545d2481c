import type { Distribution } from '../sim/random/distribution.ts';
import { parseSearchRange, type SearchRange, settingText } from './fields/search-range.ts';
import { FIND_FIELDS } from './fields/table.ts';
import { fieldsSetBy, type Setting } from './layers/merge.ts';
import { pathInFull } from './text/normalise.ts';
import type { Problems } from './text/problem.ts';
import { asMap, checkKeys } from './text/section.ts';
import { entryOf, isNone, type MapTree, textOf, valueAt } from './text/tree.ts';

/** A request for the smallest or largest value of a setting with which a scenario passes. */
export interface Find {
  readonly goal: 'smallest' | 'largest';
  readonly path: string;
  readonly range: SearchRange;
}

type Options = Readonly<Record<string, unknown>>;

const EXAMPLE = '{ smallest: protocol.timeout, in: 50ms..2s }';
/** These fields decide which runs there are, so they are no settings of a run. */
const NOT_A_SETTING = /^(find|matrix|variants|run\.seeds?)(\.|$)/;

/**
 * Reads `find`, and returns it with the settings for both ends of its range. A flag that sets the same field turns the
 * search off, as it does an axis of a matrix.
 */
export function readFind(
  root: MapTree,
  given: { readonly flags: readonly Setting[]; readonly ofVariant: readonly Setting[]; readonly options: Options },
  problems: Problems,
): { readonly find: Find; readonly ends: readonly Setting[] } | null {
  const tree = valueAt(root, 'find');
  const map = tree === null || isNone(tree) ? null : asMap(tree, 'find', problems, EXAMPLE);
  if (map === null) return null;
  checkKeys(map, Object.keys(FIND_FIELDS), "'find'", problems);
  const [target, second] = ['smallest', 'largest'].flatMap((key) => entryOf(map, key) ?? []);
  const path = textOf(target?.value ?? null);
  const within = valueAt(map, 'in');
  if (target === undefined || second !== undefined || !path || within === null) {
    problems.error(map.span, "'find' needs 'in', and a setting in either 'smallest' or 'largest'", {
      expected: EXAMPLE,
    });
    return null;
  }
  const parsed = parseSearchRange(textOf(within) ?? '');
  if (!parsed.ok) {
    problems.error(within.span, parsed.message, { expected: parsed.expected ?? EXAMPLE });
    return null;
  }
  const at = target.value.span;
  const isSame = (setting: Setting) => pathInFull(setting.path) === pathInFull(path);
  if (given.flags.flatMap(fieldsSetBy).some(isSame)) return null;
  if (NOT_A_SETTING.test(path)) {
    problems.error(at, `'find' cannot vary '${path}'`, { expected: 'a setting of the system, its load or its faults' });
    return null;
  }
  if (given.ofVariant.some(isSame))
    problems.error(at, `a variant or the matrix also sets '${path}'`, { suggestion: 'Vary it in only one place.' });
  const range = { ...parsed.value, ...spreadOf(path, given.options) };
  const ends = [range.low, range.high].map((end): Setting => {
    const text = settingText(end, range);
    const value = range.unit === '' ? end : text;
    return { path, at, value: { kind: 'scalar', value, text, span: within.span, size: 1 } };
  });
  return { find: { goal: target.key as Find['goal'], path, range }, ends };
}

/** A protocol randomises a timeout to break ties, so a constant in its place would answer another question. */
function spreadOf(path: string, options: Options): Pick<SearchRange, 'spread'> {
  const name = /^protocol\.(\w+)$/.exec(path)?.[1] ?? '';
  const { min = 0, max = 0 } = (options[name] ?? {}) as Partial<Distribution>;
  return 0 < min && min < max && Number.isFinite(max) ? { spread: max / min } : {};
}
