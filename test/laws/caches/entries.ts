import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Returns the paths of the files in a cache. */
export function entriesIn(cache: string): readonly string[] {
  const paths = readdirSync(cache, { recursive: true, encoding: 'utf8' }).map((name) => join(cache, name));
  return paths.filter((path) => statSync(path).isFile());
}

/** Ways to damage an entry. */
export const damages: Readonly<Record<string, (path: string) => void>> = {
  empty: (path) => truncateSync(path),
  'cut in half': (path) => truncateSync(path, Math.floor(statSync(path).size / 2)),
  'changed in one bit'(path) {
    const bytes = readFileSync(path);
    bytes[Math.floor(bytes.length / 2)]! ^= 1;
    writeFileSync(path, bytes);
  },
  'other JSON': (path) => writeFileSync(path, '{}'),
  'a directory'(path) {
    rmSync(path);
    mkdirSync(path);
  },
};
