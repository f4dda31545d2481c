import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { transformSync } from 'esbuild';
import type { Plugin } from 'vitest/config';

const root = resolve(import.meta.dirname, '..');
const source = join(root, 'src');
const compiled = join(root, '.builds', 'test-source');

/**
 * Makes Node load src/ itself, from files whose types have been removed. Vitest's module runner turns every use of an
 * import into a getter call, which makes simulations much slower. Tests that mock a module cannot use this plugin.
 */
export function nativeSource(): Plugin {
  return {
    name: 'native-source',
    enforce: 'pre',
    config() {
      compileChangedFiles();
      return { test: { server: { deps: { external: [/\.builds\/test-source\//] } } } };
    },
    resolveId(specifier, importer) {
      if (importer === undefined || !specifier.startsWith('.')) return null;
      const file = relative(source, resolve(dirname(importer), specifier));
      return file.startsWith('..') ? null : join(compiled, file);
    },
  };
}

function compileChangedFiles(): void {
  for (const file of readdirSync(source, { recursive: true, encoding: 'utf8' })) {
    if (!file.endsWith('.ts') || file.endsWith('.d.ts')) continue;
    const [from, to] = [join(source, file), join(compiled, file.replace(/ts$/, 'js'))];
    if (existsSync(to) && statSync(to).mtimeMs > statSync(from).ctimeMs) continue;
    const { code } = transformSync(readFileSync(from, 'utf8'), {
      loader: 'ts',
      sourcefile: from,
      sourcemap: 'inline',
      tsconfigRaw: { compilerOptions: { useDefineForClassFields: false, verbatimModuleSyntax: true } },
    });
    mkdirSync(dirname(to), { recursive: true });
    // Another test run may be loading the file.
    writeFileSync(`${to}.${process.pid}`, code);
    renameSync(`${to}.${process.pid}`, to);
  }
}
