import assert from 'node:assert';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import axios from 'axios';
import got from 'got';
import Redis from 'ioredis';
import pino from 'pino';
import { io } from 'socket.io-client';
import undici from 'undici';
import WebSocket from 'ws';

const body = { n: 21 };
const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
const at = (port) => `http://servers:${port}/`;
const fetched = async (port) => (await fetch(at(port), init)).json();

const exchanges = {
  express: () => fetched(3001),
  fastify: () => fetched(3002),
  koa: () => fetched(3003),
  axios: async () => (await axios.post(at(3004), body)).data,
  got: () => got.post(at(3004), { json: body }).json(),
  undici: async () => (await undici.request(at(3001), init)).body.json(),
  async ws() {
    const socket = new WebSocket('ws://servers:3005');
    await once(socket, 'open');
    socket.send(init.body);
    const [message] = await once(socket, 'message');
    socket.terminate();
    return JSON.parse(message);
  },
  'socket-io'() {
    const socket = io(at(3006));
    return socket.emitWithAck('double', body).finally(() => socket.close());
  },
  async ioredis() {
    const redis = new Redis('redis://servers');
    await redis.multi().set('n', 21).incrby('n', 21).exec();
    const n = Number(await redis.get('n'));
    redis.disconnect();
    return { n };
  },
  async pino() {
    const file = pino.destination({ dest: '/tmp/log', sync: false });
    pino(file).info({ n: 42 });
    file.end();
    await once(file, 'close');
    return { n: JSON.parse(readFileSync('/tmp/log')).n };
  },
};

export default async function (node) {
  for (const [name, exchange] of Object.entries(exchanges)) {
    assert.deepStrictEqual(await exchange(), { n: 42 }, name);
    node.mark(name);
  }
}
