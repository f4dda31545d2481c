// The ways to acknowledge an order with Node's own modules. A transport has two functions:
// `serve(port, handle)` calls `handle(id, reply)` for each request, and `ask(port, id)` resolves at the first sign of
// the reply.

import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';

export const SERVER = 'server';

/** A crash resets connections, which is no failure. */
export function ignoreErrors(emitter) {
  return emitter.on('error', () => {});
}

/** @param reply receives the response of a request */
function overHttp(reply) {
  return {
    serve(port, handle) {
      const server = http.createServer((request, response) => handle(request.url.slice(1), () => reply(response)));
      server.listen(port);
    },
    async ask(port, id) {
      const request = http.get({ host: SERVER, port, path: `/${id}`, agent: false });
      const [response] = await once(ignoreErrors(request), 'response');
      ignoreErrors(response).resume();
    },
  };
}

/** @param method the method of the socket that sends the reply */
function overTcp(method) {
  return {
    serve(port, handle) {
      const server = net.createServer((socket) => {
        const reply = (text = 'ok') => socket[method](text);
        ignoreErrors(socket).on('data', (id) => handle(String(id), reply));
      });
      server.listen(port);
    },
    async ask(port, id) {
      const socket = ignoreErrors(net.connect(port, SERVER));
      socket.write(String(id));
      const [data] = await once(socket, 'data');
      socket.end();
      return String(data);
    },
  };
}

/** @param prepareReply resolves to the function that replies to a peer */
function overUdp(prepareReply) {
  return {
    serve(port, handle) {
      const socket = createSocket('udp4');
      socket.on('message', async (id, peer) => handle(String(id), await prepareReply(socket, peer)));
      socket.bind(port);
    },
    async ask(port, id) {
      const socket = createSocket('udp4');
      socket.send(String(id), port, SERVER);
      await once(socket, 'message');
      socket.close();
    },
  };
}

/** Ends a response in a later event, so that `end` cannot be the call that sends it. */
function endLater(response) {
  setImmediate(() => response.end());
}

export const transports = {
  'res.end': overHttp((response) => response.end('ok')),
  'res.write and res.end': overHttp((response) => {
    response.write('o');
    response.end('k');
  }),
  'res.write': overHttp((response) => {
    response.write('ok');
    endLater(response);
  }),
  'res.flushHeaders': overHttp((response) => {
    response.flushHeaders();
    endLater(response);
  }),
  'res.uncork': overHttp((response) => {
    response.cork();
    response.write('ok');
    response.uncork();
    endLater(response);
  }),
  'socket.write': overTcp('write'),
  'socket.end': overTcp('end'),
  'unconnected UDP': overUdp((socket, { port, address }) => {
    return () => socket.send('ok', port, address);
  }),
  'connected UDP': overUdp(async (_, { port, address }) => {
    const socket = createSocket('udp4');
    socket.connect(port, address);
    await once(socket, 'connect');
    return () => socket.send('ok', () => socket.close());
  }),
};
