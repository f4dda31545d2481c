// Builds dist/types/: the declarations that the package's exports can reach.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { withCompiledImports } from './compiled-imports.js';
import { root } from './root.js';

const published = join(root, 'dist', 'types');
/** The compiler declares every module that the exports run, although their types name few of them. */
const compiled = join(root, '.builds', 'types');

/** A comment may show an import as an example. */
const DOC_COMMENT = /^\s*\/\*\*.*?\*\//gms;
const RELATIVE_IMPORT = /\b(?:from |import |import\(|declare module )['"](\.[^'"]*)\.ts['"]/g;

export async function buildTypes() {
  rmSync(compiled, { recursive: true, force: true });
  await compile();
  rmSync(published, { recursive: true, force: true });
  for (const file of reachableFiles()) publish(file);
}

function publish(file) {
  const target = join(published, file);
  mkdirSync(dirname(target), { recursive: true });
  writeFileSync(target, withCompiledImports(readFileSync(join(compiled, file), 'utf8')));
}

async function compile() {
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  // The other steps occupy the other cores, and collecting garbage would take a third of the compiler's time.
  const child = spawn(process.execPath, [compiler, '-p', 'tsconfig.build.json', '--singleThreaded'], {
    env: { GOGC: 'off', GOMEMLIMIT: '1GiB', ...process.env },
    cwd: root,
    stdio: 'inherit',
  });
  const [code] = await once(child, 'exit');
  if (code !== 0) throw new Error('The compiler could not write the type declarations.');
}

function reachableFiles() {
  const { exports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const entries = Object.values(exports).flatMap(({ types }) => types ?? []);
  const files = new Set(entries.map((entry) => relative(published, join(root, entry))));
  // The loop also visits the files that it adds.
  for (const file of files) {
    const code = readFileSync(join(compiled, file), 'utf8').replace(DOC_COMMENT, '');
    for (const [, path] of code.matchAll(RELATIVE_IMPORT)) files.add(join(dirname(file), `${path}.d.ts`));
  }
  return files;
}
