// Reads the value of one field of a server's state, in the spellings of papers, exams and splitbrain's own reports.
import { NO_OP } from '../../../models/given-commands.ts';
import type { StateField, WrittenBallot, WrittenVote } from '../../../protocol/examples.ts';
import type { NodeId } from '../../../sim/message.ts';
import type { Problems } from '../../text/problem.ts';
import { checkKeys, listed } from '../../text/section.ts';
import { described, isNone, isNothing, type Tree, textOf, valueAt } from '../../text/tree.ts';

/** The upper limits for a term or a ballot, and for the length of a log. */
const MOST_NUMBER = 1_000_000;
const MOST_ENTRIES = 1000;

const EXPECTED = {
  number: `an integer from 0 to ${MOST_NUMBER}`,
  terms: `the terms or views of up to ${MOST_ENTRIES} entries, such as [1, 1, 2]; they start at 1`,
  flag: 'true or false',
  node: 'the name of a node, or none',
  nodes: 'the names of nodes, such as [n2, n3]',
  value: 'a word or a number',
  values: 'a word or a number for each slot, such as [X, no-op, Y]',
  ballot: 'a round such as 2, or a round and its proposer such as [2, n1]',
  vote: 'a value and its ballot, such as X in 5 or { ballot: 5, value: X }, or none',
  votes: 'a vote for each slot, such as [X in 1, none, Y in 2] or { 3: Y in 2 }; slots start at 1',
} as const satisfies Record<Extract<StateField, string>, string>;

type Kind = keyof typeof EXPECTED;

/** The innermost part of a value that cannot be read. */
class WrongWord extends Error {
  readonly tree: Tree;
  readonly expected: string;
  /** Set if the part lacks this field. */
  readonly missing: string | undefined;

  constructor(tree: Tree, expected: string, missing?: string) {
    super(expected);
    this.tree = tree;
    this.expected = expected;
    this.missing = missing;
  }
}

export interface Context {
  readonly names: readonly string[];
  readonly problems: Problems;
}

/** Returns undefined after reporting an error. */
export function readField(tree: Tree, name: string, field: StateField, context: Context): unknown {
  try {
    return typeof field === 'string' ? parse(tree, field, context) : choiceOf(tree, field);
  } catch (error) {
    if (!(error instanceof WrongWord)) throw error;
    const { missing, expected } = error;
    const message = missing ? `'${name}' has no '${missing}'` : `${described(error.tree)} is not valid for '${name}'`;
    context.problems.error(error.tree.span, message, { expected });
    return undefined;
  }
}

function parse(tree: Tree, kind: Kind, context: Context): unknown {
  const { names } = context;
  switch (kind) {
    case 'number':
      return numberOf(tree, kind);
    case 'terms':
      return termsOf(tree);
    case 'flag':
      return tree.kind === 'scalar' && typeof tree.value === 'boolean' ? tree.value : refuse(tree, kind);
    case 'node':
      return isAbsent(tree) ? null : nodeOf(tree, names, kind);
    case 'nodes':
      return wordsOf(tree, kind).map((word) => nodeOf(word, names, kind));
    case 'value':
      return isAbsent(tree) ? null : wordOf(tree, kind);
    case 'values':
      return itemsOf(tree, kind).map((item) => commandNamed(wordOf(item, kind)));
    case 'ballot':
      return ballotOf(tree, context);
    case 'vote':
      return voteOf(tree, context);
    case 'votes':
      return votesOf(tree, context);
  }
}

function refuse(tree: Tree, kind: Kind): never {
  throw new WrongWord(tree, EXPECTED[kind]);
}

function isAbsent(tree: Tree): boolean {
  return isNothing(tree) || isNone(tree);
}

function choiceOf(tree: Tree, words: readonly string[]): string | null {
  if (isAbsent(tree)) return null;
  const word = words.find((each) => each === textOf(tree));
  if (word === undefined) throw new WrongWord(tree, listed(words));
  return word;
}

function wordOf(tree: Tree, kind: Kind): string {
  return tree.kind === 'scalar' && tree.text !== '' ? tree.text : refuse(tree, kind);
}

/** Returns a part of a scalar, which errors locate at the whole scalar. */
function partOf({ span }: Tree, text: string): Tree {
  return { kind: 'scalar', value: text, text, span, size: 1 };
}

function itemsOf(tree: Tree, kind: Kind): readonly Tree[] {
  if (isAbsent(tree)) return [];
  return tree.kind === 'list' && tree.items.length <= MOST_ENTRIES ? tree.items : refuse(tree, kind);
}

