import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import express from 'express';
import Fastify from 'fastify';
import { createRedisServer } from 'js-redis-server';
import Koa from 'koa';
import { Server } from 'socket.io';
import { WebSocketServer } from 'ws';

const double = ({ n }) => ({ n: 2 * n });

express()
  .use(express.json())
  .post('/', (req, res) => res.json(double(req.body)))
  .listen(3001);

await Fastify({ logger: true })
  .post('/', async ({ body }) => double(body))
  .listen({ port: 3002, host: '0.0.0.0' });

new Koa().use(async (context) => Object.assign(context, { body: double(await json(context.req)) })).listen(3003);

createServer(async (req, res) => {
  const body = gzipSync(JSON.stringify(double(await json(req))));
  res.writeHead(200, { 'content-type': 'application/json', 'content-encoding': 'gzip' }).end(body);
}).listen(3004);

new WebSocketServer({ port: 3005, perMessageDeflate: { threshold: 0 } }).on('connection', (socket) =>
  socket.on('message', (data) => socket.send(JSON.stringify(double(JSON.parse(data))))),
);

new Server(3006).on('connection', (socket) => socket.on('double', (body, reply) => reply(double(body))));

await createRedisServer({ port: 6379 });
