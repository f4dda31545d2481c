import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';

const MAX_AGE_MS = 14 * 24 * 3_600_000;

/** A folder of the cache: for what async programs need, for the results of `prepare`, or for the probes of hunts. */
type Area = 'async' | 'prepared' | 'probes';

const directory = (area: Area) => join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'splitbrain', area);
const pathOf = (key: string, area: Area) =>
  join(directory(area), createHash('sha256').update(key).digest('hex').slice(0, 32));

/** Returns what an earlier command has stored under this key, or null. */
export function readCached(key: string, area: Area = 'async'): Buffer | null {
  try {
    return readFileSync(pathOf(key, area));
  } catch {
    return null;
  }
}

/** Stores data for later commands, and removes old entries. Commands also work if the cache is not writable. */
export function writeCached(key: string, data: string | Uint8Array, area: Area = 'async'): void {
  try {
    mkdirSync(directory(area), { recursive: true });
    const temporary = `${pathOf(key, area)}.${process.pid}`;
    writeFileSync(temporary, data);
    renameSync(temporary, pathOf(key, area));
    for (const path of readdirSync(directory(area)).map((name) => join(directory(area), name)))
      if (Date.now() - statSync(path).mtimeMs > MAX_AGE_MS) rmSync(path);
  } catch {}
}

/** Returns a text that changes whenever one of the files does. */
export function stampOf(files: readonly string[]): string {
  const stamps = files.map((file) => statSync(file, { throwIfNoEntry: false }));
  return stamps.map((found) => found && `${found.ctimeMs}:${found.size}`).join();
}
