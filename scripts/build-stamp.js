// Skips a build whose inputs and outputs are the same as after the previous build.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const INPUTS = [
  ...['bin', 'lessons', 'scenarios', 'schema/report.json', 'scripts', 'src', 'web'],
  ...['LICENSE', 'package.json', 'package-lock.json', 'tsconfig.json', 'tsconfig.build.json'],
];

/**
 * @param {string} path
 * @returns {string[]}
 */
export function filesAt(path) {
  if (!existsSync(path)) return [];
  if (!statSync(path).isDirectory()) return [path];
  const names = readdirSync(path).sort();
  return names.flatMap((name) => filesAt(join(path, name)));
}

/**
 * @param {string} root
 * @param {readonly string[]} paths
 */
export function digestOf(root, paths) {
  const hash = createHash('sha1');
  for (const file of paths.flatMap((path) => filesAt(join(root, path)))) hash.update(file).update(readFileSync(file));
  return hash.digest('hex');
}

/**
 * @param {string} root
 * @param {'code' | 'types'} part
 */
function outputsOf(root, part) {
  if (part === 'types') return ['dist/types'];
  const names = existsSync(join(root, 'dist')) ? readdirSync(join(root, 'dist')).sort() : [];
  return [...names.filter((name) => name !== 'types').map((name) => join('dist', name)), 'schema/scenario.json'];
}

/**
 * @param {string} root
 * @param {'code' | 'types'} part
 * @param {() => Promise<unknown>} build
 */
export async function unlessBuilt(root, part, build) {
  const file = join(root, '.builds', `${part}-stamp`);
  // The inputs are read first, so that an edit during the build causes another build.
  const inputs = digestOf(root, INPUTS);
  // The bytecode cache suits only the Node that wrote it.
  const platform = [process.version, process.platform, process.arch];
  const stamp = () => [...platform, inputs, digestOf(root, outputsOf(root, part))].join(' ');
  if (existsSync(file) && readFileSync(file, 'utf8') === stamp()) return;
  await build();
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, stamp());
}
