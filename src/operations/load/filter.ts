import { nearest } from '../../core/base/text/nearest.ts';
import { NothingSelected, UsageError } from '../../core/options/usage-error.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { labelOf } from '../../report/label.ts';

/** Options that select among the scenarios that were found. */
export interface FilterOptions {
  /** A string or regular expression that the name must contain, ignoring case. The name includes the variant: `lock[crash]`. */
  readonly grep?: string | undefined;
  /**
   * A scenario must have at least one of these tags. A tag that starts with `!` excludes the scenarios that have it.
   */
  readonly tag?: string | readonly string[] | undefined;
}

/** The normalised filter options, as stored in shard reports. */
export type Filter = { readonly grep: string | null; readonly tag: readonly string[] };

/** Returns the normalised filter, or null if the options select every scenario. */
export function filterOf({ grep, tag = [] }: FilterOptions): Filter | null {
  const tags = [tag].flat().flatMap((each) => each.split(',').map((word) => word.trim()));
  if (tags.some((word) => /^!?$/.test(word)))
    throw new UsageError('--tag needs a tag.', "For example: --tag smoke --tag '!slow'");
  return grep === undefined && tags.length === 0 ? null : { grep: grep ?? null, tag: [...new Set(tags)].sort() };
}

/** @throws NothingSelected if no scenario matches, so that a typo does not pass in CI */
export function applyFilter(
  scenarios: readonly Scenario[],
  filter: Filter | null,
  onWarning?: (text: string) => void,
): readonly Scenario[] {
  if (filter === null) return scenarios;
  const { grep, tag } = filter;
  const wanted = tag.filter((each) => !each.startsWith('!'));
  const hasName = nameMatcher(grep ?? '');
  const matching = scenarios.filter((scenario) => {
    const { tags = [] } = scenario;
    const isWanted = wanted.length === 0 || tags.some((each) => wanted.includes(each));
    return isWanted && !tags.some((each) => tag.includes(`!${each}`)) && hasName(labelOf(scenario));
  });
  const known = new Set(scenarios.flatMap(({ tags = [] }) => tags));
  const unknown = wanted
    .filter((each) => !known.has(each))
    .map((each) => {
      const meant = nearest(each, known);
      return `No scenario has the tag '${each}'.${meant === null ? '' : ` Did you mean '${meant}'?`}`;
    });
  if (matching.length === 0) {
    const flags = [...(grep === null ? [] : [`--grep '${grep}'`]), ...tag.map((each) => `--tag '${each}'`)];
    throw new NothingSelected(
      [`No scenario matches ${flags.join(' ')} (searched ${scenarios.length} in total).`, ...unknown].join('\n'),
    );
  }
  for (const text of unknown) onWarning?.(`note: ${text}`);
  return matching;
}

/** The pattern is also matched as a literal string, because a name copied from a report may contain brackets. */
function nameMatcher(grep: string): (name: string) => boolean {
  const contains = (name: string) => name.toLowerCase().includes(grep.toLowerCase());
  try {
    const pattern = new RegExp(grep, 'i');
    return (name) => contains(name) || pattern.test(name);
  } catch {
    return contains;
  }
}
