import { CST, isMap, isNode, Lexer, type Node, parseDocument, type Range, visit } from 'yaml';
import type { Reported } from '../text/problem.ts';
import { depthOf, sourceOf, type Tree } from '../text/tree.ts';
import type { Fix } from './fix.ts';

// `validate --fix` never changes what a file means. This file decides which fixes it makes. The others are only suggested.

/** What happened when a fix was applied to a copy of the text. */
export interface Trial {
  readonly fix: Fix;
  /** The error that the fix removed. */
  readonly error: Reported;
  /** The file that has the error, which is the scenario's own or one that it extends. */
  readonly before: string;
  readonly after: string;
  /** The errors of the edited text. */
  readonly problems: readonly Reported[];
  /** Those of them that the edit caused or revealed. */
  readonly added: readonly Reported[];
  readonly warnings: readonly Reported[];
  /** The number of new errors on the edited lines that no further fix removes. */
  readonly left: number;
  /** The suggestions for those of the errors left that have one. */
  readonly open: readonly string[];
}

/**
 * Whether a fix only respells what the user wrote.
 * @param rivals the other fixes that remove the same error, and are as likely
 * @param ownNames the result of `namesChosenIn`
 */
export function keepsMeaning(trial: Trial, rivals: readonly Trial[], ownNames: readonly string[]): boolean {
  if (trial.fix.isGuess || !isOnlyValidReading(trial, rivals) || writesName(trial, ownNames)) return false;
  const doubts = [
    leavesEntryInvalid,
    mayBeRelative,
    writesSkip,
    rejectsValue,
    splitsNumber,
    addsUncheckable,
    losesText,
    changesAliases,
  ];
  return !doubts.some((applies) => applies(trial));
}

/** Lists the regions and the roles that a scenario or one of its variants defines. */
export function namesChosenIn(tree: Tree | null, path = ''): readonly string[] {
  if (tree === null || tree.kind === 'scalar') return [];
  if (tree.kind === 'list') return tree.items.flatMap((item) => namesChosenIn(item, path));
  return tree.entries.flatMap(({ key, value }) => {
    const inner = `${path}.${key}`;
    return /\.(?:regions|roles)\.(.+)/.exec(inner)?.[1] ?? namesChosenIn(value, inner);
  });
}

/** Counts what is wrong with the edited text, so that two readings of a word can be compared. */
export function flawsOf(trial: Trial): number {
  return trial.problems.length + Number(addsUncheckable(trial));
}

function isOnlyValidReading(trial: Trial, rivals: readonly Trial[]): boolean {
  return rivals.every((rival) => trial.added.length === 0 && flawsOf(trial) < flawsOf(rival));
}

/** A word with two meanings, such as the `time` of a fault, is decided only by an entry that has no other error. */
function leavesEntryInvalid({ fix, error, after, problems }: Trial): boolean {
  const meanings = error.remedy!.fixes.filter(({ rank }) => rank === fix.rank);
  if (meanings.length === 1 || problems.length === 0) return false;
  const { lineStarts } = sourceOf('', after, null);
  const places = inFileOf(error, problems).map((problem) => offsetOf(problem, lineStarts));
  const entries = rangesIn(after, (node, index) => index !== null && isMap(node));
  return entries.some((entry) => hasAny(entry, offsetsOf(fix)) && hasAny(entry, places));
}

/** In any fault but the first, `after: 2s` may count from the previous fault, whereas `at` counts from the start. */
function mayBeRelative({ fix, before }: Trial): boolean {
  if (!fix.edits.some((edit) => edit.kind === 'replace' && /^after$/i.test(edit.was) && edit.text === 'at'))
    return false;
  const laterEntries = rangesIn(before, (_, index) => index !== null && index > 0);
  return laterEntries.some((entry) => hasAny(entry, offsetsOf(fix)));
}

