import assert from 'node:assert';
import buffer from 'node:buffer';
import crypto from 'node:crypto';
import channels from 'node:diagnostics_channel';
import { EventEmitter, once } from 'node:events';
import os from 'node:os';
import path from 'node:path';
import querystring from 'node:querystring';
import readline from 'node:readline';
import { PassThrough, Readable } from 'node:stream';
import consumers from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import url from 'node:url';
import util from 'node:util';
import zlib from 'node:zlib';
import { outcome } from './support.mjs';

const table = (label, items, run) => Object.fromEntries(items.map((item) => [`${label} ${item}`, () => run(item)]));
const long = Array.from({ length: 9000 }, (_, at) => at).join();
const FORMATS = { gzip: 'gunzip', deflate: 'inflate', deflateRaw: 'inflateRaw' };
const values = () => [
  new Date(0),
  /a/,
  new Map(),
  new Set(),
  new TypeError(),
  Promise.resolve(),
  async () => {},
  Uint8Array.of(),
  Object(1),
  {},
  null,
];
const PAIRS = {
  URLs: () => [new URL('http://a'), new URL('http://b')],
  'a number and its text': () => [{ a: 1 }, { a: '1' }],
  prototypes: () => [{}, Object.create(null)],
  sets: () => [new Set([1, 2]), new Set([2, 1])],
  errors: () => [new Error('a'), new Error('b')],
};

