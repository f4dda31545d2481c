// Mistakes that Node refuses, and the nearest calls that it accepts.
import { once } from 'node:events';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { closedPort, deferred, host, outcome, outcomes, withHttp } from './support.mjs';

const echo = (req, res) => res.end(`${req.method} ${req.url} ${req.headers.a}`);
/** Sends a request, after an action on it, and returns what the server has seen. */
const sent = (options, action) =>
  withHttp(echo, async (port) => {
    const req = http.request({ host, port, agent: false, ...options }).on('error', () => {});
    try {
      action?.(req);
      return await text((await once(req.end(), 'response'))[0]);
    } finally {
      req.destroy();
    }
  });
/** Returns the outcome of an action on a response. */
function responding(action) {
  const { promise, resolve } = deferred();
  const handler = (req, res) => resolve(outcome(() => action(res, req)));
  return withHttp(handler, (port) => {
    http.get({ host, port, agent: false }).on('error', () => {});
    return promise;
  });
}
const serverWith = (options) => void http.createServer(options);
const agentWith = (options) => void new http.Agent(options);

export default outcomes({
  'a string for the option timeout': () => sent({ timeout: '5000' }),
  'a negative option timeout': () => sent({ timeout: -1 }),
  'null for the option timeout': () => sent({ timeout: null }),
  'an option timeout that overflows': () => sent({ timeout: 2 ** 31 }, (req) => req.on('timeout', () => req.destroy())),
  'a string for the timeout of a request': () => sent({}, (req) => req.setTimeout('5000')),
  'no timeout of a request': () => sent({}, (req) => req.setTimeout()),
  'a string for the timeout of a response': () => responding((res) => void res.setTimeout('5')),
  'a number for a method': () => sent({ method: 1 }),
  'a number for a host': () => sent({ host: 1 }),
  'a port that is too large': () => sent({ port: 70_000 }),
  'true for an agent': () => sent({ agent: true }),
  'options for an agent': () => sent({ agent: { keepAlive: true } }),
  'a string for maxHeaderSize': () => sent({ maxHeaderSize: '1' }),
  'an undefined header': () => sent({ headers: { a: undefined } }),
  'a null header': () => sent({ headers: { a: null } }),
  'a controller for a signal': () => sent({ signal: new AbortController() }),
  'a URL without a scheme': () => void http.get('localhost/a'),
  'a refused request': async () => once(http.get({ host, port: await closedPort() }), 'response'),
  'a write of an object': () => sent({ method: 'POST' }, (req) => req.write({})),
  'a write of null': () => responding((res) => res.write(null)),
  'a write of undefined': () => responding((res) => res.write(undefined)),
  'an end with a number': () => responding((res) => void res.end(404)),
  'getHeader without a name': () => responding((res) => res.getHeader()),
  'hasHeader without a name': () => responding((res) => res.hasHeader()),
  'removeHeader without a name': () => responding((res) => res.removeHeader()),
  'appendHeader of undefined': () => responding((res) => void res.setHeader('a', '1').appendHeader('a', undefined)),
  'setHeaders with an object': () => responding((res) => void res.setHeaders({ a: '1' })),
  'a status that is a word': () => responding((res) => void res.writeHead('ok')),
  'an undefined statusCode': () => responding((res) => void Object.assign(res, { statusCode: undefined }).end()),
  'a line break in a status message': () => responding((res) => void res.writeHead(200, 'a\nb')),
  'an odd list of headers': () => responding((res) => void res.writeHead(200, ['a', '1', 'b'])),
  'a trailer with an invalid name': () => responding((res) => res.addTrailers({ 'a b': '1' })),
  'a second writeHead': () => responding((res) => void res.writeHead(200).writeHead(500)),
  'the client of a request': () => responding((_, { socket }) => [socket.remoteAddress, socket.localAddress]),
  'a string for the options of a server': () => serverWith('options'),
  'a string for requestTimeout': () => serverWith({ requestTimeout: '5' }),
  'a negative keepAliveTimeout': () => serverWith({ keepAliveTimeout: -1 }),
  'a fraction for headersTimeout': () => serverWith({ headersTimeout: 1.5 }),
  'a headersTimeout above requestTimeout': () => serverWith({ headersTimeout: 2, requestTimeout: 1 }),
  'a headersTimeout without a requestTimeout': () => serverWith({ headersTimeout: 2, requestTimeout: 0 }),
  'an unknown scheduling': () => agentWith({ scheduling: 'random' }),
  'no sockets in total': () => agentWith({ maxTotalSockets: 0 }),
  'a string for maxTotalSockets': () => agentWith({ maxTotalSockets: '1' }),
  'null for the options of an agent': () => agentWith(null),
});
