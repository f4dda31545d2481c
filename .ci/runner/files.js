// @ts-check
// Lists the files of a checkout. All paths are relative to its root, and use forward slashes.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

/**
 * @param {string} root
 * @param {string[]} args
 */
function git(root, ...args) {
  return execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe', maxBuffer: 2 ** 28 });
}

/** @param {string} list names that each end with a zero byte */
const namesIn = (list) => list.split('\0').slice(0, -1);

/**
 * Returns every file that Git does not ignore.
 * @param {string} root
 */
export function sourceFiles(root) {
  return namesIn(git(root, 'ls-files', '-z', '--cached', '--others', '--exclude-standard'));
}

/**
 * Returns the files that were added, edited or removed since the branch left `base`, whether committed or not.
 * @param {string} root
 * @param {string} base
 */
export function changedFiles(root, base) {
  const edited = git(root, 'diff', '-z', '--name-only', '--no-renames', '--merge-base', base, '--');
  const untracked = git(root, 'ls-files', '-z', '--others', '--exclude-standard');
  return namesIn(edited + untracked);
}

/**
 * Returns the text of each test file and test helper, by path.
 * @param {string} root
 */
export function testSources(root) {
  const entries = readdirSync(join(root, 'test'), { recursive: true, encoding: 'utf8' });
  const files = entries
    .filter((name) => name.endsWith('.ts'))
    .map((name) => posix.join('test', ...name.split(/[\\/]/)));
  return new Map(files.map((file) => [file, readFileSync(join(root, file), 'utf8')]));
}

/**
 * Returns the group of a test file, or null for any other file.
 * @param {string} file
 */
export function groupOf(file) {
  if (!file.endsWith('.test.ts')) return null;
  return /\.(quick|long|programs|root)\.test\.ts$/.exec(file)?.[1] ?? 'unit';
}
