// Stored files write the home directory as `~`, because its path usually has the user's name.
import { homedir } from 'node:os';

/** Returns the home directory, or null if it says nothing about the user, as `/` does in a container. */
export function privateHome(): string | null {
  const home = homedir().replace(/\/$/, '');
  return /^\/[\w./ -]+$/.test(home) ? home : null;
}

/** A path in a URL, or in an HTTP request such as `GET /root/a`, is not a path on this machine. */
const START_OF_WORD = String.raw`(?<![\w./~-]|\b(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) )`;
/** In JSON, the character before a path at the start of a line is the `n` of an escape. */
const START_OF_PATH = String.raw`(?:${START_OF_WORD}|(?<=\\[nrt]|file://))`;
/** The path goes on, or the word ends. A full stop ends it only if no further part of a name follows. */
const END_OF_HOME = String.raw`(?=/|\.?(?:[\s"'\x60\\,;:)\]}<&|]|$))`;

export function withoutHome(text: string): string {
  const home = privateHome();
  if (home === null) return text;
  // The class name of a JUnit case is a path with underscores for dots.
  const masked = text.replaceAll(`classname="${home.replaceAll('.', '_')}/`, 'classname="~/');
  if (!masked.includes(home)) return masked;
  return masked.replace(new RegExp(`${START_OF_PATH}${home.replaceAll('.', '\\.')}${END_OF_HOME}`, 'g'), '~');
}

/** Expands a path that `withoutHome` has shortened. */
export function withHome(path: string): string {
  return path === '~' || path.startsWith('~/') ? homedir() + path.slice(1) : path;
}
