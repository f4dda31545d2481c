import module from 'node:module';
import { join } from 'node:path';
import type * as Acorn from 'acorn';
import type * as Walk from 'acorn-walk';
import type * as Esbuild from 'esbuild';
import type * as Scopes from 'eslint-scope';
import type * as Tsconfig from 'get-tsconfig';
import { UsageError } from '../core/options/usage-error.ts';
import { packageRoot } from './package-root.ts';

// The build tools are loaded from node_modules only when a program is bundled. These packages are large, and esbuild
// starts its own executable.
const packages = () => module.createRequire(join(packageRoot(), 'package.json'));
const load = (name: string) => packages()(name);

export const loadParser = (): typeof Acorn => load('acorn');
export const loadScopeAnalyser = (): typeof Scopes => load('eslint-scope');
export const loadTsconfigReader = (): typeof Tsconfig => load('get-tsconfig');
export const loadWalker = (): typeof Walk => load('acorn-walk');

export function loadEsbuild(): typeof Esbuild {
  checkInstallation();
  return load('esbuild');
}

/**
 * Repeats the work once if esbuild's process has died. A terminal sends Ctrl-C to that process too, and a command may
 * still have to load a program to report its results.
 */
export async function withEsbuildRestart<Result>(work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (!/The service (is no longer running|was stopped)/.test(String(error))) throw error;
    await loadEsbuild().stop();
    return work();
  }
}

/** @throws UsageError if esbuild has no executable for this platform */
export function checkInstallation(): void {
  const platform = `${process.platform}-${process.arch}`;
  const findPackage = () =>
    module.createRequire(packages().resolve('esbuild')).resolve(`@esbuild/${platform}/package.json`);
  // Starting esbuild is slower, but also finds an executable outside its usual package.
  if (succeeds(findPackage) || succeeds(() => load('esbuild').transformSync(''))) return;
  throw new UsageError(
    `The installed packages lack esbuild for ${platform}, probably because node_modules was copied from another platform.`,
    'Delete node_modules, and run npm install on this machine.',
  );
}

function succeeds(attempt: () => unknown): boolean {
  try {
    attempt();
    return true;
  } catch {
    return false;
  }
}
