/** The fields that all scenarios with external programs share. */

import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import { readWords } from '../../core/scenario/sections/command-words.ts';
import type { Reading } from '../../core/scenario/sections/topology.ts';
import type { Problems } from '../../core/scenario/text/problem.ts';
import { asList, asMap, unknownName } from '../../core/scenario/text/section.ts';
import { described, type Tree, textOf } from '../../core/scenario/text/tree.ts';
import { EVENTS_VARIABLES } from '../servers/events/events-file.ts';
import { type Ambiguity, type CommandLine, parseCommandLine } from './command-line.ts';

export const CANNOT_START = 'only the splitbrain command can start external programs';

/** Reads the fault types that a program is designed to tolerate. Returns nothing if the scenario does not list them. */
export function readFaultModel(tree: Tree | null, { problems, registry }: Reading): Partial<ProtocolDefinition> {
  if (tree === null) return {};
  const verbs = registry.faults.map(({ verb }) => verb);
  const listedVerbs = asList(tree, 'survives', problems).flatMap((item) => {
    const verb = textOf(item) ?? described(item);
    if (verbs.includes(verb)) return [verb];
    unknownName('fault', verb, item.span, verbs, problems);
    return [];
  });
  const survives = [...new Set(listedVerbs)];
  return { survives, nemesisFaults: survives };
}

export function readVariables(tree: Tree | null, problems: Problems): Readonly<Record<string, string>> {
  const entries = asMap(tree, 'env', problems, 'variables, as in { LOG_LEVEL: debug }')?.entries ?? [];
  return Object.fromEntries(
    entries.flatMap(({ key, value }) => {
      if (value.kind === 'scalar') return [[key, value.value === null ? '' : value.text]];
      problems.error(value.span, `${described(value)} is not the value of a variable`, {
        expected: 'text or a number',
      });
      return [];
    }),
  );
}

/** What a command can expect from a shell. */
export interface Shell {
  /** The variables that the scenario defines. */
  readonly variables: readonly string[];
  canStart(program: string): boolean;
}

const NO_SHELL: Shell = { variables: [], canStart: () => false };
const USUAL_VARIABLES = ['HOME', 'PWD', 'HOSTNAME', 'PATH', 'USER', ...Object.keys(EVENTS_VARIABLES)];

/** Reads a command, which is either a list of arguments or a command line. */
export function readCommand(tree: Tree | null, parent: Tree, problems: Problems, shell = NO_SHELL): readonly string[] {
  const words = readWords(tree, parent, problems);
  if (tree === null || tree.kind === 'list' || words[0] === undefined) return words;
  const line = parseCommandLine(words[0], [...USUAL_VARIABLES, ...shell.variables]);
  if (shell.canStart(line.words[0] ?? '')) {
    for (const ambiguity of line.ambiguities) reportAmbiguity(ambiguity, line, tree, problems);
    return line.shell?.command ?? line.words;
  }
  if (line.shell === null) return line.words;
  if (!line.shell.isCertain && line.words.length > 0) {
    problems.warning(
      tree.span,
      `${line.words[0]} does not run in a shell, so it receives ${line.shell.syntax} as text`,
      {
        suggestion: 'If that is intended, write the command as a list.',
        isNote: true,
      },
    );
    return line.words;
  }
  problems.error(tree.span, `${line.shell.syntax} is shell syntax, but ${line.words[0]} does not run in a shell`, {
    expected: "a list of literal arguments, or [sh, -c, '…'] with executables only",
  });
  return [];
}

function reportAmbiguity({ kind, text }: Ambiguity, { shell }: CommandLine, { span }: Tree, problems: Problems): void {
  if (kind === 'line') {
    problems.warning(span, `the indented line that starts with ${text} runs as a command of its own`, {
      suggestion: 'To continue the previous line, end it with a backslash. Otherwise, remove the indentation.',
      isNote: true,
    });
    return;
  }
  if (kind === 'interpreted') {
    problems.warning(span, `sh interprets ${text}, because ${shell!.syntax} makes the command run in a shell`, {
      suggestion: "Put literal text in single quotes. If the shell should interpret it, write [sh, -c, '…'].",
      isNote: true,
    });
    return;
  }
  problems.warning(span, `${text} is passed literally, although sh could change it`, {
    suggestion: "Put literal text in single quotes, or write [sh, -c, '…'] to let the shell interpret it.",
    isNote: true,
  });
}

/** Returns a program's display name, which is the name of its script or executable rather than the interpreter. */
export function nameOf([file = 'program', ...args]: readonly string[]): string {
  const script = file.includes('/') ? file : (args.find((arg) => !arg.startsWith('-') && /[./]/.test(arg)) ?? file);
  const name = script.replace(/\/+$/, '').replace(/^.*\//, '');
  return /^\.*$/.test(name) ? 'program' : name;
}