/** Reads words that commas or spaces separate, with or without brackets. */
function wordsOf(tree: Tree, kind: Kind): readonly Tree[] {
  const items = tree.kind === 'scalar' && !isAbsent(tree) ? [tree] : itemsOf(tree, kind);
  return items.flatMap((item) => {
    const text = wordOf(item, kind);
    if (text.includes('(') && !text.includes(')'))
      throw new WrongWord(item, "quotes, as in '(2, n1)', because YAML ends a value at a comma inside braces");
    const words = text.split(/[\s,()[\]]+/);
    return words.filter(Boolean).map((word) => partOf(item, word));
  });
}

function numberOf(tree: Tree, kind: Kind, least = 0, most = MOST_NUMBER): number {
  const text = wordOf(tree, kind);
  return /^\d+$/.test(text) && Number(text) >= least && Number(text) <= most ? Number(text) : refuse(tree, kind);
}

function termsOf(tree: Tree): readonly number[] {
  const words = wordsOf(tree, 'terms');
  // Without brackets, 113 could be one entry or three.
  const isAmbiguous = tree.kind === 'scalar' && /^\d\d+$/.test(tree.text);
  if (isAmbiguous || words.length > MOST_ENTRIES) refuse(tree, 'terms');
  return words.map((word) => numberOf(word, 'terms', 1));
}

function nodeOf(tree: Tree, names: readonly string[], kind: Kind): NodeId {
  const node = names.indexOf(wordOf(tree, kind));
  if (node < 0) throw new WrongWord(tree, `${EXPECTED[kind]}. The nodes are ${listed(names)}`);
  return node as NodeId;
}

/** Reads `2`, `[2, n1]`, `[2, 1]`, `(2, n1)`, `2.1` or `{ round: 2, node: n1 }`. */
function ballotOf(tree: Tree, context: Context): WrittenBallot {
  const { names } = context;
  const isDotted = tree.kind === 'scalar' && /^\d+\.\w+$/.test(tree.text);
  const [round, proposer, extra] =
    tree.kind === 'map'
      ? fieldsOf(tree, ['round', 'node'], 'ballot', context)
      : wordsOf(isDotted ? partOf(tree, tree.text.replace('.', ' ')) : tree, 'ballot');
  if (round === undefined) return { round: 0 };
  if (extra !== undefined) refuse(extra, 'ballot');
  if (proposer === undefined) return { round: numberOf(round, 'ballot') };
  const word = wordOf(proposer, 'ballot');
  const name = [`proposer${word}`, `n${word}`].find((each) => names.includes(each)) ?? word;
  return { round: numberOf(round, 'ballot'), node: nodeOf(partOf(proposer, name), names, 'ballot') };
}

/** Reads `{ ballot: 2, value: X }` or `X in 2`. */
function voteOf(tree: Tree, context: Context): WrittenVote | null {
  if (isAbsent(tree)) return null;
  const parts = /^(.+)\s+in\s+(?:ballot\s+)?(.+)$/.exec(textOf(tree) ?? '')?.slice(1);
  const [value, ballot] =
    parts?.map((part) => partOf(tree, part)) ?? fieldsOf(tree, ['value', 'ballot'], 'vote', context);
  if (/^(none|null|nil)$/i.test(parts?.[0] ?? '')) refuse(tree, 'vote');
  return { ballot: ballotOf(ballot!, context), value: wordOf(value!, 'value') };
}

/** Reads a list of votes that starts at slot 1, or a map from slots to votes. */
function votesOf(tree: Tree, context: Context): Readonly<Record<number, WrittenVote | null>> {
  const slotOf = (key: Tree) => numberOf(key, 'votes', 1, MOST_ENTRIES);
  const slots =
    tree.kind === 'map'
      ? tree.entries.map(({ key, keySpan, value }) => [slotOf(partOf({ ...tree, span: keySpan }, key)), value] as const)
      : itemsOf(tree, 'votes').map((item, at) => [at + 1, item] as const);
  const voteIn = (slot: Tree) => {
    const vote = voteOf(slot, context);
    return vote && { ...vote, value: commandNamed(vote.value) };
  };
  return Object.fromEntries(slots.map(([slot, vote]) => [slot, voteIn(vote)]));
}

/** Papers spell the empty command in several ways, such as `noop`, `NOP` and `no_op`. */
function commandNamed(word: string): string {
  return /^no?[-_ ]?op$/i.test(word) ? NO_OP : word;
}

/** Reads a map in which every field is required. */
function fieldsOf(tree: Tree, keys: readonly string[], kind: Kind, { problems }: Context): readonly Tree[] {
  if (tree.kind !== 'map') return refuse(tree, kind);
  checkKeys(tree, keys, kind, problems);
  return keys.map((key) => {
    const value = valueAt(tree, key);
    if (value === null || isAbsent(value)) throw new WrongWord(tree, EXPECTED[kind], key);
    return value;
  });
}
