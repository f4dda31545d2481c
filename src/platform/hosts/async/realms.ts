import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import vm from 'node:vm';
import type { StartProcess } from '../../../hosts/async/guest/runtime.js';
import type { ProgramCode } from '../../../hosts/async/guest/system.js';
import { type Launch, PROGRAM_SCRIPT } from '../../../hosts/async/port.js';
import type { Bundle } from './bundle.js';
import { runtimeDirectory } from './modules.js';
import { Snapshot } from './snapshot.js';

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
  // A context without interceptors has much faster globals. Node 22 supports it from 22.8.
  const context = vm.createContext(vm.constants.DONT_CONTEXTIFY ?? {});
  Object.assign(context, { URL, URLSearchParams, TextDecoder, atob, btoa });
  const start = runtime.runInContext(context).inPrivateRealm();
  return { start, code: program.runInContext(context), pristine: new Snapshot(vm.runInContext('globalThis', context)) };
}

/**
 * Runs each process in a separate `vm` context, so that nodes share no globals or prototypes. A new context is slow to
 * create and has no optimized code, so each context is reset and reused after its process stops.
 */
export function launchInContexts(bundles: Readonly<Record<string, Bundle>>): Launch {
  const runtime = new vm.Script(runtimeCode(), { filename: 'splitbrain-runtime' });
  const pools = new Map(
    Object.entries(bundles).map(([file, bundle]) => {
      const script = new vm.Script(bundle.code, { filename: PROGRAM_SCRIPT });
      return [file, { bundle, script, idle: [] as Realm[] }];
    }),
  );
  return (file, port) => {
    const { bundle, script, idle } = pools.get(file)!;
    const realm = idle.pop() ?? createRealm(runtime, script);
    const guest = realm.start(port, realm.code, bundle);
    let isStopped = false;
    const stop = () => {
      if (!isStopped && realm.pristine.restore()) idle.push(realm);
      isStopped = true;
    };
    return { ...guest, stop };
  };
}