/** `us-west` is close to `us-east`, but the mistake may as well be in the list of regions. */
function writesName({ fix }: Trial, names: readonly string[]): boolean {
  const valuesIn = (text: string): readonly string[] => text.split(/[\s,[\]{}"']+/);
  return fix.edits.some((edit) => {
    if (edit.kind !== 'replace') return false;
    const kept = valuesIn(edit.was);
    return [edit.text, ...valuesIn(edit.text)].some((word) => names.includes(word) && !kept.includes(word));
  });
}

/** A skipped scenario cannot fail. */
function writesSkip({ fix, before, after }: Trial): boolean {
  const skipsIn = (text: string): number => text.match(/\bskip["']? *:(?!\w)/g)?.length ?? 0;
  return skipsIn(after) > skipsIn(before) || fix.edits.some((edit) => 'path' in edit && edit.path[0] === 'skip');
}

/** A field that cannot take the value is not the field that was meant: `notes: see below` is not about `nodes`. */
function rejectsValue({ fix, error, after, added, left, open }: Trial): boolean {
  if (error.isSyntax) return left > 0 || added.some(({ isSyntax }) => isSyntax);
  const { lineStarts } = sourceOf('', after, null);
  return fix.edits.some((edit) => {
    if (edit.kind !== 'replace') return left > open.length;
    const keyEnd = edit.start + edit.text.length;
    const colon = /^["']? *:(?:\s|#.*)*/.exec(after.slice(keyEnd));
    if (colon === null) return false;
    return inFileOf(error, added).some((problem) => {
      const { length, remedy } = problem;
      const start = offsetOf(problem, lineStarts);
      // A map in block style starts at the same offset as its first key.
      const isAtValue = start === keyEnd + colon[0].length && after[start + length] !== ':';
      return isAtValue && remedy === undefined;
    });
  });
}

/** YAML ends a value at the decimal comma of `{ loss: 2,5% }`. */
function splitsNumber({ fix, before }: Trial): boolean {
  return fix.edits.some(
    (edit) => edit.kind === 'replace' && /^\d,\d/.test(before.slice(edit.start + edit.was.length - 1)),
  );
}

/** Whether a fix writes the name of a property that the scenario cannot check. */
function addsUncheckable({ fix, warnings }: Trial): boolean {
  const written = fix.edits.flatMap((edit) => ('text' in edit ? edit.text : []));
  return warnings.some(({ check }) => check !== undefined && written.includes(check));
}

function losesText({ before, after }: Trial): boolean {
  return annotationsIn(before).join('\n') !== annotationsIn(after).join('\n');
}

const ANNOTATIONS: readonly (string | null)[] = ['comment', 'anchor', 'alias', 'tag'];

/** Lists what a text has besides its keys and values, in alphabetical order. The text need not be valid YAML. */
function annotationsIn(text: string): readonly string[] {
  const tokens = [...new Lexer().lex(text)];
  return tokens
    .filter((token, index) => tokens[index - 1] !== CST.SCALAR && ANNOTATIONS.includes(CST.tokenType(token)))
    .map((token) => token.trimEnd())
    .sort();
}

/** A value with an anchor is used in several places, and may be right as it stands in some of them. */
function changesAliases({ fix, before, added }: Trial): boolean {
  if (added.length === 0 || !before.includes('&')) return false;
  return rangesIn(before, ({ anchor }) => anchor !== undefined).some((range) => hasAny(range, offsetsOf(fix)));
}

function rangesIn(text: string, isWanted: (node: Node, index: number | null) => boolean): readonly Range[] {
  const ranges: Range[] = [];
  visit(parseDocument(text), (key, node) => {
    if (isNode(node) && node.range && isWanted(node, typeof key === 'number' ? key : null)) ranges.push(node.range);
  });
  return ranges;
}

function hasAny([start, end]: Range, offsets: readonly number[]): boolean {
  return offsets.some((offset) => start <= offset && offset < end);
}

function offsetsOf({ edits }: Fix): readonly number[] {
  return edits.flatMap((edit) => ('start' in edit ? edit.start : 'at' in edit ? edit.at : []));
}

function inFileOf(error: Reported, problems: readonly Reported[]): readonly Reported[] {
  return problems.filter((problem) => depthOf(problem) === depthOf(error));
}

function offsetOf({ line, column }: Reported, lineStarts: readonly number[]): number {
  return lineStarts[line - 1]! + column - 1;
}
