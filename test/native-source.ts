import { existsSync, mkdirSync, readdirSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { buildSync } from 'esbuild';
import type { Plugin } from 'vitest/config';
import { withCompiledImports } from '../scripts/compiled-imports.js';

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
      return file.startsWith('..') ? null : join(compiled, file.replace(/\.ts$/, '.js'));
    },
  };
}

function compileChangedFiles(): void {
  const changed = readdirSync(source, { recursive: true, encoding: 'utf8' }).filter(needsCompiling);
  if (changed.length === 0) return;
  const { outputFiles } = buildSync({
    entryPoints: changed.map((file) => join(source, file)),
    outbase: source,
    outdir: compiled,
    write: false,
    platform: 'node',
    sourcemap: 'inline',
    sourcesContent: false,
    tsconfigRaw: { compilerOptions: { useDefineForClassFields: false, verbatimModuleSyntax: true } },
  });
  for (const { path, text } of outputFiles) {
    mkdirSync(dirname(path), { recursive: true });
    // Another test run may be loading the file.
    writeFileSync(`${path}.${process.pid}`, withCompiledImports(text));
    renameSync(`${path}.${process.pid}`, path);
  }
}

function needsCompiling(file: string): boolean {
  if (!file.endsWith('.ts') || file.endsWith('.d.ts')) return false;
  const output = join(compiled, file.replace(/ts$/, 'js'));
  return !existsSync(output) || statSync(output).mtimeMs <= statSync(join(source, file)).ctimeMs;
}