export default {
  ...table('assert compares', Object.keys(PAIRS), (name) => {
    const methods = [assert.deepEqual, assert.deepStrictEqual, assert.notDeepStrictEqual, assert.strict.deepEqual];
    return Promise.all(methods.map((method) => outcome(() => method(...PAIRS[name]()))));
  }),
  'assert.rejects': () => outcome(() => assert.rejects(Promise.reject(new Error('a')), { message: 'b' })),
  'assert.match': () => outcome(() => assert.match('a', /b/)),
  ...table(
    'util.types',
    [
      'isDate',
      'isRegExp',
      'isMap',
      'isNativeError',
      'isPromise',
      'isAsyncFunction',
      'isTypedArray',
      'isBoxedPrimitive',
      'isProxy',
    ],
    (name) => values().map((value) => util.types[name](value)),
  ),
  ...table('util.format', ['%s', '%d', '%i', '%j', '%O'], (code) =>
    ['1.5', new Map([[1, 2]]), { a: [{ b: { c: {} } }] }].map((value) => util.format(code, value)),
  ),
  'util.inspect': () =>
    util.inspect([Buffer.from('a'), new (class A {})(), { [util.inspect.custom]: () => 'mine' }, 1n, Symbol('s')]),
  'util.inherits': () => {
    class Child {}
    util.inherits(Child, EventEmitter);
    return [new Child() instanceof EventEmitter, Child.super_ === EventEmitter];
  },
  'util.promisify': () =>
    Promise.all([util.promisify((a, done) => done(null, a))(1), outcome(() => util.promisify(1))]),
  'util.callbackify': () => outcome(util.promisify(util.callbackify(() => Promise.reject(null)))),
  'util.stripVTControlCharacters': () => util.stripVTControlCharacters('\x1b[1ma\x1b[0m'),
  'buffer.constants': () => buffer.constants.MAX_STRING_LENGTH,
  'buffer.isUtf8': () => [
    buffer.isUtf8(Buffer.from('é')),
    buffer.isUtf8(Uint8Array.of(255)),
    buffer.isAscii(Buffer.from('é')),
  ],
  base64url: () => [
    Buffer.byteLength('_-8', 'base64url'),
    Buffer.alloc(2).write('_-8', 'base64url'),
    Buffer.from('é').latin1Slice(0, 1),
  ],
  Blob: async () => {
    const blob = new Blob(['a', Uint8Array.of(98), new Blob(['c'])], { type: 'Text/Plain' });
    return [blob.size, blob.type, await blob.slice(1).text()];
  },
  querystring: () => [querystring.parse('a=1&a=2&b=c+d&%zz'), querystring.stringify({ a: [1, 2], b: 'c d' }, ';', ':')],
  'url.format': () => url.format({ protocol: 'http', host: 'a', pathname: 'b', query: { c: 'd e' } }),
  'url.pathToFileURL': () => url.pathToFileURL('/a b/#').href,
  'url.urlToHttpOptions': () => url.urlToHttpOptions(new URL('http://u:p@a:1/b?c')).path,
  path: () => [path.posix.relative('/a/b', '/a/c'), path.posix.parse('/a/b.c')],
  'os.constants': () => [os.constants.signals.SIGTERM, os.constants.errno.ENOENT],
  'crypto.getHashes': () => crypto.getHashes().includes('sha256'),
  'crypto.hash': () => crypto.hash('sha1', 'a'),
  'crypto.pbkdf2': async () => (await util.promisify(crypto.pbkdf2)('a', 'b', 3, 8, 'sha256')).toString('hex'),
  'a secret key': () => crypto.createHmac('sha256', crypto.createSecretKey('a', 'utf8')).update('b').digest('hex'),
  'a finished hash': () => outcome(() => [crypto.createHash('md5')].map((hash) => [hash.digest(), hash.digest()])),
  timingSafeEqual: () => outcome(() => crypto.timingSafeEqual(Buffer.alloc(1), Buffer.alloc(2))),
  ...table(
    'zlib',
    Object.keys(FORMATS),
    (name) => String(zlib[`${FORMATS[name]}Sync`](zlib[`${name}Sync`](long))) === long,
  ),
  "zlib reads Node's output": () =>
    String(zlib.unzipSync(Buffer.from('H4sIAAAAAAAAA8tIzcnJBwCGphA2BQAAAA==', 'base64'))),
  'zlib with a callback': async () => String(await util.promisify(zlib.gunzip)(await util.promisify(zlib.gzip)('a'))),
  'zlib streams': async () =>
    (await consumers.text(Readable.from([long, 'b']).pipe(zlib.createGzip()).pipe(zlib.createGunzip()))).length,
  'zlib flush': async () => {
    const [deflate, inflate] = [zlib.createDeflateRaw(), zlib.createInflateRaw()];
    deflate.pipe(inflate);
    deflate.write('a');
    deflate.flush(zlib.constants.Z_SYNC_FLUSH);
    return String((await once(inflate, 'data'))[0]);
  },
  'several gzip members': () => String(zlib.gunzipSync(Buffer.concat([zlib.gzipSync('a'), zlib.gzipSync('b')]))),
  'invalid gzip data': () => outcome(() => zlib.gunzipSync('not gzip data')),
  'truncated gzip data': () => outcome(() => zlib.gunzipSync(zlib.gzipSync(long).subarray(0, 50))),
  'an aborted pipeline': () =>
    outcome(() => pipeline(new PassThrough(), new PassThrough(), { signal: AbortSignal.timeout(1) })),
  'to and from a web stream': () => consumers.text(Readable.fromWeb(Readable.toWeb(Readable.from([Buffer.from('a')])))),
  'text streams': () => {
    const halves = ReadableStream.from(['\ud83d', '\ude00a']).pipeThrough(new TextEncoderStream());
    return consumers.text(halves.pipeThrough(new TextDecoderStream()));
  },
  'a web stream with a transform': async () => {
    const seen = [];
    const double = new TransformStream({ transform: (value, controller) => controller.enqueue(2 * value) });
    await ReadableStream.from([1, 2])
      .pipeThrough(double)
      .pipeTo(new WritableStream({ write: (value) => void seen.push(value) }));
    return seen;
  },
  readline: async () => {
    const lines = [];
    const input = Readable.from(['a\r', '\nb\n\n', 'c']);
    for await (const line of readline.createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY })) lines.push(line);
    return lines;
  },
  'zlib.crc32': () =>
    Promise.all(
      [[''], ['é'], [Uint16Array.of(1, 515), 2 ** 32 - 1], [1], [new ArrayBuffer(1)], ['a', -1]].map((args) =>
        outcome(() => zlib.crc32(...args)),
      ),
    ),
  diagnostics_channel: () => {
    const seen = [];
    channels.subscribe('parity', (...args) => seen.push(args));
    channels.channel('parity').publish(1);
    return [seen, channels.hasSubscribers('other')];
  },
};
