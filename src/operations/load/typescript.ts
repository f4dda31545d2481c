// TypeScript is compiled with esbuild, because Node's own type stripping rejects enums and parameter properties.
import { readFileSync } from 'node:fs';
import module, { type LoadHookSync, type ResolveHookSync } from 'node:module';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TransformFailure } from 'esbuild';
import { loadEsbuild } from '../../io/build-tools.ts';
import { isFile } from '../../io/files.ts';
import { importedFile } from '../../io/imports.ts';

/** Matches the URL of a user's TypeScript file. */
const TYPESCRIPT = /^file:(?!.*\/node_modules\/)[^?]*\.m?ts(\?|$)/;

let esbuild: ReturnType<typeof loadEsbuild> | null = null;

/** Enables importing TypeScript until the process exits. */
export function enableTypeScript(): void {
  if (esbuild !== null) return;
  esbuild = loadEsbuild();
  // Stack traces must give the lines of the user's file.
  process.setSourceMapsEnabled(true);
  module.registerHooks({ resolve, load });
}

const resolve: ResolveHookSync = (specifier, context, next) => {
  const { parentURL = '' } = context;
  if (!TYPESCRIPT.test(parentURL) || !/^\.\.?\//.test(specifier)) return next(specifier, context);
  const file = importedFile(specifier, fileURLToPath(parentURL));
  if (!/\.m?ts$/.test(file) || !isFile(file)) return next(specifier, context);
  // The specifier stays relative, because `require` does not accept a URL.
  return next(specifier.slice(0, specifier.lastIndexOf('/') + 1) + basename(file), context);
};

const load: LoadHookSync = (url, context, next) => {
  if (!TYPESCRIPT.test(url)) return next(url, context);
  const file = fileURLToPath(url);
  const text = readFileSync(file, 'utf8');
  // CommonJS is left to Node, but only after it has compiled, because Node's syntax errors give no position.
  const source = compile(text, basename(file));
  return /^\s*(import|export)\b/m.test(text) ? { format: 'module', source, shortCircuit: true } : next(url, context);
};

function compile(text: string, sourcefile: string): string {
  try {
    return esbuild!.transformSync(text, { loader: 'ts', sourcefile, sourcemap: 'inline' }).code;
  } catch (error) {
    const first = (error as TransformFailure).errors?.[0];
    if (first?.location == null) throw error;
    throw new SyntaxError(`${first.text} (${sourcefile}:${first.location.line}:${first.location.column + 1})`);
  }
}
