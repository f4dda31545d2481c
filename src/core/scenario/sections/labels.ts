import type { Scenario } from '../scenario.ts';
import type { Problems } from '../text/problem.ts';
import { described, isNothing, type Tree } from '../text/tree.ts';

/** A tag cannot contain spaces or commas, or start with `!`, because these characters are special in `--tag`. */
export const TAG_PATTERN = '^[^\\s,!][^\\s,]*$';

/** Reads `tags` and `skip`. Empty fields are omitted from the result. */
export function readLabels(
  given: Readonly<Record<'tags' | 'skip' | 'extends', Tree | null>>,
  problems: Problems,
): Pick<Scenario, 'tags' | 'skip'> {
  // A top-level `extends` has already been resolved and removed.
  if (given.extends !== null)
    problems.error(given.extends.span, "'extends' cannot be set by a variant, a matrix or --set");
  const tags = readTags(given.tags, problems);
  const skip = readSkip(given.skip, problems);
  return { ...(tags.length > 0 && { tags }), ...(skip !== null && { skip }) };
}

function readTags(tree: Tree | null, problems: Problems): readonly string[] {
  if (tree === null || isNothing(tree)) return [];
  const tags = (tree.kind === 'list' ? tree.items : [tree]).flatMap((item) => {
    if (item.kind === 'scalar' && item.value !== null && new RegExp(TAG_PATTERN).test(item.text)) return [item.text];
    problems.error(item.span, `${described(item)} is not a tag`, {
      expected: 'a list of words, such as [smoke, slow]',
    });
    return [];
  });
  return [...new Set(tags)];
}

function readSkip(tree: Tree | null, problems: Problems): NonNullable<Scenario['skip']> | null {
  if (tree === null || isNothing(tree)) return null;
  if (tree.kind === 'scalar' && typeof tree.value === 'boolean') return tree.value ? { reason: null } : null;
  // YAML 1.1 reads `no` as false. Treating it as a skip reason would skip a scenario that is meant to run.
  if (
    tree.kind === 'scalar' &&
    typeof tree.value === 'string' &&
    !/^(no|n|off|false|none|never|)$/i.test(tree.text.trim())
  ) {
    return { reason: tree.text.trim() };
  }
  problems.error(tree.span, `'skip' cannot be ${described(tree)}`, {
    expected: 'true, false, or the reason for skipping',
  });
  return null;
}
