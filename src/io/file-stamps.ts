// A cache must stamp a file before it uses the file. Otherwise, a save in between gives an old result the new stamp.
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';

/** Larger files are costly to read in every command, and are not saved in quick succession. */
const LARGEST_HASHED_BYTES = 2 ** 20;

/** Returns a text that changes with the time or the size of a file. */
export function stampOf(file: string): string {
  return describe(file, false);
}

/** Like `stampOf`, but also covers the contents, because some file systems give two quick saves the same time. */
export function fingerprintOf(file: string): string {
  return describe(file, true);
}

function describe(file: string, withContents: boolean): string {
  try {
    const stats = statSync(file);
    if (!stats.isFile()) return 'not a file';
    const stamp = `${stats.ctimeMs} ${stats.mtimeMs} ${stats.size}`;
    if (!withContents || stats.size > LARGEST_HASHED_BYTES) return stamp;
    return `${stamp} ${createHash('sha256').update(readFileSync(file)).digest('hex')}`;
  } catch {
    return 'unreadable';
  }
}
