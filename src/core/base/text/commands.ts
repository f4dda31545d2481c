import { visible } from './display.ts';
import { INLINE_FILE } from './names.ts';

/** The arguments that select a scenario on the command line. */
export interface ReplayTarget {
  readonly file: string;
  readonly variant: string | null;
  readonly bug: string | null;
  /** The values given with `--set`, keyed by dotted path. */
  readonly flags: Readonly<Record<string, string>>;
  readonly isStrict: boolean;
}

/** The start of a command in stored text, which may be read on another machine. */
export const PROGRAM = 'npx splitbrain';

/** The start of a command for the user of this process. The entry point sets it. */
export const invocation = { program: PROGRAM };

const invokedForms = new Map<string, string>();

/** Finds the commands in a text that another process has built, such as a shard's. Other mentions may be a user's data. */
const LABELLED_PROGRAM = new RegExp(`(?<=^Reproduce: |\\. To see [a-z ]+: )${PROGRAM}(?= )`, 'gm');

/** Returns the form for the user of this process, given a stored command or a text from `inBothForms`. */
export function asInvoked(stored: string): string {
  if (invocation.program === PROGRAM) return stored;
  if (stored.startsWith(`${PROGRAM} `)) return invocation.program + stored.slice(PROGRAM.length);
  return invokedForms.get(stored) ?? stored.replace(LABELLED_PROGRAM, () => invocation.program);
}

/** Builds a text that is both stored and printed later. Returns the form to store. */
export function inBothForms(build: () => string): string {
  const stored = forStoring(build);
  if (invocation.program !== PROGRAM) invokedForms.set(stored, build());
  return stored;
}

/** Builds text that will be stored, so that its commands start with `PROGRAM`. `build` must be synchronous. */
export function forStoring<Built>(build: () => Built): Built {
  const { program } = invocation;
  invocation.program = PROGRAM;
  try {
    return build();
  } finally {
    invocation.program = program;
  }
}

export function replayCommand(
  { file, variant, bug, flags, isStrict }: ReplayTarget,
  seed: number,
  command = 'replay',
  extra: readonly string[] = [],
): string {
  if (file === INLINE_FILE) {
    const set = Object.keys(flags).length === 0 ? null : flags;
    const checkDeterminism = extra.includes('--check-determinism') || null;
    const given = Object.entries({ seed, checkDeterminism, strict: isStrict || null, variant, bug, set });
    const fields = given.flatMap(([name, value]) => (value === null ? [] : [`${name}: ${JSON.stringify(value)}`]));
    return visible(`await ${command}(scenario, { ${fields.join(', ')} })`);
  }
  const parts = [PROGRAM, command, quoted(file), '--seed', String(seed), ...extra];
  if (isStrict) parts.push('--strict');
  if (variant !== null) parts.push(variantFlag(variant));
  if (bug !== null) parts.push('--bug', quotedText(bug));
  for (const [path, value] of Object.entries(flags)) parts.push('--set', quoted(`${path}=${value}`));
  return parts.join(' ');
}

/** A name that begins with a dash would be read as the next option, unless `=` joins it to its flag. */
export function variantFlag(name: string): string {
  return `--variant${name.startsWith('-') ? '=' : ' '}${quotedText(name)}`;
}

/** Turns a stored command that replays a seed into one that opens it in the player. An inline scenario has none. */
export function viewCommand(replay: string): string | null {
  const start = `${PROGRAM} replay `;
  return replay.startsWith(start) ? `${PROGRAM} view ${replay.slice(start.length)} --open` : null;
}

/** Returns the shell command that replays a saved seed or schedule. */
export function replayFileCommand(file: string): string {
  return `${PROGRAM} replay ${quoted(file)}`;
}

const system = (globalThis as { process?: { platform?: string; env?: Readonly<Record<string, unknown>> } }).process;

/** Whether commands are pasted into cmd or PowerShell. Git Bash sets MSYSTEM. */
export function hasWindowsShell(): boolean {
  return system?.platform === 'win32' && system.env?.['MSYSTEM'] === undefined;
}

/** Returns the shell command that copies a file. The `copy` of cmd takes a forward slash for an option. */
export function copyCommand(from: string, to: string): string {
  if (!hasWindowsShell()) return `cp ${quoted(from)} ${quoted(to)}`;
  const paths = [from, to].map((path) => quotedText(path.replaceAll('/', '\\')));
  // Outside quotes, `copy` also splits a name at `+` and `=`.
  return `copy ${paths.map((path) => (/^[^"']*[+=]/.test(path) ? `"${path}"` : path)).join(' ')}`;
}

/** Quotes a path or a `name=value` for the shell. A Windows path gets forward slashes, which every shell leaves alone. */
export function quoted(word: string): string {
  const isWindowsPath = system?.platform === 'win32' && !word.includes('=');
  return quotedText(isWindowsPath ? word.replaceAll('\\', '/') : word);
}

/**
 * Quotes one word for the shell. Double quotes are preferred, because POSIX shells, PowerShell and cmd treat them
 * alike. Single quotes are used if a POSIX shell would expand the contents. Control characters are written as
 * `$'\U0000001b'`, which bash, zsh and recent POSIX shells understand.
 */
export function quotedText(word: string): string {
  if (hasWindowsShell() && visible(word) === word) return quotedForWindows(word);
  if (/^(?!=)[\w@%+=:,./-]+$/.test(word)) return word;
  if (visible(word) !== word) return `$'${[...word].map(escapedCharacter).join('')}'`;
  if (!/["$`\\!]/.test(word)) return `"${word}"`;
  return `'${word.replaceAll("'", `'\\''`)}'`;
}

/** No quoting protects `$` and the backtick in both cmd and PowerShell, so those are quoted for PowerShell. */
function quotedForWindows(word: string): string {
  if (/^[\w%+=:./-]+$/.test(word)) return word;
  if (/[$`]/.test(word)) return `'${word.replaceAll("'", "''")}'`;
  return `"${word.replace(/\\+(?="|$)/g, '$&$&').replaceAll('"', '""')}"`;
}

function escapedCharacter(character: string): string {
  if (character === '\\' || character === "'") return `\\${character}`;
  if (visible(character) === character) return character;
  return `\\U${character.codePointAt(0)!.toString(16).padStart(8, '0')}`;
}
