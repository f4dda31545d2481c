// A server that stores orders, and a client which checks that every confirmed order exists.

import assert from 'node:assert';
import { fsyncSync, openSync, readFileSync, writeFileSync, writeSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { transports } from './transports.mjs';

const ORDER_PORT = 7000;
const CHECK_PORT = 7001;
const checks = transports['socket.end'];

/** An order is two pages in two writes, so that `unsynced: latest` and `unsynced: partial` can damage it. */
const PAGE = 'x'.repeat(4096);
const ORDER = PAGE + PAGE;

const ORDER_TIMES_MS = [100, 200, 300];
const CHECK_TIME_MS = 800;

export async function serveOrders(transport) {
  const { SYNC, REPLIES } = process.env;
  writeFileSync('orders', '', { flag: 'a' });
  const file = await open('orders', 'r+');
  fsyncSync(openSync('.', 'r'));

  transport.serve(ORDER_PORT, async (id, reply) => {
    if (REPLIES === 'first') reply();
    writeSync(file.fd, PAGE, id * ORDER.length);
    writeSync(file.fd, PAGE, id * ORDER.length + PAGE.length);
    if (SYNC === 'blocking') fsyncSync(file.fd);
    if (SYNC === 'awaited') await file.sync();
    if (REPLIES === 'last') reply();
  });

  checks.serve(CHECK_PORT, (id, reply) => {
    const exists = readFileSync('orders', 'latin1').startsWith(ORDER, id * ORDER.length);
    reply(exists ? 'yes' : 'no');
  });
}

export async function placeOrders(transport) {
  const confirmed = [];
  async function place(id) {
    await sleep(ORDER_TIMES_MS[id]);
    await transport.ask(ORDER_PORT, id);
    confirmed.push(id);
  }
  // An order that meets the crash may fail, or never get a reply.
  for (const id of ORDER_TIMES_MS.keys()) place(id).catch(() => {});
  await sleep(CHECK_TIME_MS);

  assert(confirmed.length > 0, 'nothing was confirmed');
  for (const id of confirmed) {
    const answer = await checks.ask(CHECK_PORT, id);
    assert(answer === 'yes', `order ${id} was confirmed and is lost`);
  }
}
