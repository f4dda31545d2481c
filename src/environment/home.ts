// Stored files write the home directory as `~`, because its path usually has the user's name.
import { homedir } from 'node:os';

/** Returns the home directory, or null if it says nothing about the user, as `/` does in a container. */
export function privateHome(): string | null {
  const home = homedir().replace(/\/$/, '');
  return /^\/[\w./ -]+$/.test(home) ? home : null;
}

export function withoutHome(text: string): string {
  const home = privateHome();
  if (home === null || !text.includes(home)) return text;
  // A path in a URL, or in an HTTP request such as `GET /root/a`, is not a path on this machine.
  const start = String.raw`(?<![\w./~-]|[A-Z]{3} )`;
  return text.replace(new RegExp(`${start}${home.replaceAll('.', '\\.')}(?=/)`, 'g'), '~');
}

/** Expands a path that `withoutHome` has shortened. */
export function withHome(path: string): string {
  return path.startsWith('~/') ? homedir() + path.slice(1) : path;
}
