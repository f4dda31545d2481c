// The rows of the grid: one server for each way to acknowledge an order. Their code is in `programs`.

import type { Fields } from '../model/scenario.ts';

/** How a server syncs an order, and whether it replies before or after storing it. */
export interface Behaviour {
  readonly sync: 'blocking' | 'awaited' | 'none';
  readonly replies: 'first' | 'last';
}

export interface Server {
  readonly name: string;
  readonly kind: 'async' | 'native' | 'class';
  /** Node.js sends this reply only in the next tick, and so after any blocking sync in the same handler. */
  readonly sendsLater?: true;
  /** A limit that the manual states: the simulator sends this reply at once, although Node.js does not. */
  readonly isSentTooEarly?: true;
  /** Whether the row has every column. The others leave out combinations that do not depend on the reply. */
  readonly isThorough?: true;
  protocol(behaviour: Behaviour): Fields;
}

function environmentOf(transport: string, { sync, replies }: Behaviour): Fields {
  return { TRANSPORT: transport, SYNC: sync, REPLIES: replies };
}

/** @param transport a key of `transports` in programs/transports.mjs, for the programs that use it */
function asyncServer(transport: string, server = './server.mjs', client = './client.mjs'): Server {
  return {
    name: transport,
    kind: 'async',
    protocol: (behaviour) => ({ main: { server, client }, env: environmentOf(transport, behaviour) }),
  };
}

export const SERVERS: readonly Server[] = [
  { ...asyncServer('res.end'), isThorough: true },
  asyncServer('res.write and res.end'),
  { ...asyncServer('res.write'), sendsLater: true },
  asyncServer('res.flushHeaders'),
  asyncServer('res.uncork'),
  asyncServer('socket.write'),
  asyncServer('socket.end'),
  { ...asyncServer('unconnected UDP'), sendsLater: true, isSentTooEarly: true },
  asyncServer('connected UDP'),
  { ...asyncServer('res.end', './express-server.mjs'), name: 'Express' },
  asyncServer('ws', './ws-server.mjs', './ws-client.mjs'),
  {
    name: 'C',
    kind: 'native',
    isThorough: true,
    protocol: (behaviour) => ({
      speaks: 'sockets',
      run: { server: './server', client: './client.mjs' },
      stalls: false,
      env: environmentOf('socket.write', behaviour),
    }),
  },
  {
    name: 'a node class',
    kind: 'class',
    protocol: ({ sync, replies }) => ({
      use: './node-class.mjs',
      repliesFirst: replies === 'first',
      syncs: sync !== 'none',
    }),
  },
];
