import { readFileSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import type { GoBuild } from '../../../core/protocol/definition.ts';
import { userCode } from '../../../io/process-state.ts';
import { tuneWebAssembly } from '../../../io/v8.ts';
import type { GoTarget } from '../../servers/options.ts';
import { problemWithNativePrograms } from '../../shared/node/platforms.ts';
import { compileGo, UnsupportedModule } from '../go-module.ts';
import { InstancePool } from '../instance.ts';
import { buildGoPackage, digestOf } from './go-build.ts';
import { isGoPackage } from './go-sources.ts';
import { BuildError, CompileError, type GoPackage } from './go-tool.ts';

/** A compiled Go program. */
export interface LoadedModule {
  pool(): InstancePool;
  readonly path: string;
  /** A hash of the binary. */
  readonly digest: string;
}

/** A Go program that has been built for Linux. */
export interface LoadedExecutable {
  readonly path: string;
  readonly digest: string;
}

type Loaded = LoadedModule | LoadedExecutable;

/** The latest result for each path, and what it was computed from. A string is the reason why the program cannot run. */
const loaded = new Map<string, { readonly version: string; readonly result: Loaded | string }>();

/**
 * Loads a WebAssembly file or a Go package. A package is built once until `reloadProtocols` is called, and workers use
 * the binary that their parent built.
 *
 * @returns the module, or the rest of a sentence that explains why the path cannot be run
 */
export function loadModule(path: string, build: GoBuild): LoadedModule | string {
  if (isGoPackage(path)) return loadPackage({ directory: path, name: '.' }, build);
  const { mtimeMs, size } = statSync(path);
  return loadOnce(path, `${mtimeMs} ${size}`, () => {
    const binary = readFileSync(path);
    const pool = new InstancePool(compileGo(binary));
    return { pool: () => pool, path, digest: digestOf(binary) };
  });
}

function loadPackage(source: GoPackage, build: GoBuild): LoadedModule | string {
  const key = `${build} ${source.directory} ${source.name}`;
  return loadOnce(key, `${userCode.revision}`, () => {
    userCode.goBuilds[key] ??= buildGoPackage(source, build);
    return moduleIn(userCode.goBuilds[key], build);
  });
}

/** Loads a Go server. Without a target, it is built for Linux if it does not compile to WebAssembly. */
export function loadServer(source: GoPackage, target: GoTarget | undefined): Loaded | string {
  const key = `server ${target} ${source.directory} ${source.name}`;
  return loadOnce(key, `${userCode.revision}`, (): Loaded => {
    userCode.goBuilds[key] ??= buildServer(source, target);
    const path = userCode.goBuilds[key];
    return path.endsWith('.wasm') ? moduleIn(path, 'sockets') : { path, digest: basename(path, '.elf') };
  });
}

function buildServer(source: GoPackage, target: GoTarget | undefined): string {
  try {
    if (target !== 'native') return buildGoPackage(source, 'sockets');
  } catch (error) {
    if (!(error instanceof CompileError) || target === 'wasm' || problemWithNativePrograms() !== null) throw error;
  }
  return buildGoPackage(source, 'native');
}

function moduleIn(file: string, build: GoBuild): LoadedModule {
  // Compiling a large module takes a second, and a process that only starts workers does not need it.
  let pool: InstancePool | null = null;
  const compile = () => {
    if (build === 'sockets') tuneWebAssembly();
    return new InstancePool(compileGo(readFileSync(file)));
  };
  return { pool: () => (pool ??= compile()), path: file, digest: basename(file, '.wasm') };
}

function loadOnce<Result extends Loaded>(key: string, version: string, load: () => Result): Result | string {
  if (loaded.get(key)?.version !== version) loaded.set(key, { version, result: resultOf(load) });
  return loaded.get(key)!.result as Result | string;
}

function resultOf(load: () => Loaded): Loaded | string {
  try {
    return load();
  } catch (error) {
    if (error instanceof BuildError || error instanceof UnsupportedModule) return error.message;
    if ((error as NodeJS.ErrnoException).syscall !== undefined) return `cannot be loaded: ${(error as Error).message}`;
    throw error;
  }
}
