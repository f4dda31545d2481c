// What `fetch`, its classes, `structuredClone` and `Buffer` accept and refuse.
import { host, outcome, outcomes, withHttp } from './support.mjs';

const URL_TEXT = 'http://a/';
const table = (label, inputs, run) =>
  Object.fromEntries(Object.entries(inputs).map(([name, input]) => [`${label} ${name}`, () => run(input)]));
const byText = (inputs) => Object.fromEntries(inputs.map((input) => [JSON.stringify(input), input]));
const numbered = (actions) => Object.fromEntries(actions.entries());

const headers = byText([
  ...['é', 'Ł', '😀', ' a\n', '\u00a0a\u00a0', 'a\nb', 'a\0b', 'a\x01b', null].map((value) => ({ a: value })),
  ...[{ é: 'a' }, { '': 'a' }, [['a', 'b']], [['a']], [['a', 'b', 'c']], ['ab'], 'a', null],
]);

const inits = byText([
  ...['patch', 'get', 'a b', '', 'TRACE', 'connect', null].map((method) => ({ method })),
  ...['cache', 'credentials', 'duplex', 'mode', 'priority', 'redirect', 'referrerPolicy', 'referrer'].flatMap(
    (name) => [{ [name]: 'wrong' }, { [name]: null }],
  ),
  ...[{ mode: 'navigate' }, { mode: 'no-cors' }, { mode: 'no-cors', method: 'PUT' }, { priority: 'low' }],
  ...[{ cache: 'only-if-cached' }, { cache: 'only-if-cached', mode: 'same-origin' }, { referrer: '' }],
  ...[{ signal: {} }, { signal: null }, { window: 1 }, { window: null }, { headers: null }, null, 'POST'],
]);

function lockedStream() {
  const stream = new Blob(['a']).stream();
  stream.getReader();
  return stream;
}

const redirectingTo = (location) => (req, res) => res.writeHead(req.url === '/' ? 302 : 200, { location }).end();
const fetched = (handler, init) => withHttp(handler, (port) => fetch(`http://${host}:${port}`, init));
const empty = (_, res) => res.end();

const cloned = {
  URL: () => new URL(URL_TEXT),
  URLSearchParams: () => new URLSearchParams('a=1'),
  Headers: () => new Headers(),
  Request: () => new Request(URL_TEXT),
  Response: () => new Response(),
  FormData: () => new FormData(),
  ReadableStream: () => new ReadableStream(),
  WritableStream: () => new WritableStream(),
  Promise: () => Promise.resolve(),
  WeakMap: () => new WeakMap(),
  WeakRef: () => new WeakRef({}),
  generator: function* () {},
  'async generator': async function* () {},
  iterator: () => new Map().keys(),
  Collator: () => new Intl.Collator(),
  AbortController: () => new AbortController(),
  Blob: () => new Blob(['a'], { type: 'a/b' }),
  File: () => new File(['a'], 'b', { lastModified: 1 }),
  DOMException: () => new DOMException('a', 'AbortError'),
  URIError: () => new URIError('a'),
  'renamed error': () => Object.assign(new TypeError('a'), { name: 'Other' }),
  'boxed number': () => Object(1),
  'boxed string': () => Object('a'),
  SharedArrayBuffer: () => new SharedArrayBuffer(1),
};

async function describeClone(create) {
  const { copy } = structuredClone({ copy: create() });
  return [String(copy), copy.name, copy.type, copy.lastModified, await copy.text?.()];
}

const four = () => Buffer.from([1, 2, 3, 4]);
const buffers = numbered([
  ...[undefined, 0, 2, 3, -1, 0.5, '1', null].map((offset) => () => four().readUInt16BE(offset)),
  ...[undefined, 0, 3, 5, 7].map((width) => () => four().readIntLE(0, width)),
  ...[255, 256, -1].map((value) => () => four().writeUint8(value, 3)),
  () => four().readDoubleBE(),
  () => four().writeFloatLE(1),
  () => four().writeFloatLE(1, 1),
  () => four().readBigInt64BE(),
  () => four().swap64(),
  () => four().toString('x'),
  () => four().write('a', 5),
  () => four().fill('z', 'hex'),
  () => four().copy(four(), -1),
  () => four().equals('a'),
  () => Buffer.from(1),
  () => Buffer.from(undefined),
  () => Buffer.from('a', 'x'),
  () => Buffer.from(new ArrayBuffer(1), 2),
  () => Buffer.alloc(-1),
  () => Buffer.alloc('1'),
  () => Buffer.concat(['a']),
  () => Buffer.byteLength(1),
]);

export default outcomes({
  ...table('Headers of', headers, (init) => [...new Headers(init)]),
  ...table('Request with', inits, (init) => new Request(URL_TEXT, init).method),
  ...table('Request for', byText(['http://u:p@a/', 'http://u@a/', 'http://@a/', '/a']), (url) => new Request(url).url),
  ...table('Response with', byText(['é', 'Ł', 'a\n']), (statusText) => new Response('', { statusText }).statusText),
  ...table('Response.redirect with', byText([301, 200]), (status) => Response.redirect(URL_TEXT, status).status),
  ...table(
    'a redirect to',
    byText(['/b', 'http://', 'ftp://a/', `http://u:p@${host}:1/`]),
    async (location) => (await fetched(redirectingTo(location))).status,
  ),
  ...table(
    'fetch with',
    byText([{ a: 'é' }, { a: 'a\x01b' }, { a: 'a\x7fb' }, { 'content-length': 'a' }]),
    async (headers) => (await fetched(empty, { method: 'POST', headers })).status,
  ),
  'a locked stream as a body': () => new Response(lockedStream()).status,
  'a stream with keepalive': () =>
    new Request(URL_TEXT, { method: 'POST', body: new Blob([]).stream(), duplex: 'half', keepalive: true }).method,
  'Response.json of undefined': () => Response.json(undefined).status,
  'changing the headers of responses': async () => {
    const response = await fetched(empty);
    const all = [response, response.clone(), new Response(null, response), Response.redirect(URL_TEXT)];
    return Promise.all(all.map(({ headers }) => outcome(() => headers.set('a', 'b'))));
  },
  ...table('a clone of', cloned, describeClone),
  ...table('Buffer', buffers, (action) => action()),
});
