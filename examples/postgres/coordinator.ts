// Runs transfers from east to west with two-phase commit. A transfer commits if its decision reaches the disk.
import pg from 'pg';
import type { AsyncNode } from 'splitbrain';

const TRANSFERS = 40;

export async function connectToBoth(): Promise<pg.Client[]> {
  const clients = ['east', 'west'].map((host) => new pg.Client({ host, user: 'postgres' }));
  for (const client of clients) await client.connect();
  return clients;
}

/** Ends the sessions of the previous coordinator, and then resolves the transactions that it left in doubt. */
async function recover(node: AsyncNode, server: pg.Client): Promise<void> {
  await server.query(`select pg_terminate_backend(pid, 1000) from pg_stat_activity
    where backend_type = 'client backend' and client_addr = inet_client_addr() and pid <> pg_backend_pid()`);
  for (const { gid } of (await server.query('select gid from pg_prepared_xacts')).rows) {
    node.mark('in-doubt');
    await server.query(`${node.disk.get(gid) === 'commit' ? 'commit' : 'rollback'} prepared '${gid}'`);
  }
}

export default async function (node: AsyncNode) {
  const servers = await connectToBoth();
  if (node.options.recovers) for (const server of servers) await recover(node, server);
  for (let count = node.disk.keys().length; count < TRANSFERS; count += 1) {
    const id = `transfer-${node.incarnation}-${count}`;
    for (const [index, server] of servers.entries()) {
      const change = index === 0 ? -1 : 1;
      await server.query(`begin; update accounts set balance = balance + ${change}; prepare transaction '${id}'`);
    }
    await node.disk.set(id, 'commit');
    for (const server of servers) await server.query(`commit prepared '${id}'`);
  }
  for (const server of servers) await server.end();
}
