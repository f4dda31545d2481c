// The arguments that sockets and servers accept, and what their fields say at each stage.
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { closedPort, eventsOf, host, outcomes, withTcp } from './support.mjs';

const ignore = () => {};
const drain = (socket) => socket.on('error', ignore).resume();
/** Runs an action with a socket that has just begun to connect. */
const withClient = (action, handler = drain, options = {}) =>
  withTcp(handler, async (port) => {
    const socket = net.connect({ port, host, ...options }).on('error', ignore);
    try {
      return await action(socket, port);
    } finally {
      socket.destroy();
    }
  });
const withConnected = (action, handler) =>
  withClient(async (socket, port) => {
    await once(socket, 'connect');
    return action(socket, port);
  }, handler);
const stateOf = (socket) => [socket.remoteAddress, socket.remoteFamily, socket.pending, socket.readyState];
const timeoutOf = (...args) => new net.Socket().setTimeout(...args).destroy().timeout;
const connecting = (...args) => once(net.connect(...args).on('error', ignore), 'connect');
async function listening(...args) {
  const server = net.createServer();
  try {
    await once(server.listen(...args), 'listening');
    return server.address().port > 0;
  } finally {
    server.close();
  }
}
const timesOut = (ms) =>
  withConnected((socket) => Promise.race([once(socket.setTimeout(ms), 'timeout').then(() => true), sleep(20, false)]));
const errorOfWrite = (socket) => new Promise((resolve) => socket.write('x', (error) => resolve(error?.code)));

export default outcomes({
  'a timeout that is a string': () => timeoutOf('5000'),
  'a timeout that is undefined': () => timeoutOf(undefined),
  'a timeout that is infinite': () => timeoutOf(Number.POSITIVE_INFINITY),
  'a timeout that is NaN': () => timeoutOf(Number.NaN),
  'a timeout that is negative': () => timeoutOf(-1),
  'a timeout that is a fraction': () => timeoutOf(1.5),
  'a timeout with a string for a listener': () => timeoutOf(1, 'listener'),
  'an invalid timeout of a destroyed socket': () => void new net.Socket().destroy().setTimeout('1'),
  'a timeout that overflows': () => timesOut(2 ** 31),
  'a timeout of the largest integer': () => timesOut(Number.MAX_SAFE_INTEGER),
  'a short timeout': () => timesOut(1),
  'a string for the option timeout': async () => connecting({ port: await closedPort(), host, timeout: '5' }),
  'a string for keepAliveInitialDelay': () => void new net.Socket({ keepAliveInitialDelay: '5' }),
  'a socket in object mode': () => void new net.Socket({ objectMode: true }),
  'connect without a port': () => connecting({ host }),
  'connect without arguments': () => connecting(),
  'connect to an undefined port': () => connecting(undefined, host),
  'connect to a null port': () => connecting({ port: null, host }),
  'connect to an empty port': () => connecting({ port: '', host }),
  'connect to a port that is NaN': () => connecting(Number.NaN, host),
  'connect to a port that is true': () => connecting({ port: true, host }),
  'connect to a port that is a string': () =>
    withTcp(
      (s) => s.end(),
      (port) => connecting(String(port), host),
    ),
  'connect to a host that is a number': () => connecting({ port: 1, host: 1 }),
  'connect twice': () =>
    withConnected(async (socket, port) => {
      const { localPort } = socket;
      await once(socket.connect(port, host), 'connect');
      return socket.localPort === localPort;
    }),
  'listen on an empty port': () => listening('', host),
  'listen on an undefined port': () => listening(undefined, host),
  'listen on a null port': () => listening({ port: null, host }),
  'listen on a port that is NaN': () => listening(Number.NaN),
  'listen on a port that is true': () => listening({ port: true }),
  'listen without a port in the options': () => listening({ host }),
  'listen without arguments': () => listening(),
  'a server with a string for options': () => void net.createServer('options'),
  'a server just after listen': async () => {
    const servers = [net.createServer().listen(0, host), net.createServer().listen(0)];
    const states = servers.map((server) => [server.listening, server.address() !== null]);
    await Promise.all(servers.map((server) => once(server, 'listening')));
    for (const server of servers) server.close();
    return states;
  },
  'a server that is closed just after listen': async () => {
    const servers = [net.createServer().listen(0, host), net.createServer().listen(0)];
    const events = await Promise.all(servers.map((server) => eventsOf(server.close(), 'listening error')));
    await sleep(5);
    return [events, servers.map((server) => server.listening)];
  },
  'a new socket': () => stateOf(new net.Socket()),
  'a socket that is connecting': () => withClient(stateOf),
  'a socket that has connected': () => withConnected(stateOf),
  'a socket that was refused': async () => {
    const socket = net.connect(await closedPort(), host);
    await eventsOf(socket, 'error');
    return [...stateOf(socket), socket.localPort, socket.address()];
  },
  'a socket that has closed': () =>
    withConnected(async (socket) => {
      await once(socket.destroy(), 'close');
      return [socket.pending, socket.readyState, socket.address()];
    }),
  'the peer of a closed socket, if it was read before': () =>
    withConnected(async (socket) => {
      const before = socket.remoteAddress;
      await once(socket.destroy(), 'close');
      return [before, socket.remoteAddress, socket.remotePort > 0];
    }),
  'the peer of a closed socket, if it was not read before': () =>
    withConnected(async (socket) => {
      await once(socket.destroy(), 'close');
      return [socket.remoteAddress, socket.remotePort, socket.localPort];
    }),
  'bytesWritten while connecting': () =>
    withClient((socket) => [socket.write('abc'), socket.write('é'), socket.bytesWritten]),
  'bytesWritten while corked': () =>
    withConnected((socket) => [socket.write('abc'), socket.cork(), socket.write('é'), socket.bytesWritten]),
  'a write of a number': () => withConnected((socket) => socket.write(5)),
  'a write of null': () => withConnected((socket) => socket.write(null)),
  'a write in an unknown encoding': () => withConnected((socket) => socket.write('x', 'utf-9')),
  'a write after destroy': () => withConnected((socket) => errorOfWrite(socket.destroy())),
  'a write after the peer has ended': () =>
    withConnected(
      (socket) => once(socket.resume(), 'close').then(() => errorOfWrite(socket)),
      (socket) => socket.end(),
    ),
  'a peer that closes with unread data': () =>
    withTcp(
      undefined,
      async (port, server) => {
        const client = net.connect(port, host).resume();
        const [[socket]] = await Promise.all([once(server, 'connection'), errorOfWrite(client)]);
        await sleep(20);
        socket.destroy();
        return eventsOf(client, 'end error');
      },
      { pauseOnConnect: true },
    ),
  'the event for a dropped connection': () =>
    withConnected(async () => {
      const server = Object.assign(net.createServer(drain), { maxConnections: 1 });
      await once(server.listen(0, host), 'listening');
      const clients = [1, 2].map(() => drain(net.connect(server.address().port, host)));
      const [dropped] = await once(server, 'drop');
      for (const client of clients) client.destroy();
      server.close();
      return [Object.keys(dropped), dropped.remoteAddress];
    }),
  'the lookup of a name': () => withClient((socket) => once(socket, 'lookup'), drain, { host: 'localhost', family: 4 }),
  'no lookup of an address': () => withClient((socket) => eventsOf(socket.end(), 'lookup connect')),
  'isIP of other values': () => [1, null, '1.2.3.04', '::1%eth0', '::ffff:1.2.3.4', '1::2::3'].map(net.isIP),
});
