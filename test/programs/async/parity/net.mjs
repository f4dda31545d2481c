import dgram from 'node:dgram';
import dns from 'node:dns';
import { once } from 'node:events';
import net from 'node:net';
import { buffer, text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { closedPort, deferred, eventsOf, host, outcome, withTcp } from './support.mjs';

const ignore = () => {};

/** Returns the events of a closing server and its last socket, in order. `act` must destroy the socket. */
const closingAfter = (act) => () =>
  withTcp(ignore, async (port, server) => {
    net.connect(port, host).on('error', ignore);
    const [socket] = await once(server, 'connection');
    const seen = [];
    const closed = once(server.close(), 'close').then(() => seen.push('server'));
    await new Promise(setImmediate);
    seen.push('destroy');
    act(socket);
    await Promise.all([closed, once(socket, 'close').then(() => seen.push('socket'))]);
    return seen;
  });

export default {
  'a server that closes as soon as its own client has connected': () =>
    withTcp(
      (socket) => socket.resume(),
      (port, server) => {
        const socket = net.connect(port, host, () => {
          socket.end('a');
          server.close();
        });
        return outcome(() => once(socket.resume(), 'close'));
      },
    ),
  'onread, with a pause': () =>
    withTcp(
      (socket) => socket.end('abcdefgh'),
      async (port) => {
        const seen = [];
        const callback = (length, bytes) => {
          seen.push(bytes.toString('latin1', 0, length));
          if (seen.length > 1) return true;
          setTimeout(() => seen.push('resume') && socket.resume(), 20);
          return false;
        };
        const socket = net.connect({ port, host, onread: { buffer: Buffer.alloc(3), callback } });
        await once(
          socket.on('data', () => seen.push('data')),
          'close',
        );
        return seen.filter((each) => each !== 'resume');
      },
    ),
  'a write after the peer has closed the socket': () =>
    withTcp(
      (socket) => socket.end(),
      async (port) => {
        const socket = net.connect(port, host).on('error', ignore).resume();
        await once(socket, 'close');
        return new Promise((resolve) => socket.write('a', ({ code, message }) => resolve([code, message])));
      },
    ),
  'two UDP sockets with reuseAddr': async () => {
    const [first, second] = [1, 2].map(() => dgram.createSocket({ type: 'udp4', reuseAddr: true }));
    await once(first.bind(0, host), 'listening');
    const result = await outcome(() => once(second.bind(first.address().port, host), 'listening'));
    for (const socket of [first, second]) socket.close();
    return result;
  },
  addresses: () =>
    withTcp(
      (socket) => socket.end(socket.remoteAddress),
      async (port, server) => {
        const socket = net.connect(port, host);
        await once(socket, 'connect');
        return [
          server.address().address,
          socket.remoteAddress,
          socket.localAddress,
          socket.remotePort === port,
          await text(socket),
        ];
      },
    ),
  'a refused connection': async () => {
    const port = await closedPort();
    const [{ message, errno, syscall, address }] = await once(net.connect(port, host), 'error');
    return [message.replace(port, 'PORT'), errno, syscall, address];
  },
  'the callback of a write to a refused connection': async () => {
    const socket = net.connect(await closedPort(), host).on('error', ignore);
    return new Promise((resolve) => socket.write('a', (error) => resolve(error instanceof Error)));
  },
  'an invalid port': () => outcome(() => net.connect(70_000)),
  'a port in use': () =>
    withTcp(ignore, (port) => outcome(() => once(net.createServer().listen(port, host), 'listening'))),
  'listening twice': () => withTcp(ignore, (_, server) => outcome(() => server.listen(0))),
  'an aborted connection': () =>
    withTcp(
      (socket) => socket.on('error', ignore),
      (port) => eventsOf(net.connect({ port, host, signal: AbortSignal.timeout(20) }), 'error end'),
    ),
  'a socket that connects again': () =>
    withTcp(
      (socket) => socket.end('a'),
      async (port) => {
        const socket = net.connect(port, host).resume();
        await once(socket, 'close');
        return String((await once(socket.connect(port, host), 'data'))[0]);
      },
    ),
  'a reader that does not read holds up the writer': () => {
    const accepted = deferred();
    return withTcp(accepted.resolve, async (port) => {
      let isDone = false;
      const socket = net.connect(port, host).on('error', ignore);
      socket.write(Buffer.alloc(32 << 20), () => (isDone = true));
      const reader = await accepted.promise;
      await sleep(100);
      const result = [isDone, reader.readableLength < 1 << 20];
      for (const each of [socket, reader]) each.destroy();
      return result;
    });
  },
  'a slow reader receives everything': () =>
    withTcp(
      (socket) => socket.end(Buffer.alloc(600_000, 1)),
      async (port) => {
        const socket = net.connect(port, host);
        await sleep(50);
        return (await buffer(socket)).length;
      },
    ),
  'a write to a closed peer': () =>
    withTcp(
      (socket) => socket.destroy(),
      async (port) => {
        const socket = net.connect({ port, host, allowHalfOpen: true }).resume();
        await once(socket, 'end');
        const timer = setInterval(() => socket.write('a'), 5);
        return eventsOf(socket, 'error').finally(() => clearInterval(timer));
      },
    ),
  maxConnections: () =>
    withTcp(ignore, async (port, server) => {
      server.maxConnections = 1;
      const first = net.connect(port, host);
      await once(server, 'connection');
      return eventsOf(net.connect(port, host), 'connect end').finally(() => first.destroy());
    }),
  'close waits for a socket': closingAfter((socket) => socket.destroy()),
  'close after a socket has lost its listeners': closingAfter((socket) => socket.removeAllListeners().destroy()),
  'close after a destroyed socket has lost its listeners': closingAfter((socket) =>
    socket.destroy().removeAllListeners(),
  ),
  'the callback of end if the socket is destroyed a tick later': () =>
    withTcp(ignore, async (port) => {
      const socket = net.connect(port, host);
      await once(socket, 'connect');
      await new Promise(setImmediate);
      const seen = [];
      socket.end('a', (error) => seen.push(error?.code));
      process.nextTick(() => socket.destroy());
      await once(socket, 'close');
      return seen;
    }),
  'the callback of end if the socket is destroyed while it connects': () =>
    withTcp(ignore, async (port) => {
      const socket = net.connect(port, host);
      const ended = new Promise((resolve) => socket.end(resolve));
      socket.destroy();
      return (await ended)?.code;
    }),
  'the callback of a corked write if the socket is destroyed': () =>
    withTcp(ignore, async (port) => {
      const socket = net.connect(port, host);
      await once(socket, 'connect');
      socket.cork();
      const written = new Promise((resolve) => socket.write('a', resolve));
      socket.destroy();
      return (await written)?.code;
    }),
  'a socket without new': () => net.Socket() instanceof net.Socket,
  'a connected UDP socket that sends to a closed port': async () => {
    const closed = dgram.createSocket('udp4').bind(0, host);
    await once(closed, 'listening');
    const { port } = closed.address();
    const socket = dgram.createSocket('udp4');
    socket.connect(port, host, () => closed.close(() => socket.send('a')));
    const [{ code, syscall }] = await once(socket, 'error');
    socket.close();
    return [code, syscall];
  },
  'a datagram of 32-bit numbers': async () => {
    const socket = dgram.createSocket('udp4').bind(0, host);
    await once(socket, 'listening');
    socket.send(Uint32Array.of(0x01020304), socket.address().port, host);
    const [data, { address }] = await once(socket, 'message');
    socket.close();
    return [[...data], address];
  },
  'dns.lookup': () => new Promise((resolve) => dns.lookup('localhost', 4, (...args) => resolve(args))),
  'dns.lookup of an address': () => dns.promises.lookup(host, { all: true }),
};
