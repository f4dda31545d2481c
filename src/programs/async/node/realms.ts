import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import vm from 'node:vm';
import { readCached, writeCached } from '../../../io/cache.ts';
import { limitHeapGrowth } from '../../../io/v8.ts';
import { NotSimulatedError } from '../../shared/errors.ts';
import type { StartProcess } from '../guest/runtime.ts';
import type { ProgramCode } from '../guest/system.ts';
import { type Launch, PROGRAM_SCRIPT } from '../port.ts';
import { type Bundle, isLarge } from './bundle.ts';
import { bundleCoverage } from './bundle-coverage.ts';
import { runtimeDirectory } from './modules.ts';
import { Snapshot } from './snapshot.ts';

/** The runtime, as an expression whose value has the exports of guest/runtime.ts. */
export function runtimeCode(): string {
  return `(() => { 'use strict'; ${readFileSync(join(runtimeDirectory(), 'runtime.js'), 'utf8')}\nreturn runtime; })()`;
}

/** A `node:vm` context that contains the simulated globals and one user program. */
interface Realm {
  readonly start: StartProcess;
  readonly code: ProgramCode;
  readonly pristine: Snapshot;
}

function createRealm(runtime: vm.Script, program: vm.Script): Realm {
  // A context without interceptors has much faster globals.
  const context = vm.createContext(vm.constants.DONT_CONTEXTIFY);
  Object.assign(context, { URL, URLSearchParams, TextDecoder, atob, btoa });
  const start = runtime.runInContext(context).inPrivateRealm();
  return { start, code: program.runInContext(context), pristine: new Snapshot(vm.runInContext('globalThis', context)) };
}

/** A compiled program, and the contexts in which it has run. */
interface Pool {
  readonly script: vm.Script;
  readonly idle: Realm[];
  /** The key under which to cache the bytecode, or null if that is unnecessary. */
  missingKey: string | null;
}

function createPool(bundle: Bundle): Pool {
  const options = { filename: PROGRAM_SCRIPT };
  // Cached bytecode has no coverage counters.
  if (!isLarge(bundle) || bundleCoverage.onBundle !== null)
    return { script: new vm.Script(bundle.code, options), idle: [], missingKey: null };
  limitHeapGrowth();
  // The key includes the code, because V8 itself checks only the length of the source. The version tag covers V8's
  // version and flags.
  const key = `bytecode ${cachedDataVersionTag()} ${bundle.code}`;
  const script = new vm.Script(bundle.code, { ...options, cachedData: readCached(key) ?? undefined });
  return { script, idle: [], missingKey: script.cachedDataRejected === false ? null : key };
}

/** The bundler has parsed the user's source, so a syntax error in its output is not the user's. */
function compile(file: string, bundle: Bundle): Pool {
  try {
    return createPool(bundle);
  } catch (error) {
    throw new NotSimulatedError(`splitbrain could not compile its bundle of ${file} (${error}).`);
  }
}

/** V8 compiles a function when it is first called, so the bytecode is most complete after a process has run. */
function cacheBytecode(pool: Pool): void {
  if (pool.missingKey !== null) writeCached(pool.missingKey, pool.script.createCachedData());
  pool.missingKey = null;
}

/**
 * Runs each process in a separate `vm` context, so that nodes share no globals or prototypes. A new context is slow to
 * create and has no optimized code, so each context is reset and reused after its process stops.
 */
export function launchInContexts(bundles: Readonly<Record<string, Bundle>>): Launch {
  // Compile on first use, because this process starts no program if workers run the seeds.
  let runtime: vm.Script | undefined;
  const pools = new Map<string, Pool>();
  return (file, port) => {
    const bundle = bundles[file]!;
    runtime ??= new vm.Script(runtimeCode(), { filename: 'splitbrain-runtime' });
    const pool = pools.get(file) ?? compile(file, bundle);
    pools.set(file, pool);
    const realm = pool.idle.pop() ?? createRealm(runtime, pool.script);
    const guest = realm.start(port, realm.code, bundle);
    let isStopped = false;
    const stop = () => {
      if (!isStopped && realm.pristine.restore()) pool.idle.push(realm);
      cacheBytecode(pool);
      isStopped = true;
    };
    return { ...guest, stop };
  };
}
