// Each case lists the events of one socket, and the point at which the promise jobs that each event started have run.
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { closedPort, deferred, host, withTcp } from './support.mjs';

const EVENTS = ['connect', 'data', 'end', 'finish', 'error', 'close'];
const ignore = () => {};

/** Resolves after the socket has closed. `act` receives the socket, and a function that makes a recorded callback. */
function orderOf(socket, act) {
  const seen = [];
  const closed = deferred();
  const record = (name) => async () => {
    seen.push(name);
    for (let jobs = 0; jobs < 10; jobs += 1) await null;
    seen.push(`jobs of ${name}`);
    if (name === 'close') closed.resolve(seen);
  };
  for (const name of EVENTS) socket.on(name, record(name));
  act(socket, record);
  return closed.promise;
}

const passive = (act) => (socket) => act(socket.on('error', ignore).resume(), () => ignore);

function ofClient(client, server, options = {}) {
  return () => withTcp(passive(server), (port) => orderOf(net.connect({ port, host, ...options }), client));
}

function ofServer(server, client, options = {}) {
  return () => {
    const order = deferred();
    const connect = (port) => {
      passive(client)(net.connect(port, host));
      return order.promise;
    };
    return withTcp((socket) => order.resolve(orderOf(socket, server)), connect, options);
  };
}

const on = (event, act) => (socket, record) => socket.once(event, () => act(socket, record));
const ends = (socket) => socket.end();
const endsWithData = (socket) => socket.end('a');
const writes = (socket) => socket.write('a');
const destroys = (socket) => socket.destroy();
const resets = (socket) => socket.resetAndDestroy();
const halfOpen = { allowHalfOpen: true };

export default {
  'the server ends': ofClient(ignore, ends),
  'the server ends with data': ofClient(ignore, endsWithData),
  'the server answers and ends': ofClient(writes, on('data', endsWithData)),
  'the server destroys its socket': ofClient(writes, on('data', destroys)),
  'the server resets': ofClient(writes, on('data', resets)),
  'the client ends before it is connected': ofClient(ends, ignore),
  'the client ends with data and a callback': ofClient(
    on('connect', (socket, record) => socket.end('a', record('ended'))),
    ignore,
  ),
  'the client writes with a callback': ofClient(
    on('connect', (socket, record) => socket.write('a', record('written'))),
    on('data', ends),
  ),
  'the client ends on data': ofClient(on('data', ends), writes),
  'the client destroys its socket on data': ofClient(on('data', destroys), writes),
  'the client destroys its socket with an error': ofClient(
    on('connect', (socket) => socket.destroy(new Error('failed'))),
    ignore,
  ),
  'the client destroys its socket before it is connected': ofClient(destroys, ignore),
  'the client destroys its socket on end': ofClient(on('end', destroys), endsWithData),
  'the client calls destroySoon': ofClient(
    on('data', (socket) => socket.destroySoon()),
    writes,
  ),
  'a half-open client ends later': ofClient(
    on('end', (socket) => sleep(5).then(() => socket.end())),
    endsWithData,
    halfOpen,
  ),
  'the connection is refused': async () => orderOf(net.connect(await closedPort(), host), ignore),
  'a server sees its client end': ofServer(ignore, endsWithData),
  'a server answers and ends': ofServer(on('data', endsWithData), writes),
  'a half-open server answers on end': ofServer(on('end', endsWithData), endsWithData, halfOpen),
  'a server sees a reset': ofServer(writes, on('data', resets)),
};
