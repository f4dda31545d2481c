import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { Readable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { closedPort, deferred, eventsOf, host, outcome, withHttp, withServer, withTcp } from './support.mjs';

const ignore = () => {};
const request = (port, options) => http.request({ port, host, agent: false, ...options });
const responseTo = async (req) => (await once(req, 'response'))[0];
const GET = 'GET / HTTP/1.1\r\nHost: a\r\n\r\n';
const LAST = 'GET /last HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n';
const POST = 'POST / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n';

/** Returns the bytes that a server sends in response to these bytes. */
const served = (input, handler) => () =>
  withHttp(handler, async (port) => {
    const socket = net.connect(port, host);
    socket.write(input);
    return (await text(socket)).replace(/Date: .*/g, 'Date');
  });

/** Returns the bytes that a client sends. */
const sent =
  (options, act = (req) => req.end()) =>
  () => {
    const accepted = deferred();
    return withTcp(accepted.resolve, async (port) => {
      const req = request(port, options).on('error', ignore);
      act(req);
      await once(req, 'finish');
      req.destroy();
      return (await text(await accepted.promise)).replace(port, 'PORT');
    });
  };

/** Returns what a client makes of these bytes. */
const received = (output) => () =>
  withTcp(
    (socket) => socket.once('data', () => socket.end(output)),
    (port) =>
      outcome(async () => {
        const res = await responseTo(request(port).end());
        return [res.statusCode, res.statusMessage, res.httpVersion, res.headers, await text(res), res.trailers];
      }),
  );

const echo = async (req, res) =>
  res.end(JSON.stringify([req.method, req.url, req.headers, await text(req), req.trailers]));
const attempt = (action) =>
  served(LAST, async (_, res) => res.end(JSON.stringify(await outcome(() => void action(res)))));

/** Returns the number of `data` listeners that the client's socket has when it closes after this chunked body. */
const dataListenersAtClose = (body) =>
  withTcp(
    (socket) => socket.once('data', () => socket.end(`HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n${body}`)),
    async (port) => {
      const res = await responseTo(request(port).end());
      const { socket } = res.on('error', ignore).resume();
      return new Promise((resolve) => socket.on('close', () => resolve(socket.listenerCount('data'))));
    },
  );

async function countConnections(options, use) {
  const agent = new http.Agent(options);
  let count = 0;
  await withHttp(
    (_, res) => res.end('a'),
    (port, server) => {
      server.on('connection', () => count++);
      return use(async () => text(await responseTo(request(port, { agent }).end())));
    },
  );
  agent.destroy();
  return count;
}
const inTurn = async (get) => [await get(), await sleep(5), await get()];

export default {
  // node-fetch takes a remaining listener for a sign of a truncated response.
  'a socket has no listener for data after a complete response': () =>
    withTcp(
      (socket) =>
        socket.once('data', () => socket.end('HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n')),
      (port) =>
        new Promise((resolve) => {
          const req = request(port).on('response', (res) => res.resume());
          req.on('socket', (socket) => socket.prependListener('close', () => resolve(socket.listenerCount('data'))));
          req.end();
        }),
    ),
  'close waits for a connection without a request': () =>
    withHttp(ignore, async (port, server) => {
      net.connect(port, host).on('error', ignore);
      await once(server, 'connection');
      return Promise.race([new Promise((resolve) => server.close(() => resolve('closed'))), sleep(100, 'open')]);
    }),
  'a silent connection expires at the next periodic check': () =>
    withServer(http.createServer({ headersTimeout: 20, connectionsCheckingInterval: 300 }), async (port) => {
      const response = text(net.connect(port, host));
      return [await Promise.race([response, sleep(60, 'waiting')]), await response];
    }),
  'a pipelined request beyond maxRequestsPerSocket': () =>
    withHttp(
      (_, res) => res.end(),
      async (port, server) => {
        server.maxRequestsPerSocket = 1;
        const socket = net.connect(port, host);
        socket.write(GET + LAST);
        return (await text(socket)).match(/^(HTTP|Connection).*/gm);
      },
    ),
  'a request whose body is cut off': () =>
    withHttp(ignore, async (port, server) => {
      net.connect(port, host).on('error', ignore).end(`${POST}Content-Length: 9\r\n\r\nabc`);
      return (await once(server, 'clientError'))[0].code;
    }),
  'the response to a request whose body is cut off': () =>
    withHttp(ignore, (port) => text(net.connect(port, host).end(`${POST}Content-Length: 9\r\n\r\nabc`))),
  'the headers that fetch rejects': () =>
    withHttp(
      (_, res) => res.end(),
      (port) =>
        Promise.all(
          ['expect', 'keep-alive', 'upgrade', 'transfer-encoding', 'connection', 'te'].map((name) =>
            fetch(`http://${host}:${port}`, { headers: { [name]: 'a' } }).then(
              ({ status }) => status,
              ({ cause }) => [cause.name, cause.code, cause.message],
            ),
          ),
        ),
    ),
  'a port that fetch rejects': () => fetch(`http://${host}:6000`).catch(({ cause }) => cause.message),
  'a response with a length': served(GET + LAST, (req, res) => res.end(req.url)),
  'a chunked response': served(LAST, (_, res) => res.write('a', () => res.end('é'))),
  writeHead: served(LAST, (_, res) =>
    res
      .setHeader('A', 1)
      .writeHead(201, 'Made', { B: ['2', '3'], a: 4 })
      .end(),
  ),
  'a response to HEAD': served(LAST.replace('GET', 'HEAD'), (_, res) => res.setHeader('Content-Length', 1).end('a')),
  'status 204': served(LAST, (_, res) => Object.assign(res, { statusCode: 204, sendDate: false }).end('a')),
  'HTTP/1.0': served('GET / HTTP/1.0\r\n\r\n', (_, res) => res.write('a') && res.end('b')),
  'response trailers': served(LAST, (_, res) => [res.write('a'), res.addTrailers({ Sum: 1 }), res.end()]),
  'pipelined responses keep their order': served(GET + LAST, (req, res) =>
    setTimeout(() => res.end(req.url), req.url === '/' ? 20 : 1),
  ),
  'a request body': served(`${POST}Content-Length: 2\r\n\r\nab`, echo),
  'a chunked request': served(`${POST}Transfer-Encoding: chunked\r\n\r\n1;x=y\r\na\r\n0\r\nSum: 1\r\n\r\n`, echo),
  'repeated fields': served(
    `${POST}A: 1\r\na: 2\r\nCookie: b\r\nCookie: c\r\nFrom: d\r\nFrom: e\r\nSet-Cookie: f\r\n\r\n`,
    echo,
  ),
  '100-continue': served(`${POST}Expect: 100-continue\r\nContent-Length: 1\r\n\r\na`, echo),
  'an invalid request': served('hello\r\n\r\n', echo),
  'two lengths': served(`${POST}Content-Length: 1\r\nContent-Length: 2\r\n\r\nab`, echo),
  'a request without a host': served('GET / HTTP/1.1\r\n\r\n', echo),
  'a head that is too large': served(`${POST}A: ${'a'.repeat(17_000)}\r\n\r\n`, echo),
  'a header after the head': attempt((res) => res.writeHead(200).setHeader('a', 1)),
  'an invalid header name': attempt((res) => res.setHeader('a b', 1)),
  'an invalid header value': attempt((res) => res.setHeader('a', 'b\nc')),
  'an invalid status': attempt((res) => res.writeHead(42)),
  'an invalid chunk': attempt((res) => res.write({})),
  'a piped response': served(LAST, (_, res) => pipeline(Readable.from(['ab']), res)),
  'a GET request': sent({ path: '/a?b', headers: { A: 1, Cookie: ['b', 'c'] }, auth: 'u:p' }),
  'a request with a length': sent({ method: 'post' }, (req) => req.end('é')),
  'an empty POST': sent({ method: 'POST' }),
  'a chunked upload': sent({ method: 'PUT' }, (req) => [req.write('a'), req.end('b')]),
  'an invalid path': () => outcome(() => request(1, { path: '/a b' })),
  'an invalid protocol': () => outcome(() => http.get(`https://${host}:1`)),
  'a body that ends with the connection': received('HTTP/1.0 200 Fine\r\nA: b\r\n\r\nbody'),
  'an interim response': received('HTTP/1.1 103 Hint\r\n\r\nHTTP/1.1 404 No\r\nContent-Length: 1\r\n\r\na'),
  'received trailers': received('HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n0\r\nB: c\r\n\r\n'),
  'a truncated body': received('HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\na'),
  'no response': received(''),
  'an invalid response': received('hello\r\n\r\n'),
  'a refused request': async () => eventsOf(request(await closedPort()).end(), 'socket error'),
  'the events of a request': () =>
    withHttp(echo, (port) => eventsOf(request(port).on('response', text).end(), 'socket finish response error')),
  'a timeout does not abort': () =>
    withHttp(ignore, async (port) => {
      const req = request(port, { timeout: 20 }).end();
      await once(req, 'timeout');
      return [req.destroyed, await eventsOf(req.destroy(), 'error')];
    }),
  'an aborted request': () =>
    withHttp(ignore, (port) => eventsOf(request(port, { signal: AbortSignal.timeout(20) }).end(), 'error')),
  'a server sees that its client has left': () =>
    withHttp(ignore, async (port, server) => {
      const client = request(port, { method: 'POST' }).on('error', ignore);
      client.write('a');
      const [req, res] = await once(server, 'request');
      client.destroy();
      return [...(await Promise.all([eventsOf(req, 'error end'), eventsOf(res, 'finish')])), req.complete];
    }),
  'a large exchange': () =>
    withHttp(
      (req, res) => req.pipe(res),
      async (port) =>
        (await buffer(await responseTo(request(port, { method: 'POST' }).end(Buffer.alloc(700_000))))).length,
    ),
  'an agent reuses a connection': () => countConnections({ keepAlive: true }, inTurn),
  'an agent without keep-alive': () => countConnections({}, inTurn),
  maxSockets: () =>
    countConnections({ keepAlive: true, maxSockets: 2 }, (get) => Promise.all([get(), get(), get(), get()])),
  'a response closes before its request if the client leaves': () =>
    withHttp(ignore, async (port, server) => {
      net.connect(port, host).end(GET);
      const [req, res] = await once(server, 'request');
      const seen = [];
      res.on('close', () => seen.push('res'));
      await new Promise((resolve) => req.on('close', resolve));
      return [...seen, 'req', res.destroyed];
    }),
  'an upgrade': () =>
    withHttp(ignore, async (port, server) => {
      server.on('upgrade', (_, socket) =>
        socket.end('HTTP/1.1 101 Yes\r\nConnection: Upgrade\r\nUpgrade: a\r\n\r\nrest'),
      );
      const [res, socket, head] = await once(
        request(port, { headers: { Connection: 'Upgrade', Upgrade: 'a' } }).end(),
        'upgrade',
      );
      return [res.statusCode, head + (await text(socket))];
    }),
  'close waits for a request': () =>
    withHttp(
      (_, res) => setTimeout(() => res.end('late'), 20),
      async (port, server) => {
        const response = responseTo(request(port).end()).then(text);
        await once(server, 'request');
        await once(server.close(), 'close');
        return response;
      },
    ),
  // node-fetch 2 takes a remaining listener for a sign that a chunked response was truncated.
  'the data listener after a truncated response': () => dataListenersAtClose('1\r\na\r\n'),
  'the data listener after a complete response': () => dataListenersAtClose('1\r\na\r\n0\r\n\r\n'),
  'the context of a response': () =>
    withHttp(echo, (port) => {
      const storage = new AsyncLocalStorage();
      return storage.run(
        1,
        () =>
          new Promise((resolve) =>
            request(port)
              .on('response', () => resolve(storage.getStore()))
              .end(),
          ),
      );
    }),
  tables: () => [http.STATUS_CODES[418], http.METHODS.includes('PATCH'), http.maxHeaderSize],
};
