// Recognises a start script that is given as a configuration file. Only a shell could tell which settings it passes on.

import { UsageError } from '../core/options/usage-error.ts';
import { keyOfVariable, parseConfig, withoutComments } from './product-config.ts';

/** What the user of a configuration file does with its keys. */
interface KeyUse {
  knows(key: string): boolean;
  /** Whether the key's value affects the run. */
  needs(key: string): boolean;
}

const OTHER_FORMAT = /\.(hcl|ya?ml|json|cfg|properties)$/i;
const SCRIPT_NAME = /\.(ba)?sh$/i;
const SYSTEMD_SECTION = /^[ \t]*\[(Unit|Service)\]\s*$/m;
const ASSIGNMENT = /(?:^|;)\s*(?:(?:export|readonly|local|declare|typeset)\s+(?:-\w+\s+)*)?([a-z_]\w*)=/i;
/** An assignment that follows another on the same line, and so seems to be a part of its value. */
const FURTHER_ASSIGNMENT = /[ \t](\w+)=/g;
/** The line after such a line may be an argument, such as `a=http://a`. A list of flags needs no backslash. */
const CONTINUED_COMMAND = /\\$/;
const CONTINUED_FLAGS = /(\\|--[\w.-]+)\s*$/;
/** A flag and its value, if it has one, even inside the value of a variable. */
const FLAG = /(?<=^|[\s"'=(])--?([a-z][\w.-]*)(?:[=\s\\"']+([\w${][^\s"';)]*))?/g;
const VARIABLE = /^\$\{?(\w+)/;
/** A value that the shell would expand, or that a command follows. */
const SHELL_SYNTAX = /[$`;\s]/;

export interface StartScript {
  readonly message: string;
  readonly suggestion: string;
}

/**
 * Describes a script whose shell variables make its settings ambiguous. Returns null for any other file, including a
 * script that states all its settings literally.
 *
 * @throws UsageError if no key can be taken from such a script
 */
export function checkStartScript(path: string, text: string, use: KeyUse): StartScript | null {
  if (OTHER_FORMAT.test(path)) return null;
  const lines = text.split(/\r\n?|\n/).map(withoutComments);
  const isDeclared = text.startsWith('#!') || SCRIPT_NAME.test(path);
  const continued = isDeclared ? CONTINUED_COMMAND : CONTINUED_FLAGS;
  const index = lines.findIndex((line, at) => ASSIGNMENT.test(line) && !continued.test(lines[at - 1] ?? ''));
  if (index < 0) return null;
  const flags = [...lines.join('\n').matchAll(FLAG)];
  if (!isDeclared && flags.length === 0) return null;
  // The message omits the variable's value, which may be a secret.
  const [, variable] = ASSIGNMENT.exec(lines[index]!)!;
  const script = `a start script: line ${index + 1} sets the shell variable '${variable}'`;
  const kind = !isDeclared && SYSTEMD_SECTION.test(text) ? 'a systemd unit' : script;
  const message = `${path} looks like ${kind}, so its settings are ambiguous`;
  const suggestion =
    "Name the product's own configuration file, or a file that has only the flags, with their values written out.";
  const values = valuesOf(path, text);
  if (![...values.keys()].some(use.knows)) throw new UsageError(`${message}.`, suggestion);
  return isLiteral(values, flags, use) ? null : { message: `${message}, and some may be ignored`, suggestion };
}

/** A malformed file has no values. */
function valuesOf(path: string, text: string): ReadonlyMap<string, unknown> {
  try {
    return parseConfig(path, text, String);
  } catch (error) {
    if (error instanceof UsageError) return new Map();
    throw error;
  }
}

/** Whether the values that were read without a shell are plain settings, and no flag adds or changes one. */
function isLiteral(values: ReadonlyMap<string, unknown>, flags: readonly RegExpMatchArray[], use: KeyUse): boolean {
  const keys = [...values.keys()];
  const further = [...[...values.values()].join('\n').matchAll(FURTHER_ASSIGNMENT)];
  if (further.some(([, variable]) => use.needs(keyOfVariable(variable!)))) return false;
  if (keys.some((key) => use.needs(key) && SHELL_SYNTAX.test(`${values.get(key)}`))) return false;
  return flags.every(([, key, given = 'true']) => {
    if (!use.needs(key!)) return true;
    const variable = VARIABLE.exec(given)?.[1];
    const value = variable === undefined ? given : values.get(keyOfVariable(variable));
    return value !== undefined && value === values.get(key!);
  });
}
