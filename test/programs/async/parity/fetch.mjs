import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { closedPort, deferred, host, outcome, withHttp } from './support.mjs';

const fetching = (handler, action) => () =>
  withHttp(handler, (port) => action((init) => fetch(`http://${host}:${port}/a?b`, init)));
const failureOf = (promise) =>
  promise.then(
    () => 'no error',
    ({ name, message, cause }) => [name, message, cause?.code],
  );

async function echo(req, res) {
  const fields = ['content-type', 'content-length', 'transfer-encoding', 'accept', 'user-agent'].map(
    (name) => req.headers[name],
  );
  res.end(JSON.stringify([req.method, req.url, fields, await text(req)]));
}
const echoed = (init) => fetching(echo, async (send) => (await send(init())).json());
const chunks = () => [Buffer.from('a'), Buffer.from('b')];

/** Returns the outcome for a server that sends two bytes of its response, and ends it later. */
function endingLate(headers, read = (response) => response.text()) {
  async function* body() {
    yield 'ab';
    await sleep(200);
  }
  return () => {
    const ended = deferred();
    return fetching(
      (_, res) => ended.resolve(outcome(() => pipeline(body, res.writeHead(200, headers)))),
      async (send) => [await read(await send()), await ended.promise],
    )();
  };
}

export default {
  'a response that ends after its last byte': endingLate({ 'content-length': 2 }),
  'such a response that closes the connection': endingLate({ 'content-length': 2, connection: 'close' }),
  'a response that is cancelled before its last byte': endingLate({ 'content-length': 3 }, ({ body }) => body.cancel()),
  GET: echoed(() => ({})),
  'a text body': echoed(() => ({ method: 'POST', body: 'é' })),
  'an empty POST': echoed(() => ({ method: 'POST' })),
  'a blob body': echoed(() => ({ method: 'PUT', body: new Blob(['a'], { type: 'a/b' }) })),
  'a web stream body': echoed(() => ({ method: 'POST', body: ReadableStream.from(chunks()), duplex: 'half' })),
  'a Node stream body': echoed(() => ({ method: 'POST', body: Readable.from(chunks()), duplex: 'half' })),
  'a stream without duplex': () => outcome(() => new Request('http://a', { method: 'POST', body: Readable.from([]) })),
  'status and headers': fetching(
    (_, res) => res.writeHead(404, 'Gone', { 'Set-Cookie': ['a', 'b'] }).end(),
    async (send) =>
      [await send()].map(({ status, statusText, ok, headers }) => [status, statusText, ok, headers.getSetCookie()]),
  ),
  'status 204': fetching(
    (_, res) => res.writeHead(204).end(),
    async (send) => (await send()).body,
  ),
  'a redirect': fetching(
    (req, res) => (req.url === '/c' ? echo(req, res) : res.writeHead(303, { location: '/c' }).end('moved')),
    async (send) => (await send({ method: 'POST', body: 'a' })).json(),
  ),
  'a body arrives in parts': () => {
    const read = deferred();
    return fetching(
      (_, res) => res.write('a') && read.promise.then(() => res.end('b')),
      async (send) => {
        const parts = [];
        for await (const part of (await send()).body) read.resolve(parts.push(String(Buffer.from(part))));
        return parts;
      },
    )();
  },
  'a large body': fetching(
    (req, res) => req.pipe(res),
    async (send) => (await (await send({ method: 'POST', body: 'a'.repeat(700_000) })).text()).length,
  ),
  'a truncated body': fetching(
    (_, res) => res.write('a', () => res.destroy()),
    async (send) => failureOf((await send()).text()),
  ),
  'no response': fetching(
    (_, res) => res.destroy(),
    (send) => failureOf(send()),
  ),
  'a refused connection': async () => failureOf(fetch(`http://${host}:${await closedPort()}`)),
  'an abort during the body': fetching(
    (_, res) => res.write('a'),
    async (send) => {
      const controller = new AbortController();
      const body = (await send({ signal: controller.signal })).text();
      controller.abort();
      return outcome(() => body);
    },
  ),
  'a cloned response': fetching(echo, async (send) =>
    Promise.all([await send()].flatMap((each) => [each.clone().text(), each.text()])),
  ),
  'a body is a stream': () => new Response('a').body instanceof ReadableStream,
  'a stream as a response body': () => new Response(Readable.from(chunks())).text(),
  'reading the stream uses the body': async () => {
    const response = new Response('a');
    await response.body.getReader().read();
    return [response.bodyUsed, await outcome(() => response.text())];
  },
  blob: async () => (await Response.json(1).blob()).type,
};
