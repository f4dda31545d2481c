// The entry point of the runtime, which the build compiles to dist/async/runtime.js.
import type { GuestProcess, Launch, Port, ProgramInfo } from '../port.ts';
import { formatStack } from './failure.ts';
import { createGlobals, STANDARD } from './globals.ts';
import { createProcess } from './process.ts';
import { current } from './state.ts';
import type { ProgramCode } from './system.ts';

const realm = globalThis as Record<PropertyKey, unknown>;

/** Creates a process in a realm that runs one process at a time. */
export type StartProcess = (port: Port, code: ProgramCode, program: ProgramInfo) => Omit<GuestProcess, 'stop'>;

/** Takes over a new realm, such as a `vm` context. */
export function inPrivateRealm(): StartProcess {
  Object.assign(realm, createGlobals(), { process: null, fetch: null, global: realm });
  Error.prepareStackTrace = formatStack;
  return (port, code, program) => createProcess(port, code, program, realm);
}

/**
 * Runs all processes in the caller's realm, because a web worker cannot create new realms. While a process is running,
 * each global resolves to that process's own value. Between events, it resolves to the original value. Changes to
 * built-in prototypes affect all processes.
 */
export function inSharedRealm(programs: Readonly<Record<string, ProgramInfo & { run: ProgramCode }>>): Launch {
  const shared: Record<PropertyKey, unknown> = { ...createGlobals() };
  const redirected = new Set<PropertyKey>();
  const redirect = (owner: object, key: PropertyKey) => {
    redirected.add(key);
    const original = Object.getOwnPropertyDescriptor(owner, key) ?? {};
    Reflect.defineProperty(owner, key, {
      configurable: true,
      get: () => (current !== null ? current.global[key] : original.get ? original.get.call(realm) : original.value),
      set(value) {
        if (current !== null) current.global[key] = value;
        else if (original.set) original.set.call(realm, value);
        else original.value = value;
      },
    });
  };
  for (let owner = realm; owner !== Object.prototype; owner = Object.getPrototypeOf(owner)) {
    for (const name of Object.getOwnPropertyNames(owner)) {
      if (STANDARD.test(name)) shared[name] ??= realm[name];
      else if (name !== 'constructor') redirect(owner, name);
    }
  }
  for (const name of Object.keys(shared)) if (!STANDARD.test(name) && !redirected.has(name)) redirect(realm, name);
  return (file, port) => {
    const global: typeof shared = new Proxy(
      { ...shared },
      {
        defineProperty(target, key, descriptor) {
          if (!redirected.has(key) && !STANDARD.test(String(key))) redirect(realm, key);
          return Reflect.defineProperty(target, key, descriptor);
        },
      },
    );
    global.globalThis = global;
    return { ...createProcess(port, programs[file]!.run, programs[file]!, global), stop() {} };
  };
}
