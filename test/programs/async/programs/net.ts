import { once } from 'node:events';
import net from 'node:net';
import { pipeline } from 'node:stream/promises';
import { errorOf, report, type TestNode } from './cases.ts';

const HOST = '127.0.0.1';

async function withServer(
  onConnection: (socket: net.Socket) => void,
  use: (port: number, server: net.Server) => unknown,
  options: net.ServerOpts = {},
) {
  const server = net.createServer(options, onConnection).listen(0, HOST);
  await once(server, 'listening');
  const result = await use((server.address() as net.AddressInfo).port, server);
  await new Promise((resolve) => server.close(resolve));
  return result;
}

/** The socket's events until it closes. */
function eventsOf(socket: net.Socket): Promise<unknown[]> {
  const events: unknown[] = [];
  for (const name of ['connect', 'ready', 'end', 'timeout']) socket.on(name, () => events.push(name));
  socket.on('data', (data) => events.push(String(data)));
  socket.on('error', ({ code }: NodeJS.ErrnoException) => events.push(code));
  return new Promise((resolve) => socket.on('close', (hadError) => resolve([...events, { hadError }])));
}

async function readAll(socket: net.Socket): Promise<Buffer> {
  const chunks = [];
  for await (const chunk of socket) chunks.push(chunk);
  return Buffer.concat(chunks);
}

const echo = (socket: net.Socket) => void socket.pipe(socket);

export default (node: TestNode) =>
  report(node, {
    echo: () => withServer(echo, (port) => eventsOf(net.connect(port, HOST).end('hello'))),
    'server speaks first': () =>
      withServer(
        (socket) => socket.end('greeting'),
        (port) => eventsOf(net.createConnection({ port, host: HOST })),
      ),
    'large transfer': () =>
      withServer(echo, async (port) => {
        const sent = Buffer.from(Array.from({ length: 150_000 }, (_, index) => (index * 7) % 251));
        const socket = net.connect(port, HOST);
        const hasRoom = socket.write(sent);
        const [received] = await Promise.all([readAll(socket), once(socket, 'drain').then(() => socket.end())]);
        return [hasRoom, received.equals(sent), socket.bytesRead, socket.bytesWritten];
      }),
    'order of small writes': () =>
      withServer(echo, async (port) => {
        const socket = net.connect(port, HOST);
        await once(socket, 'connect');
        const received = readAll(socket);
        await pipeline(
          Array.from({ length: 30 }, (_, index) => `${index},`),
          socket,
        );
        return String(await received);
      }),
    'half-open server': () =>
      withServer(
        (socket) => socket.resume().on('end', () => setTimeout(() => socket.end('after your end'), 5)),
        (port) => eventsOf(net.connect(port, HOST).end('x')),
        { allowHalfOpen: true },
      ),
    'peer destroys': () =>
      withServer(
        (socket) => socket.on('data', () => socket.destroy()),
        (port) => {
          const socket = net.connect(port, HOST, () => socket.write('x'));
          return eventsOf(socket);
        },
      ),
    'closed port': async () => eventsOf(net.connect((await withServer(echo, (port) => port)) as number, HOST)),
    'port in use': () =>
      withServer(echo, (port) => errorOf(() => once(net.createServer().listen(port, HOST), 'listening'))),
    'idle timeout': () =>
      withServer(echo, async (port) => {
        const socket = net.connect(port, HOST);
        await once(socket, 'connect');
        const events = eventsOf(socket);
        socket.setTimeout(5).once('timeout', () => socket.setTimeout(0).end());
        return events;
      }),
    'write after end': () =>
      withServer(echo, async (port) => {
        const socket = net.connect(port, HOST);
        await once(socket, 'connect');
        const events = eventsOf(socket);
        socket.end().write('late');
        return events;
      }),
    states: () =>
      withServer(echo, async (port, server) => {
        const socket = net.connect(port, HOST).resume();
        const states = [[socket.readyState, socket.connecting, socket.pending]];
        await once(socket, 'connect');
        states.push([socket.readyState, socket.connecting, socket.remotePort === port]);
        await once(socket.end(), 'close');
        return [states, socket.readyState, server.listening];
      }),
    addresses: () => ['10.0.0.1', '256.0.0.1', '1.2.3', '::1', 'n1', ''].map(net.isIP),
  });
