// Waits until the transfers should be over, and checks that no money is missing and no transaction is in doubt.
import assert from 'node:assert';
import { setTimeout } from 'node:timers/promises';
import { connectToBoth } from './coordinator.ts';

export default async function () {
  await setTimeout(6000);
  let total = 0;
  for (const server of await connectToBoth()) {
    const { rows } = await server.query('select gid from pg_prepared_xacts');
    assert.equal(rows.length, 0, `${rows[0]?.gid} is still in doubt on ${server.host}`);
    total += (await server.query('select balance from accounts')).rows[0].balance;
    await server.end();
  }
  assert.equal(total, 200);
}
