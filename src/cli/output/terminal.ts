import { fstatSync } from 'node:fs';
import { forStoring } from '../../core/base/text/commands.ts';
import { harmless, visibleLines, withoutCommands, withoutPaint } from '../../core/base/text/display.ts';
import { withoutSecrets } from '../../core/base/text/secrets.ts';
import { OutputError, writeAll } from '../../io/write-all.ts';
import type { Reporter } from '../../report/reporters/reporter.ts';
import { exitCode } from '../exit-code.ts';

/** The value of `--color` or `--no-color`, or undefined if neither was given. */
export type ColourChoice = boolean | undefined;

/**
 * Decides whether to use colour. The order of precedence is the flags, `NO_COLOR`, `FORCE_COLOR`, and whether standard
 * output is a terminal. An empty variable counts as unset.
 */
export function decideColour(
  choice: ColourChoice,
  environment: Readonly<Record<string, string | undefined>>,
  isTerminal: boolean,
): boolean {
  if (choice !== undefined) return choice;
  if (environment.NO_COLOR) return false;
  const force = environment.FORCE_COLOR;
  if (force) return force !== '0' && force !== 'false';
  return isTerminal && environment.TERM !== 'dumb';
}

let colourChoice: ColourChoice;

/** Remembers the colour flags, which also apply to standard error. */
export function chooseColour(choice: ColourChoice): void {
  colourChoice = choice;
}

/** Text is painted for standard output, but standard error may be redirected on its own. */
export function forStandardError(text: string): string {
  return decideColour(colourChoice, process.env, process.stderr.isTTY === true) ? text : withoutPaint(text);
}

/** Whether standard error understands the escape sequence that erases a line. */
export function canRedraw(): boolean {
  return process.stderr.isTTY === true && process.env.TERM !== 'dumb';
}

/** Returns the width available for a report. */
export function columnsOf(stream: { readonly isTTY?: boolean; readonly columns?: number }): number {
  return stream.isTTY && stream.columns ? Math.max(60, stream.columns) : 80;
}

export type StandardStream = NodeJS.WriteStream & { readonly fd: number };

/**
 * Writes to standard output or standard error. If the output is redirected to a file, this function bypasses Node's
 * stream, which treats a partial write to a nearly full disk as a success.
 * @returns whether the stream is ready for more data
 * @throws OutputError if standard output is a file and the write is incomplete
 */
export function writeTo(stream: StandardStream, text: string): boolean {
  if (stream !== process.stdout || !isPlainFile(stream)) return stream.write(text);
  try {
    writeAll(stream.fd, text);
  } catch (error) {
    throw new OutputError('standard output', (error as Error).message);
  }
  return true;
}

/** Returns true for a file or device that is not a terminal or pipe. */
function isPlainFile({ fd, isTTY }: StandardStream): boolean {
  try {
    const stats = fstatSync(fd);
    return stats.isFile() || (stats.isCharacterDevice() && !isTTY);
  } catch {
    return false;
  }
}

/** Prints a result to standard output, with a trailing newline. */
export function print(text: string): void {
  writeTo(process.stdout, forPeople(withoutSecrets(text.endsWith('\n') ? text : `${text}\n`)));
}

/** Prints file contents to standard output. The contents are written verbatim unless the output is a terminal. */
export function printFile(text: string): void {
  const whole = text.endsWith('\n') ? text : `${text}\n`;
  writeTo(process.stdout, process.stdout.isTTY ? forPeople(whole) : whole);
}

let hasStatusLine = false;

/** Draws the progress line on standard error, if `canRedraw` allows it. Passing null removes the line. */
export function statusLine(line: string | null): void {
  if (!canRedraw() || (line === null && !hasStatusLine)) return;
  hasStatusLine = line !== null;
  process.stderr.write(`\r\u001b[K${line?.slice(0, process.stderr.columns - 1) ?? ''}`);
}

/** Prints progress or a diagnostic to standard error. Escape sequences are preserved only if `isPainted` is set. */
export function warn(text: string, isPainted = false): void {
  statusLine(null);
  const safe = isPainted ? forStandardError(text) : visibleLines(text);
  process.stderr.write(forPeople(withoutSecrets(safe.endsWith('\n') ? safe : `${safe}\n`)));
}

/** Neutralises terminal escape sequences and CI workflow commands, which files and messages could otherwise inject. */
function forPeople(text: string): string {
  return process.env.GITHUB_ACTIONS ? withoutCommands(harmless(text)) : harmless(text);
}

/** Prepares a report for a standard stream. */
export function forStream(text: string, { isForPeople }: Reporter): string {
  return isForPeople ? forPeople(text) : text;
}

/** Builds a part of a report. Only plain text on a standard stream is read here: the rest is passed on or stored. */
export function buildFor<Part>({ isForPeople, extension }: Reporter, file: string | null, build: () => Part): Part {
  return file === null && isForPeople && extension === 'txt' ? build() : forStoring(build);
}

/**
 * Ignores a closed pipe (`| head`) and discards further output. Any other error on standard output, such as a full
 * disk, ends the process, because results would be lost. Errors on standard error are ignored.
 */
export function ignoreBrokenPipes(): void {
  process.stderr.on('error', () => {});
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // EIO: the terminal was closed.
    if (error.code === 'EPIPE' || error.code === 'EOF' || error.code === 'EIO') return;
    warn(`error: Cannot write standard output: ${error.message}.`);
    process.exit(exitCode.internal);
  });
}
