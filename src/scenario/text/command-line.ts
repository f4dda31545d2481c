/**
 * Interprets a command that is written as one text. Characters that are common in ordinary arguments stay literal, as
 * in `--data={"a":1}`, `lib/*` or `http://a/?b&c`, unless something else in the command needs a shell.
 */

export interface CommandLine {
  /** The arguments, without their quotes. */
  readonly words: readonly string[];
  /** The first syntax that only a shell can run, and the command that runs the text in one. */
  readonly shell: { readonly syntax: string; readonly command: readonly string[] } | null;
}

const QUOTED = /'[^']*'|"(?:\\.|[^"\\])*"/gs;
const WORD = new RegExp(String.raw`(?:${QUOTED.source}|\\.|\S)+`, 'gs');
/** A word uses quoting if it contains a space, or if a quote opens the word or the value of an option. */
const USES_QUOTING = /\s|^([\w.-]+=)?['"]/;
const QUOTED_OR_ESCAPED = new RegExp(String.raw`${QUOTED.source}|\\.`, 'gs');

/** A line that is indented or starts with an option continues the previous line. */
const NEXT_COMMAND = /\n(?=[^\s-])/;
const OPERATOR = /&&|\|\||(?<=\s)[|;&]|[|;&](?=\s|$)/;
const ASSIGNMENT = /^[A-Za-z_]\w*=/;
const REDIRECTION = /(?<=\s)\d?[<>]+|(?<=\w)>+(?=[\s/])/;
const COMMENT = /(?<=^|\s)#(?=\s)/;
const EXEC = /^exec(?=\s)/;
const SUBSTITUTION = /\$[({]|`|\\\n/;
const VARIABLE = /\$(\w+)/g;

/** @param variables the names that the environment defines. Any other `$name` is taken to be literal text. */
export function parseCommandLine(given: string, variables: readonly string[]): CommandLine {
  const text = given.trim();
  const words = (text.match(WORD) ?? []).map((word) => (USES_QUOTING.test(word) ? unquoted(word) : word));
  const bare = text.replace(QUOTED_OR_ESCAPED, '""');
  const expanded = text.replace(QUOTED_OR_ESCAPED, (part) => (part.startsWith("'") ? '' : part));
  const inShell = (syntax: string, script: string, flags = '-c') => ({
    words,
    shell: { syntax, command: ['sh', flags, script] },
  });

  // As in a CI step, a script of several lines ends at the first command that fails.
  if (NEXT_COMMAND.test(bare)) return inShell('a second line', text, '-ec');
  const operator = OPERATOR.exec(bare) ?? EXEC.exec(bare);
  if (operator !== null) return inShell(`'${operator[0]}'`, text);
  // A single program replaces the shell, so that it receives the node's signals.
  const program = text.replace(new RegExp(`${QUOTED_OR_ESCAPED.source}|\n`, 'gs'), (part) =>
    part === '\n' ? ' ' : part,
  );
  const assignment = ASSIGNMENT.exec(bare);
  if (assignment !== null) return inShell(`'${assignment[0]}'`, `exec env ${program}`);
  const variable = [...expanded.matchAll(VARIABLE)].find(([, name]) => variables.includes(name!));
  const syntax = REDIRECTION.exec(bare) ?? COMMENT.exec(bare) ?? SUBSTITUTION.exec(expanded) ?? variable;
  return syntax === undefined ? { words, shell: null } : inShell(`'${syntax[0].trim()}'`, `exec ${program}`);
}

function unquoted(word: string): string {
  return word.replace(QUOTED_OR_ESCAPED, (part) => {
    if (part.startsWith('\\')) return part.slice(1);
    const inner = part.slice(1, -1);
    return part.startsWith('"') ? inner.replace(/\\(["\\$`])/g, '$1') : inner;
  });
}
