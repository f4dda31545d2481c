/**
 * Interprets a command that is written as one text. A command with shell syntax runs in `sh`. Any other command starts
 * directly. No text is refused: where there is a second reading, the caller prints a note.
 */

import {
  expandable,
  splitWords,
  unquoted,
  type Word,
  withUnixLineEnds,
  wordOf,
} from '../../core/base/text/shell-words.ts';
import { nestingOf } from './shell-blocks.ts';

export interface CommandLine {
  /** The arguments, without their quotes. */
  readonly words: readonly string[];
  readonly shell: ShellUse | null;
  readonly ambiguities: readonly Ambiguity[];
}

interface ShellUse {
  /** The first syntax that only a shell can run. */
  readonly syntax: string;
  /** False if that syntax could also be an argument, like the `>` in `--when lag > 3`. */
  readonly isCertain: boolean;
  readonly command: readonly string[];
}

/**
 * Text that has two readings: an indented `line` of a script, a literal `word` that `sh` would change, or a word that is
 * `interpreted` because the command runs in `sh`.
 */
export interface Ambiguity {
  readonly kind: 'line' | 'word' | 'interpreted';
  readonly text: string;
}

const OPERATOR = /&&|\|\||(?<=\s)[|;&]|[|;&](?=\s|$)/;
const ANY_OPERATOR = /[|;()]|(?<![<>])&/;
const ASSIGNMENT = /^[A-Za-z_]\w*=/;
const REDIRECTION = /(?<=\s)\d?[<>]+|(?<=\w)>+(?=[\s/])/;
const SUBSTITUTION = /\$[({]|`|\\\n/;
const ESCAPED_EXPANSION = /^[\w=/.,-]*(?:\\[$`][\w=/.,-]*)+$/;
const VARIABLE = /\$(\w+)/g;
/** The first words that name no executable. */
const SHELL_WORD =
  /^(?:\(|\d?[<>]|(?:[!:.{]|if|for|while|until|case|cd|command|eval|exec|exit|export|read|set|trap|type|ulimit|umask|unset|wait)$)/;

/** A word has a space, or a quote opens the word or the value of an option. */
const CLEARLY_QUOTED = /\s|^([\w.-]+=)?['"]/;
/** JSON or code, whose quotes belong to the argument. */
const BRACKETS = /[[(]|\{(?!(name|ip)\})/;
/** The unquoted characters that `sh` interprets: operators, patterns, a home directory and a comment. */
const SPECIAL = /[|;&<>*?]|\[.+\]|^[~#]/;
const PATTERN = /(?<!\$)[*?]|\[.+\]/;
/** The operators in a word that start a shell by themselves, because they are doubled or next to a space. */
const CLEAR_OPERATORS = /^\d?[|;&<>]+|&&|\|\||[|;&]+$|(?<=\w)>+(?=\/|$)/g;
/** A variable, or a positional parameter inside a name such as `Main$1`. */
const NAME_AFTER_DOLLAR = /(?<=\$)[A-Za-z_]\w*|(?<=\w\$)\d/g;
const SET_BY_SHELL = ['IFS', 'OLDPWD', 'OPTARG', 'OPTIND', 'PPID'];
const PARAMETER = /\$[\w$?!#*@-]/;
/** A quote that is never closed. */
const LONE_QUOTE = /^['"]$/;

/** @param variables the names that the environment defines */
export function parseCommandLine(given: string, variables: readonly string[]): CommandLine {
  const split = splitWords(withUnixLineEnds(given.trimStart()));
  const words = withContinuations(split.words);
  const script = withLiteralArrows(words);
  const shell = shellFor(script, split.rest.trimEnd(), variables);
  return {
    words: words.map(argumentOf),
    shell,
    ambiguities:
      shell === null ? ambiguousWords(words) : [...ambiguousLines(script), ...interpretedWords(script, variables)],
  };
}

function argumentOf(word: Word): string {
  const isLiteral = BRACKETS.test(word.bare) || word.parts.some((part) => /^\\[^'"]/.test(part));
  return isLiteral && !CLEARLY_QUOTED.test(word.text) ? word.text : unquoted(word);
}

const startsLine = ({ before }: Word) => /(?<!\\)\n/.test(before);
const isIndented = ({ before }: Word) => !before.endsWith('\n');
const isOption = ({ text }: Word) => text.startsWith('-');
const startsCommand = (word: Word) => startsLine(word) && !isIndented(word) && !isOption(word);
const textOf = (words: readonly Word[]) => words.map(({ before, text }) => before + text).join('');
const bareOf = (words: readonly Word[]) => words.map((word) => (startsLine(word) ? '\n' : ' ') + word.bare).join('');
const hasHereDocument = (words: readonly Word[]) => bareOf(words).includes('<<');

/** Whether a word is inside `if`, a loop, braces or a subshell, where commands are usually indented. */
function isInBlock(words: readonly Word[], index: number): boolean {
  return nestingOf(bareOf(words.slice(0, index))) > 0;
}

/** A line that starts with an option continues the previous line. So does an indented line, except in a script. */
function withContinuations(words: readonly Word[]): readonly Word[] {
  if (hasHereDocument(words)) return words;
  const isScript = words.some(startsCommand);
  return words.map((word, index) => {
    const continues = startsLine(word) && (isOption(word) || !(isScript || isInBlock(words, index)));
    return continues ? { ...word, before: word.before.replace(/#.*|\\?\n/g, ' ') } : word;
  });
}

/** `sh` rejects a redirection without a file, so `>` at the end of a command can only be part of an argument. */
function withLiteralArrows(words: readonly Word[]): readonly Word[] {
  if (hasHereDocument(words)) return words;
  return words.map((word, index) => {
    const next = words[index + 1];
    const isLast = next === undefined || startsLine(next) || /^[|;&)]/.test(next.bare);
    const lacksFile = /[<>];$/.test(word.bare) || (isLast && /[<>]$/.test(word.bare));
    if (!lacksFile) return word;
    const quoted = word.parts.map((part) => (/^[<>]$/.test(part) ? `'${part}'` : part));
    return wordOf(word.before, quoted);
  });
}

function shellFor(words: readonly Word[], comment: string, variables: readonly string[]): ShellUse | null {
  const text = textOf(words) + comment;
  // As in a CI step, a script of several lines ends at the first command that fails.
  if (words.some(startsCommand)) return { syntax: 'a second line', isCertain: true, command: ['sh', '-ec', text] };
  const bare = bareOf(words);
  const first = words[0]?.bare ?? '';
  const expanded = words.map((word, index) => word.before + expansionsIn(word, words[index - 1])).join('');
  // Unless something else needs a shell, `.` is the Go package in the scenario's directory.
  const shellWord = first === '.' ? null : SHELL_WORD.exec(first);
  const certain = /&&/.exec(bare) ?? ASSIGNMENT.exec(first) ?? shellWord;
  const syntax =
    certain ??
    OPERATOR.exec(bare) ??
    REDIRECTION.exec(bare) ??
    /#/.exec(comment) ??
    SUBSTITUTION.exec(expanded) ??
    expanded.matchAll(VARIABLE).find(([, name]) => variables.includes(name!));
  if (syntax === undefined) return null;
  const script = withExec(words) + comment;
  return { syntax: `'${syntax[0].trim()}'`, isCertain: certain !== null, command: ['sh', '-c', script] };
}

/** A word such as `\$HOME` asks a shell to remove the backslash. The value of an option keeps it instead. */
function expansionsIn(word: Word, previous: Word | undefined): string {
  const isOptionValue = isOption(word) ? word.text.includes('=') : /^-[^=]+$/.test(previous?.text ?? '');
  return ESCAPED_EXPANSION.test(word.text) && !isOptionValue ? word.text : expandable(word);
}

/** A single program replaces the shell, so that it receives the node's signals. */
function withExec(words: readonly Word[]): string {
  const start = words.findIndex(({ bare }) => !ASSIGNMENT.test(bare));
  const substitutions = words.flatMap(({ parts }) => parts.filter((part) => /^[$`]/.test(part)));
  const hasSeveral = ANY_OPERATOR.test(bareOf(words)) || substitutions.some((part) => OPERATOR.test(part));
  if (start < 0 || hasSeveral || SHELL_WORD.test(words[start]!.bare)) return textOf(words);
  if (start === 0) return `exec ${textOf(words)}`;
  return `${textOf(words.slice(0, start))} exec${textOf(words.slice(start))}`;
}

function ambiguousLines(words: readonly Word[]): readonly Ambiguity[] {
  if (hasHereDocument(words)) return [];
  return words
    .filter((word, index) => startsLine(word) && isIndented(word) && /[^|&;]$/.test(words[index - 1]?.bare ?? ''))
    .filter((word) => !isInBlock(words, words.indexOf(word)))
    .map(({ text }) => ({ kind: 'line', text }));
}

/** Returns the words that `sh` changes, although they may be meant as literal arguments. */
function interpretedWords(words: readonly Word[], variables: readonly string[]): readonly Ambiguity[] {
  if (hasHereDocument(words)) return [];
  // A name that also occurs without `$` may be set by the command itself, as with `for`, `read` or an assignment.
  const ownNames = textOf(words).match(/(?<![\w$])[A-Za-z_]\w*/g) ?? [];
  const defined = new Set([...variables, ...SET_BY_SHELL, ...ownNames]);
  // In a script or a list of commands, a pattern is usually meant for the shell, as in `rm *.log && ./server`.
  const isOneProgram = !words.some(startsLine) && !OPERATOR.test(bareOf(words));
  const isInterpreted = (word: Word) => {
    const names = expandable(word).match(NAME_AFTER_DOLLAR) ?? [];
    if (names.some((name) => !defined.has(name))) return true;
    // This is the end of a subshell, or a pattern of `case`.
    if (word.bare.endsWith(')')) return false;
    const hasInnerOperator = /[|;&<>]/.test(word.bare.replace(CLEAR_OPERATORS, ''));
    return hasInnerOperator || (isOneProgram && PATTERN.test(word.bare));
  };
  return words.filter(isInterpreted).map(({ text }) => ({ kind: 'interpreted', text }));
}

function ambiguousWords(words: readonly Word[]): readonly Ambiguity[] {
  // A command that ends in `orders.>` is not valid in `sh`, so it has only one reading.
  if (/[<>]$/.test(words.at(-1)?.bare ?? '')) return [];
  return words.filter(differsInShell).map(({ text }) => ({ kind: 'word', text }));
}

function differsInShell(word: Word): boolean {
  if (SPECIAL.test(word.bare) || PARAMETER.test(expandable(word))) return true;
  return argumentOf(word) !== unquoted(word) || word.parts.some((part) => LONE_QUOTE.test(part));
}
