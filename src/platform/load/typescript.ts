import type * as Files from 'node:fs';
import { readFileSync } from 'node:fs';
import module from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Esbuild from 'esbuild';
import { checkInstallation } from '../../environment/build-tools.js';
import { HOOKS_NEED_THREAD, type Next, registerHooks } from './module-hooks.js';

// TypeScript is compiled with esbuild on every version of Node, because Node's own type stripping rejects enums and
// parameter properties. As a result, the same files load on every version.

/** Whether Node strips types itself (22.18 or later). Our Node type declarations predate this feature. */
function loadsTypeScript(): boolean {
  return Boolean((process.features as { readonly typescript?: unknown }).typescript);
}

/** Whether hooks can leave a TypeScript file to Node. */
export function stripsTypes(): boolean {
  return loadsTypeScript() && !HOOKS_NEED_THREAD;
}

let isEnabled = false;
let hasTsx = false;

/** Whether the hooks of the user's tsx are registered. */
export function usesTsx(): boolean {
  return hasTsx;
}

/** Enables importing TypeScript. Before Node 22.18, the user's `tsx` is preferred, because it reads tsconfig.json. */
export async function enableTypeScript(directory: string): Promise<void> {
  const tsx = loadsTypeScript() ? null : (tsxFrom(directory) ?? tsxFrom(process.cwd()));
  if (tsx !== null) {
    const { register }: { register: () => unknown } = await import(pathToFileURL(tsx).href);
    if (!hasTsx) register();
    hasTsx = true;
    return;
  }
  if (isEnabled) return;
  checkInstallation();
  isEnabled = true;
  // Stack traces must give the lines of the user's file.
  process.setSourceMapsEnabled(true);
  registerHooks(createHooks, stripsTypes());
}

function createHooks(hasNativeSupport: boolean, loadPackage: NodeJS.Require): object {
  const files: typeof Files = loadPackage('node:fs');
  const typeScript = /^file:(?!.*\/node_modules\/)[^?]*\.m?ts(\?|$)/;
  return {
    /** Repeats the rule of `importedFile`, because the hooks thread cannot import it. */
    resolve(specifier: string, context: { readonly parentURL?: string }, next: Next<unknown>) {
      const { parentURL = '' } = context;
      if (!typeScript.test(parentURL) || !/^\.\.?\//.test(specifier)) return next(specifier, context);
      const names = [specifier.replace(/(\.m?)js$/, '$1ts'), specifier, `${specifier}.ts`];
      return next(names.find((name) => files.existsSync(new URL(name, parentURL))) ?? specifier, context);
    },
    load(url: string, context: object, next: Next<{ readonly format?: string }>) {
      if (!typeScript.test(url)) return next(url, context);
      const file = new URL(url);
      const text = files.readFileSync(file, 'utf8');
      const sourcefile = file.pathname.replace(/.*\//, '');
      try {
        const { transformSync } = loadPackage('esbuild') as typeof Esbuild;
        const { code } = transformSync(text, { loader: 'ts', sourcefile, sourcemap: 'inline' });
        // CommonJS is left to Node, but only after it has compiled, because Node's syntax errors give no place.
        if (hasNativeSupport && !/^\s*(import|export)\b/m.test(text)) return next(url, context);
        return { format: 'module', source: code, shortCircuit: true };
      } catch (error) {
        const first = (error as Esbuild.TransformFailure).errors?.[0];
        if (first?.location == null) throw error;
        throw new SyntaxError(`${first.text} (${sourcefile}:${first.location.line}:${first.location.column + 1})`);
      }
    },
  };
}

/** The ES module of tsx's API. `require.resolve` would give the CommonJS build, which cannot register hooks. */
function tsxFrom(directory: string): string | null {
  try {
    const manifest = module.createRequire(join(directory, 'any.js')).resolve('tsx/package.json');
    const { exports } = JSON.parse(readFileSync(manifest, 'utf8'));
    return join(manifest, '..', exports['./esm/api'].import.default);
  } catch {
    return null;
  }
}
