// What Node has added, changed or removed since version 20.
import assert from 'node:assert';
import { AsyncLocalStorage } from 'node:async_hooks';
import buffer from 'node:buffer';
import crypto from 'node:crypto';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import net from 'node:net';
import { PassThrough, Readable, Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import util from 'node:util';
import greeting from './requires-greeting.cjs';
import { deferred, host, outcomes, withHttp, withServer } from './support.mjs';

const ignore = () => {};
const GET = 'GET / HTTP/1.1\r\nHost: a\r\n\r\n';
const cells = () => new Int32Array(new SharedArrayBuffer(8));
const wasm = (type) => new Response(Uint8Array.fromHex('0061736d01000000'), { headers: { 'content-type': type } });

function twoChunks(options) {
  const stream = new PassThrough(options);
  stream.write('a');
  stream.write('b');
  return stream;
}

/** Returns whether the signal of a request is aborted once its connection has closed. */
function abortedAfter(respond) {
  const closed = deferred();
  const serve = async (req, res) => {
    const { signal, socket } = req;
    await text(req);
    socket.on('close', () => setImmediate(() => closed.resolve(signal.aborted)));
    respond(res);
  };
  return withHttp(serve, (port) => {
    net.connect(port, host).on('error', ignore).resume().write(GET);
    return closed.promise;
  });
}

const HTTP_CHANNELS = [
  ...['request.created', 'request.start', 'response.finish'].map((name) => `http.client.${name}`),
  ...['response.created', 'request.start', 'response.finish'].map((name) => `http.server.${name}`),
];

export default outcomes({
  'the major version': () => [Number.parseInt(process.versions.node, 10), navigator.userAgent],
  'the defaults': () => [
    new Writable().writableHighWaterMark,
    new Readable().readableHighWaterMark,
    net.createServer().highWaterMark,
    new http.OutgoingMessage().writableHighWaterMark,
    net.getDefaultAutoSelectFamilyAttemptTimeout(),
    http.createServer().keepAliveTimeoutBuffer,
  ],
  'the removed members': () =>
    [util.isDate, util.log, fs.F_OK, buffer.SlowBuffer, assert.CallTracker, process.assert].map((each) => typeof each),
  'the path of a directory entry': () => typeof fs.readdirSync(import.meta.dirname, { withFileTypes: true })[0].path,
  'read returns one chunk': () => String(twoChunks().read()),
  'read joins decoded chunks': () => twoChunks({ encoding: 'utf8' }).read(),
  'iteration returns each chunk': async () => (await Array.fromAsync(twoChunks().end())).map(String),
  'equality of values without readable state': () =>
    [() => Promise.resolve(), () => new WeakMap(), () => new WeakSet(), () => new Date(Number.NaN)].map((create) =>
      util.isDeepStrictEqual(create(), create()),
    ),
  'equality without prototypes': () => [false, true].map((skip) => util.isDeepStrictEqual(new (class {})(), {}, skip)),
  'require of an ES module that chooses its exports': () => greeting,
  'the options of hash': () => [crypto.hash('sha1', 'a', { outputEncoding: 'base64' }), crypto.hash('sha1', 'a', {})],
  randomUUIDv7() {
    const [, time] = /^(\w{8}-\w{4})-7\w{3}-[89ab]\w{3}-\w{12}$/.exec(crypto.randomUUIDv7());
    return Math.abs(Number.parseInt(time.replace('-', ''), 16) - Date.now()) < 60_000;
  },
  styleText: () => util.styleText('red', 'a'),
  withScope() {
    const storage = new AsyncLocalStorage({ name: 'a' });
    const inside = () => {
      using _ = storage.withScope(1);
      return storage.getStore();
    };
    return [inside(), storage.getStore(), storage.name];
  },
  'the times of a file as instants'() {
    const { mtimeInstant, mtimeMs } = fs.statSync(import.meta.filename);
    return Math.abs(mtimeInstant.epochMilliseconds - mtimeMs) <= 1;
  },
  'a copy of an instant': () => structuredClone(Temporal.Now.instant()),
  'waits that end at once': () => [
    ...[1, 0].map((expected) => Atomics.wait(cells(), 0, expected, 0)),
    ...[1, 0].map((expected) => Atomics.waitAsync(cells(), 0, expected, 0)),
  ],
  'a wait that times out': () => Atomics.waitAsync(cells(), 0, 0, 5).value.then(String),
  async 'a wait that is notified'() {
    const shared = cells();
    const waits = [0, 0, 1].map((index) => Atomics.waitAsync(shared, index, 0, 50).value);
    return [Atomics.notify(shared, 0, 1), await Promise.all(waits)];
  },
  'streamed WebAssembly': async () =>
    Object.keys(await WebAssembly.instantiateStreaming(wasm('application/wasm'))).sort(),
  'streamed WebAssembly of another type': () => WebAssembly.compileStreaming(wasm('text/plain')),
  'the signal of an abandoned request': () => abortedAfter((res) => res.socket.destroy()),
  'the signal of an answered request': () => abortedAfter((res) => res.setHeader('Connection', 'close').end()),
  keepAliveTimeoutBuffer: () =>
    withServer(http.createServer({ keepAliveTimeout: 10, keepAliveTimeoutBuffer: 120_000 }), async (port, server) => {
      net.connect(port, host).on('error', ignore).resume().write(GET);
      const [{ socket }, res] = await once(server, 'request');
      await once(res.end(), 'close');
      return socket.timeout;
    }),
  shouldUpgradeCallback: () =>
    withServer(
      http.createServer({ shouldUpgradeCallback: () => false }, (_, res) => res.end()).on('upgrade', assert.fail),
      async (port) => {
        const request = http.get({ host, port, headers: { connection: 'upgrade', upgrade: 'h2c' } });
        return (await once(request, 'response'))[0].resume().statusCode;
      },
    ),
  'the options of an agent'() {
    const agent = new http.Agent({ defaultPort: 81, agentKeepAliveTimeoutBuffer: 5 });
    return [agent.defaultPort, agent.protocol, agent.agentKeepAliveTimeoutBuffer];
  },
  async 'the diagnostics channels of HTTP'() {
    const published = [];
    const note = (message, name) => published.push(`${name}: ${Object.keys(message)}`);
    for (const name of HTTP_CHANNELS) subscribe(name, note);
    await withHttp(
      (_, res) => res.end(),
      async (port) => text((await once(http.get({ host, port }), 'response'))[0]),
    );
    await sleep(1);
    for (const name of HTTP_CHANNELS) unsubscribe(name, note);
    return published.sort();
  },
});
