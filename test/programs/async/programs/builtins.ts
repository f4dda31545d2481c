import assert from 'node:assert/strict';
import { createHash, createHmac, randomBytes, randomUUID } from 'node:crypto';
import { EventEmitter, on, once } from 'node:events';
import path from 'node:path/posix';
import { setInterval as every, setTimeout as sleep } from 'node:timers/promises';
import url from 'node:url';
import { format, isDeepStrictEqual, promisify } from 'node:util';
import { errorOf, report, type TestNode } from './cases.ts';

class NamedError extends Error {
  static create = () => new NamedError();
}
class Task extends Promise<number> {}

/** Returns new values on each call, so that no two objects are identical. */
function values(): readonly unknown[] {
  const cycle = (id: number) => {
    const object = { id, self: {} };
    return Object.assign(object, { self: object });
  };
  const bytes = (...items: number[]) => Uint8Array.from(items).buffer;
  const key = Symbol.for('key');
  return [
    [0, -0, Number.NaN, '0', 0n, null, undefined, Object(0), Object(-0), Object('0'), Object(true), () => {}],
    [{}, Object.create(null), { a: undefined }, { a: 1, b: [2] }, { b: [2], a: 1 }, { [key]: 1 }, { [key]: 2 }],
    [[], Array(1), [undefined], [1], Object.assign([1], { a: 1 }), cycle(1), cycle(2), new Date(1), new Date(2)],
    [/a/, /a/g, /b/, Object.assign(/a/g, { lastIndex: 1 }), new URL('http://a'), new URL('http://b')],
    [new Error('a'), new Error('b'), new NamedError('a'), new Error('a', { cause: 1 }), new Error('a', { cause: 2 })],
    [new AggregateError([1]), new AggregateError([2]), Float32Array.of(0), Float32Array.of(-0), Uint8Array.of(1)],
    [Buffer.of(1), Buffer.of(2), bytes(1), bytes(2), new DataView(bytes(1)), new DataView(bytes(2, 1), 1)],
    [
      [1, 2],
      [2, 1],
      [1, '2'],
      [[1], [1]],
      [[1], [2]],
      [[2], [1]],
    ].map((items) => new Set<unknown>(items)),
    [
      [[1, undefined]],
      [[2, undefined]],
      [[1, [2]]],
      [
        [{}, 1],
        [{}, 2],
      ],
      [
        [{}, 2],
        [{}, 1],
      ],
      [
        [{}, 1],
        [{}, 1],
      ],
    ].map((entries) => new Map(entries as [unknown, unknown][])),
  ].flat();
}

/** Reads from `events.on` while `act` emits, and returns what was read, how it ended, and the listeners left. */
async function readEvents(act: (emitter: EventEmitter, controller: AbortController) => void, isLate: boolean) {
  const seen: unknown[] = [];
  const emitter = Object.assign(new EventEmitter(), {
    pause: () => seen.push('pause'),
    resume: () => seen.push('resume'),
  });
  const controller = new AbortController();
  const options = { signal: controller.signal, close: ['end'], highWaterMark: 2 };
  const events = on(emitter, 'data', options);
  if (isLate) setTimeout(act, 1, emitter, controller);
  else act(emitter, controller);
  const end = await errorOf(async () => {
    for await (const args of events) if (seen.push(args) && args[0] === 'break') break;
  });
  return [seen, end, await events.next(), emitter.eventNames()];
}

