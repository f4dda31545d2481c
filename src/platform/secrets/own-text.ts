// Recognises the text that splitbrain itself writes. Masking it would break the file that contains it.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { packageRoot } from '../../environment/package-root.js';

const WORD = /^[a-z_-]+$/;

/** Each part is read on first use. */
const built: { player?: Buffer; code?: readonly Buffer[] } = {};

/** Every HTML report contains the player. */
export function isInPlayer(value: string): boolean {
  const file = join(packageRoot(), 'dist/web/player.html');
  built.player ??= existsSync(file) ? readFileSync(file) : Buffer.alloc(0);
  return built.player.includes(value);
}

/** Such a word may be the name of a metric or of a field in a report, as `failures` is in JUnit's XML. */
export function isOwnWord(value: string): boolean {
  if (!WORD.test(value)) return false;
  const directory = join(packageRoot(), 'dist/chunks');
  built.code ??= (existsSync(directory) ? readdirSync(directory) : [])
    .filter((name) => name.endsWith('.js'))
    .map((name) => readFileSync(join(directory, name)));
  return built.code.some((code) => code.includes(value));
}
