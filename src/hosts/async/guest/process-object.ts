import { Buffer } from './buffer.js';
import { uptimeUs } from './clock.js';
import { print } from './console.js';
import { complete } from './missing.js';
import { current, fatal } from './state.js';
import { nextTick } from './timers.js';

type Listener = (...args: unknown[]) => void;

/** Unwinds the stack after `process.exit()`. */
export const EXITED = new Error('the process has exited');

const MISSING = ['memoryUsage', 'cpuUsage', 'resourceUsage', 'kill', 'abort', 'chdir', 'binding', 'dlopen', 'stdin'];

function hrtime([seconds, nanoseconds] = [0, 0]): readonly number[] {
  const elapsed = uptimeUs() * 1000 - seconds * 1e9 - nanoseconds;
  return [Math.floor(elapsed / 1e9), elapsed % 1e9];
}

function outputStream(fd: number): object {
  const write = (data: string | Uint8Array, ...rest: unknown[]) => {
    print(String(typeof data === 'string' ? data : Buffer.from(data)).replace(/\n$/, ''));
    if (typeof rest.at(-1) === 'function') nextTick(rest.at(-1) as Listener);
    return true;
  };
  return { fd, isTTY: false, write };
}

/** Creates the global `process`. `shutDown` delivers the SIGTERM of a `stop` fault. */
export function createProcessObject(closeSockets: () => void): {
  readonly process: { readonly exitCode?: unknown };
  shutDown(): void;
  handlesSignal(): boolean;
} {
  let entries: readonly { readonly event: string; readonly listener: Listener; readonly once: boolean }[] = [];
  let isStopping = false;
  let isExiting = false;
  const listeners = (event: string) => entries.filter((each) => each.event === event).map((each) => each.listener);
  const update = (next: typeof entries) => {
    entries = next;
    return process;
  };
  const on = (event: string, listener: Listener) => update([...entries, { event, listener, once: false }]);
  const off = (event: string, listener: Listener) =>
    update(entries.filter((each) => each.event !== event || each.listener !== listener));
  const emit = (event: string, ...args: unknown[]) => {
    const called = listeners(event);
    update(entries.filter((each) => each.event !== event || !each.once));
    for (const listener of called) listener(...args);
    return called.length > 0;
  };
  const exitOnItsOwn = (code: unknown) => {
    process.exitCode = code ?? process.exitCode;
    if (!isExiting) {
      isExiting = true;
      emit('exit', Number(process.exitCode ?? 0));
    }
    if (Number(process.exitCode ?? 0) !== 0) fatal(`the program called process.exit(${process.exitCode})`);
    current.port.quit();
  };
  const exit = (code?: unknown): never => {
    if (isStopping) current.port.exit();
    else exitOnItsOwn(code);
    closeSockets();
    current.fatal ??= { error: EXITED };
    throw EXITED;
  };
  const process: Record<PropertyKey, unknown> = {
    [Symbol.toStringTag]: 'process',
    env: {},
    argv: ['node', '/app/main.js'],
    execArgv: [],
    pid: 1,
    title: 'node',
    platform: 'linux',
    arch: 'x64',
    version: 'v20.19.0',
    versions: { node: '20.19.0' },
    release: { name: 'node' },
    stdout: outputStream(1),
    stderr: outputStream(2),
    cwd: () => '/app',
    nextTick,
    hrtime: Object.assign((since?: [number, number]) => hrtime(since), { bigint: () => BigInt(uptimeUs()) * 1000n }),
    uptime: () => uptimeUs() / 1e6,
    emitWarning: (warning: unknown) => print(`Warning: ${warning}`),
    exit,
    on,
    addListener: on,
    once: (event: string, listener: Listener) => update([...entries, { event, listener, once: true }]),
    off,
    removeListener: off,
    removeAllListeners: (event?: string) => update(entries.filter((each) => each.event !== (event ?? each.event))),
    listeners,
    listenerCount: (event: string) => listeners(event).length,
    setMaxListeners: () => process,
    emit,
  };
  return {
    process: complete(process, 'process', MISSING),
    handlesSignal: () => listeners('SIGTERM').length > 0,
    shutDown() {
      isStopping = true;
      if (!emit('SIGTERM', 'SIGTERM')) exit();
    },
  };
}
