import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

const MAX_AGE_MS = 14 * 24 * 3_600_000;
/** Part of every entry's name. Releases share the cache, and must not read entries that were stored by other rules. */
const FORMAT = 2;
const NAME_LENGTH = 32;
const CHECKSUM_BYTES = 32;

/** A folder of the cache: for what async programs need, Go builds, the results of `prepare`, or those of probes. */
type Area = 'async' | 'go' | 'prepared' | 'probes';

/** Returns the absolute path of the entry for a key. */
export function cachePathOf(key: string, area: Area): string {
  const name = createHash('sha256').update(`${FORMAT} `).update(key).digest('hex').slice(0, NAME_LENGTH);
  return resolve(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'splitbrain', area, name);
}

/** Returns what an earlier command has stored under this key, or null if the entry is missing or damaged. */
export function readCached(key: string, area: Area = 'async'): Buffer | null {
  try {
    const path = cachePathOf(key, area);
    const stored = readFileSync(path);
    const data = stored.subarray(CHECKSUM_BYTES);
    return checksumOf(path, data).equals(stored.subarray(0, CHECKSUM_BYTES)) ? data : null;
  } catch {
    return null;
  }
}

/** Stores data for later commands, and removes old entries. Commands also work if the cache is not writable. */
export function writeCached(key: string, data: string | Uint8Array, area: Area = 'async'): void {
  try {
    const path = cachePathOf(key, area);
    const temporary = `${path}.${process.pid}`;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(temporary, checksumOf(path, data));
    writeFileSync(temporary, data, { flag: 'a' });
    replaceEntry(path, temporary);
    removeOldEntries(dirname(path));
  } catch {}
}

/** Moves a finished file into the cache, whatever is in its place. */
export function replaceEntry(path: string, finished: string): void {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory()) rmSync(path, { recursive: true });
  renameSync(finished, path);
}

/** The checksum covers the entry's name, so that the contents of another entry are refused too. */
function checksumOf(path: string, data: string | Uint8Array): Buffer {
  return createHash('sha256').update(path.slice(-NAME_LENGTH)).update(data).digest();
}

/** A folder may have thousands of entries, so a process looks through it only once. */
const cleanedFolders = new Set<string>();

function removeOldEntries(directory: string): void {
  if (cleanedFolders.has(directory)) return;
  cleanedFolders.add(directory);
  for (const path of readdirSync(directory).map((name) => join(directory, name)))
    if (Date.now() - statSync(path).mtimeMs > MAX_AGE_MS) rmSync(path);
}
