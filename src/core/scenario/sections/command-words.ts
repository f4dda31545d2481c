import type { Problems } from '../text/problem.ts';
import { described, type Tree } from '../text/tree.ts';

const COMMAND = 'a program and its arguments, such as [./my-raft] or [python3, raft.py]';

/** Reads a list of arguments, or a command line as a single item. Returns no items if a problem was reported. */
export function readWords(tree: Tree | null, parent: Tree, problems: Problems): readonly string[] {
  const items = tree === null ? [] : tree.kind === 'list' ? tree.items : [tree];
  const isCommand = items.every((item) => item.kind === 'scalar' && item.value !== null);
  const words = isCommand ? items.map((item) => (item.kind === 'scalar' ? item.text : '')) : [];
  if (tree === null || !words[0]?.trim()) {
    const message = tree === null ? "'run' is missing" : `${described(tree)} is not a command`;
    problems.error((tree ?? parent).span, message, { expected: COMMAND });
    return [];
  }
  return words;
}
