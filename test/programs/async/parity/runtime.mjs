import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import events, { EventEmitter, once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import net from 'node:net';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread } from 'node:worker_threads';
import sloppy from './sloppy.cjs';
import { deferred, host, outcome, withTcp } from './support.mjs';

const require = createRequire(import.meta.url);
const storage = new AsyncLocalStorage();
const storeIn = (schedule) =>
  storage.run('kept', () => new Promise((resolve) => schedule(() => resolve(storage.getStore()))));
const dates = [
  '2024-03-01 10:00:00+02',
  '2024-03-01 10:00:00.5-03:30',
  '2024-03-01T10:00:00+0200',
  '2024-03-01',
  'Fri, 01 Mar 2024 10:00:00 GMT',
];

export default {
  'CommonJS is not strict': () => [sloppy.receiver, globalThis.undeclared, sloppy.fromThis],
  'CommonJS may be strict': () => sloppy.later(),
  'CommonJS knows its file': () => [sloppy.file, sloppy.isMain, sloppy.loader],
  'a module is strict': () => outcome(() => Object.assign(Object.freeze({}), {}).a++),
  'import.meta.url finds other files': () => readFileSync(new URL('strict.cjs', import.meta.url), 'utf8').length,
  createRequire: () => require('./strict.cjs'),
  'an absent package': () => outcome(() => require(['absent', 'package'].join('-'))),
  'the main thread': () => isMainThread,
  // axios looks for a flag here if a request has `proxy: false`.
  'an unknown flag is not allowed': () => process.allowedNodeEnvironmentFlags.has('--no-such-flag'),
  'variables are strings': () => Object.assign(process.env, { PARITY: 1 }).PARITY,
  'listeners of process': () => {
    const order = [];
    process.once('x', () => order.push(2)).prependOnceListener('x', () => order.push(1));
    return [process.emit('x'), process.emit('x'), order];
  },
  'stdout is a stream': () =>
    pipeline(Readable.from([]), process.stdout, { end: false }).then(() => typeof process.stdout.on),
  unhandledRejection: async () => {
    Promise.reject(new Error('lost'));
    return (await once(process, 'unhandledRejection'))[0].message;
  },
  uncaughtException: async () => {
    let hasContinued = false;
    process.nextTick(() => null.a);
    process.nextTick(() => (hasContinued = true));
    const [error, origin] = await once(process, 'uncaughtException');
    await sleep(1);
    return [error.name, origin, hasContinued];
  },
  'a rejection becomes an uncaught exception': async () => {
    Promise.reject(new Error('lost'));
    return (await once(process, 'uncaughtException'))[1];
  },
  'an invalid timer': () => outcome(() => setTimeout('text')),
  ...Object.fromEntries(dates.map((text) => [`the date ${text}`, () => new Date(text)])),
  'context in a timer': () => storeIn((read) => setTimeout(read, 1)),
  'context in an immediate': () => storeIn(setImmediate),
  'context in a tick': () => storeIn(process.nextTick),
  'context in a microtask': () => storeIn(queueMicrotask),
  'context after await': () => storeIn((read) => sleep(1).then(read)),
  'context in a socket': () =>
    withTcp(
      (socket) => socket.end('a'),
      (port) => storeIn((read) => net.connect(port, host).on('data', read)),
    ),
  'contexts are separate': () =>
    Promise.all([3, 1].map((ms) => storage.run(ms, async () => (await sleep(ms), storage.getStore())))),
  'context ends with run': () => [storage.run(1, () => storage.exit(() => storage.getStore())), storage.getStore()],
  'context is that of the waiter': () => {
    const { promise, resolve } = deferred();
    const result = storage.run('waiter', () => promise.then(() => storage.getStore()));
    storage.run('resolver', resolve);
    return result;
  },
  'AsyncResource.bind': () => storage.run(7, () => AsyncResource.bind((a) => a + storage.getStore()))(1),
  snapshot: () => storage.run(7, AsyncLocalStorage.snapshot)(() => storage.getStore()),
  errorMonitor: () => {
    const seen = [];
    const emitter = new EventEmitter().on('error', () => seen.push('error'));
    emitter.on(events.errorMonitor, () => seen.push('monitor')).emit('error', new Error());
    return seen;
  },
  'EventEmitter without class syntax': () => {
    const emitter = Object.create(EventEmitter.prototype);
    EventEmitter.call(emitter);
    return [emitter.emit('a'), new EventEmitter().constructor === EventEmitter, EventEmitter.name];
  },
  getEventListeners: () => {
    const { signal } = new AbortController();
    const listening = events.addAbortListener(signal, () => {});
    const before = events.getEventListeners(signal, 'abort').length;
    listening[Symbol.dispose]();
    return [before, events.getEventListeners(signal, 'abort').length];
  },
  'the code of a DOMException': () => AbortSignal.abort().reason.code,
  WebAssembly: async () =>
    Object.keys(await WebAssembly.instantiate(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0))).sort(),
  'the prototype of async iterators': () => {
    const prototype = Object.getPrototypeOf(Object.getPrototypeOf(async function* () {}).prototype);
    return typeof prototype[Symbol.asyncIterator];
  },
};