export default (node: TestNode) =>
  report(node, {
    hashes: () => ['md5', 'sha1', 'sha256', 'sha512'].map((name) => createHash(name).update('é').digest('hex')),
    'hash copy': () => {
      const hash = createHash('sha256').update('a');
      return [hash.copy().update('b').digest('hex'), hash.digest('hex')];
    },
    hmac: () => createHmac('sha256', 'key').update(new Uint8Array(3)).digest('base64url'),
    random: () => [randomBytes(5).length, /^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab]/.test(randomUUID())],
    text: () => [new TextDecoder().decode(new TextEncoder().encode('é€')), Buffer.from('_-8', 'base64url')],
    clone: () => {
      const original = { map: new Map([[1, new Set([new Date(5)])]]), bytes: new Uint16Array([7]), self: {} };
      original.self = original;
      const copy = structuredClone(original);
      return [copy !== original, copy.self === copy, [...copy.map.get(1)!], copy.bytes instanceof Uint16Array];
    },
    util: async () => [format('%s=%d', 'a', 1), await promisify(setTimeout)(1, 'value'), path.join('a', '../b')],
    url: () => [url.parse('mqtt://user@n1:1883/a?b=c', true), url.resolve('http://n1/a/b', '../c')],
    fileURLToPath: async () => [
      url.fileURLToPath('file:///a%20b/c'),
      await errorOf(() => url.fileURLToPath('http://a/')),
    ],
    'values from URL and text APIs': () => {
      const { searchParams } = new URL('http://n1/?a=1&a=2');
      assert.deepEqual(searchParams.getAll('a'), ['1', '2']);
      assert.deepEqual([...new URLSearchParams('b=3')], [['b', '3']]);
      const failing = [() => atob('*'), () => new TextDecoder('utf-8', { fatal: true }).decode(Uint8Array.of(255))];
      for (const action of failing) assert.throws(action, Error);
      return Promise.all([searchParams instanceof URLSearchParams, ...failing.map(errorOf)]);
    },
    'invalid URL': async () => {
      const error = await (async () => new URL('invalid'))().catch((thrown) => thrown);
      return [error instanceof TypeError, error.code, new URL('http://n1') instanceof URL];
    },
    once: async () => {
      const emitter = new EventEmitter();
      const next = (signal = new AbortController().signal) => once(emitter, 'data', { signal });
      setTimeout(() => emitter.emit('data', 1, 2), 1);
      const results: unknown[] = [await next()];
      setTimeout(() => emitter.emit('error', new RangeError()), 1);
      results.push(await errorOf(next));
      results.push(await errorOf(() => next(AbortSignal.abort())));
      results.push(await errorOf(() => next(AbortSignal.timeout(1))));
      results.push((await once(AbortSignal.timeout(1), 'abort')).length);
      return [results, emitter.eventNames()];
    },
    on: async () => {
      const endings: readonly Parameters<typeof readEvents>[0][] = [
        (emitter) => emitter.emit('end'),
        (emitter) => emitter.emit('data', 'break'),
        (emitter) => emitter.emit('error', new RangeError()),
        (_, controller) => controller.abort(),
      ];
      const results: unknown[] = [await errorOf(() => on(new EventEmitter(), 'a', { signal: AbortSignal.abort() }))];
      for (const end of endings) {
        for (const [count, isLate] of [
          [0, true],
          [1, false],
          [4, false],
          [4, true],
        ] as const) {
          const act: typeof end = (emitter, controller) => {
            for (let index = 0; index < count; index += 1) emitter.emit('data', index, 'more');
            end(emitter, controller);
          };
          results.push(await readEvents(act, isLate));
        }
      }
      return [results, (await on(AbortSignal.timeout(1), 'abort').next()).value![0].type];
    },
    isDeepStrictEqual: () => {
      const others = values();
      return values().map((a) => others.flatMap((b, index) => (isDeepStrictEqual([a], [b]) ? index : [])));
    },
    assert: () => errorOf(() => assert.deepEqual({ a: [1] }, { a: ['1'] })),
    'class names': () => NamedError.create().constructor.name,
    'promise subclass': async () => {
      const task = Task.resolve(1).then((value) => value + 1);
      return [task instanceof Task, await task];
    },
    'aborted sleep': () => errorOf(() => sleep(60_000, null, { signal: AbortSignal.timeout(1) })),
    interval: async () => {
      const values = [];
      for await (const value of every(1, 'tick')) if (values.push(value) === 3) break;
      return values;
    },
    'cleared timer': async () => {
      let fired = false;
      clearTimeout(Number(setTimeout(() => (fired = true), 1)));
      await sleep(5);
      return fired;
    },
  });
