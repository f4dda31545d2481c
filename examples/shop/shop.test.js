import assert from 'node:assert';
import { simulation } from 'splitbrain/node-test';

const hosts = {
  db: () => import('./db.js'),
  payments: () => import('./payments.js'),
  orders: () => import('./orders.js'),
};
const env = { DATABASE_URL: 'postgres://app@db/shop', PAYMENTS_URL: 'http://payments:3000', UNIQUE_KEY: 1 };

simulation('a slow database causes no second charge', { hosts, env, seeds: 3 }, async (sim) => {
  await sim.pause('db');
  const paid = fetch('http://orders:3000/orders/A1', { method: 'PUT' });
  await sim.sleep(1500);
  await sim.resume('db');
  await paid;
  assert.deepEqual(await (await fetch('http://payments:3000/charges')).json(), [{ order_id: 'A1' }]);
});
