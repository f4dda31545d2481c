import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { compileGo, isWebAssembly, UnsupportedModule } from '../../../hosts/wasm/go-module.js';
import { InstancePool } from '../../../hosts/wasm/instance.js';
import { userCode } from '../../load/load-settings.js';
import { BuildError, buildGoPackage, digestOf } from './go-build.js';
import { isGoPackage } from './go-sources.js';

/** A compiled Go program. */
export interface LoadedModule {
  readonly pool: InstancePool;
  /** A hash of the binary. */
  readonly digest: string;
}

/** The latest result for each path, and what it was computed from. A string is the reason why the program cannot run. */
const loaded = new Map<string, { readonly version: string; readonly result: LoadedModule | string }>();

/** Whether a path names a WebAssembly file or a Go package, and not a native program. */
export function runsAsWebAssembly(path: string): boolean {
  if (isGoPackage(path)) return true;
  try {
    if (!statSync(path).isFile()) return false;
    const file = openSync(path, 'r');
    const beginning = new Uint8Array(4);
    readSync(file, beginning);
    closeSync(file);
    return isWebAssembly(beginning) || /\.wasm$/i.test(path);
  } catch {
    return false;
  }
}

/**
 * Loads a WebAssembly file or a Go package. A package is built once until `reloadProtocols` is called, and workers use
 * the binary that their parent built.
 *
 * @returns the module, or the rest of a sentence that explains why the path cannot be run
 */
export function loadModule(path: string): LoadedModule | string {
  const isPackage = isGoPackage(path);
  const { mtimeMs, size } = statSync(path);
  const version = isPackage ? `${userCode.revision}` : `${mtimeMs} ${size}`;
  if (loaded.get(path)?.version !== version) loaded.set(path, { version, result: load(path, isPackage) });
  return loaded.get(path)!.result;
}

function load(path: string, isPackage: boolean): LoadedModule | string {
  try {
    if (isPackage) userCode.goBuilds[path] ??= buildGoPackage(path);
    const binary = readFileSync(isPackage ? userCode.goBuilds[path]! : path);
    return { pool: new InstancePool(compileGo(binary)), digest: digestOf(binary) };
  } catch (error) {
    if (error instanceof BuildError || error instanceof UnsupportedModule) return error.message;
    if ((error as NodeJS.ErrnoException).syscall !== undefined) return `cannot be loaded: ${(error as Error).message}`;
    throw error;
  }
}
