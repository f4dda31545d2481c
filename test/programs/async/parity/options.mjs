// Options and properties that are easy to accept and then ignore.
import crypto from 'node:crypto';
import dgram from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import url from 'node:url';
import { closedPort, host, withHttp, withTcp } from './support.mjs';

const echoHeaders = (req, res) => res.end(JSON.stringify(req.headers));
const sentWith = (init) =>
  withHttp(echoHeaders, async (port) => {
    const headers = await (await fetch(`http://${host}:${port}`, init)).json();
    return [headers.pragma, headers['cache-control'], headers['sec-fetch-mode']];
  });

const pick = (owner, names) => Object.fromEntries(names.split(' ').map((name) => [name, String(owner[name])]));
const OF_SERVER = 'allowHalfOpen pauseOnConnect noDelay keepAlive keepAliveInitialDelay';
const causeOf = (port) =>
  fetch(`http://${host}:${port}`).catch(({ cause }) =>
    JSON.stringify(pick(cause, 'name message code syscall address')).replace(`:${port}`, ''),
  );

export default {
  'the settings of a TCP server': () =>
    [{}, { allowHalfOpen: true, noDelay: true, keepAlive: true, keepAliveInitialDelay: 2500 }].map((options) =>
      pick(net.createServer(options), OF_SERVER),
    ),
  'the settings of an HTTP server': () =>
    [{}, { maxHeaderSize: 99, requireHostHeader: false, connectionsCheckingInterval: 5 }].map((options) =>
      pick(http.createServer(options), `${OF_SERVER} maxHeaderSize requireHostHeader connectionsCheckingInterval`),
    ),
  'a setting that is assigned to a server': () =>
    withTcp(undefined, async (port, server) => {
      server.allowHalfOpen = true;
      const client = net.connect(port, host);
      const [socket] = await once(server, 'connection');
      return [client.destroy().server, socket.destroy().allowHalfOpen];
    }),
  'the cause of a refused fetch': async () => causeOf(await closedPort()),
  'the cause of a fetch that gets no response': () => withHttp((req) => req.socket.end(), causeOf),
  'the order of the fields of url.parse': () => Object.keys(url.parse('http://a/b')),
  defaultPort: () =>
    withHttp(
      echoHeaders,
      async (defaultPort) => (await once(http.get({ host, defaultPort }), 'response'))[0].statusCode,
    ),
  'maxHeaderSize of a request': () =>
    withHttp(
      (_, res) => res.setHeader('long', 'x'.repeat(2000)).end(),
      async (port) => (await once(http.get({ host, port, maxHeaderSize: 1000 }), 'error'))[0].code,
    ),
  ...Object.fromEntries(['no-store', 'no-cache', 'reload'].map((cache) => [cache, () => sentWith({ cache })])),
  'the mode of fetch': () => sentWith({ mode: 'same-origin' }),
  'the settings of a request': () =>
    [new Request('http://a'), new Request('http://a', { credentials: 'omit', keepalive: true }).clone()].map((each) =>
      ['cache', 'credentials', 'mode', 'keepalive', 'referrer', 'integrity'].map((name) => each[name]),
    ),
  'the address and signal of a UDP socket': async () => {
    const control = new AbortController();
    const socket = dgram.createSocket({ type: 'udp4', signal: control.signal });
    await once(socket.bind(0, host), 'listening');
    const { address } = socket.address();
    control.abort();
    return [socket.type, address, await once(socket, 'close')];
  },
  defaults: () => {
    const [order, timeout] = [dns.getDefaultResultOrder(), net.getDefaultAutoSelectFamilyAttemptTimeout()];
    dns.setDefaultResultOrder('ipv4first');
    net.setDefaultAutoSelectFamilyAttemptTimeout(700);
    const changed = [dns.promises.getDefaultResultOrder(), net.getDefaultAutoSelectFamilyAttemptTimeout()];
    dns.setDefaultResultOrder(order);
    net.setDefaultAutoSelectFamilyAttemptTimeout(timeout);
    return changed;
  },
  'cancelable events': () =>
    [undefined, { cancelable: true, bubbles: true }].map((init) => {
      const [target, event] = [new EventTarget(), new CustomEvent('x', init)];
      target.addEventListener('x', () => event.preventDefault());
      return [target.dispatchEvent(event), event.bubbles, event.cancelable];
    }),
  'a warning': async () => {
    process.emitWarning('careful', { type: 'Notice', code: 'N1' });
    const [{ name, code, message }] = await once(process, 'warning');
    return [name, code, message];
  },
  'the cause of a cloned error': () => structuredClone(new Error('a', { cause: { b: 1 } })).cause,
  'the encoding of a key': () => crypto.createHmac('sha1', '00ff', { encoding: 'hex' }).digest('hex'),
  'a range of random elements': () => [...crypto.randomFillSync(new Uint32Array(3), 1, 1)].map(Boolean),
};
