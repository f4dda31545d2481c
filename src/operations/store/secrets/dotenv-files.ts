import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import type { Secret } from '../../../core/base/text/secrets.ts';
import { isFile } from '../../../io/files.ts';

const DOTENV = /^\.env(\.(?!example$|sample$|template$).+)?$/;
/** Node ends an unquoted value at any `#`, whereas a shell and Docker keep one that follows no space. */
const WITH_HASH = /^(?:export +)?(\w+)=([^\s"'`#]+#\S+)/gm;

/** Returns the variables of the `.env` files in some directories and their parents in the project, the nearest first. */
export function dotenvVariables(directories: readonly string[]): readonly Secret[] {
  return [...new Set(directories.flatMap((directory) => withParents(resolve(directory))))].flatMap(variablesIn);
}

function withParents(directory: string): readonly string[] {
  const parent = dirname(directory);
  const isTop = [directory, homedir()].includes(parent) || existsSync(join(directory, '.git'));
  return isTop ? [directory] : [directory, ...withParents(parent)];
}

function variablesIn(directory: string): readonly Secret[] {
  const files = orNothing(() => readdirSync(directory))
    .filter((name) => DOTENV.test(name))
    .map((name) => join(directory, name));
  return files
    .filter(isFile)
    .sort()
    .flatMap((file) => orNothing(() => variablesInText(readFileSync(file, 'utf8'))));
}

function variablesInText(text: string): readonly Secret[] {
  const ofNode = Object.entries(parseEnv(text)).map(([name, value = '']) => ({ name, value }));
  const ofShell = Array.from(text.matchAll(WITH_HASH), (match) => ({ name: match[1]!, value: match[2]! }));
  return [...ofNode, ...ofShell];
}

/** A program cannot read what this process cannot read, so it cannot leak it either. */
function orNothing<Item>(read: () => readonly Item[]): readonly Item[] {
  try {
    return read();
  } catch {
    return [];
  }
}
