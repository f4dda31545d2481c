// Sends the operations of the g-set and lin-kv workloads to the PostgreSQL server on the same node. Only the primary
// answers.
import { connect, type Socket } from 'node:net';
import type { AsyncNode, AsyncResult, Operation } from 'splitbrain';

/** The first column of the result, or else an error code, which is empty if the connection has failed. */
type Answer = string[] | string;

const READ_ONLY = '25006';
const NOT_CONNECTED = '08001';
const idle = new Set<Socket>();

function message(type: string, body: string): Buffer {
  const bytes = Buffer.from(`${type}....${body}`, 'latin1');
  bytes.writeInt32BE(body.length + 4, type.length);
  return bytes;
}

/** Sends a message, and waits until the server is ready for the next one. */
function exchange(socket: Socket, request: Buffer): Promise<Answer> {
  return new Promise((resolve) => {
    const rows: string[] = [];
    let error: string | null = null;
    let bytes = Buffer.alloc(0);
    socket.removeAllListeners('data').removeAllListeners('close');
    socket.on('close', () => {
      idle.delete(socket);
      resolve('');
    });
    socket.on('data', (chunk: Buffer) => {
      bytes = Buffer.concat([bytes, chunk]);
      while (bytes.length >= 5 && bytes.length > bytes.readInt32BE(1)) {
        const [type, end] = [bytes.toString('latin1', 0, 1), 1 + bytes.readInt32BE(1)];
        if (type === 'D') rows.push(bytes.toString('latin1', 11, end));
        if (type === 'E') error = /\0C(\w+)/.exec(bytes.toString('latin1', 5, end))?.[1] ?? '';
        // A warning means that a commit has stopped waiting for its synchronous replica.
        if (type === 'N' && bytes.toString('latin1', 5, end).includes('\0VWARNING')) error = '';
        if (type === 'Z') resolve(error ?? rows);
        bytes = bytes.subarray(end);
      }
    });
    socket.write(request);
  });
}

async function query(sql: string): Promise<Answer> {
  let [socket] = idle;
  if (socket === undefined) {
    socket = connect(5432, 'localhost').on('error', () => {});
    if (!Array.isArray(await exchange(socket, message('', '\0\x03\0\0user\0postgres\0\0')))) return NOT_CONNECTED;
  }
  idle.delete(socket);
  const answer = await exchange(socket, message('Q', `${sql}\0`));
  if (!socket.destroyed) idle.add(socket);
  return answer;
}

function statementOf({ f, key, value }: Operation): string {
  if (f === 'add') return `insert into splitbrain.elements values (${value})`;
  if (f === 'write')
    return `insert into splitbrain.registers values ('${key}', ${value}) on conflict (key) do update set value = ${value}`;
  if (f === 'cas') {
    const [from, to] = value as number[];
    return `update splitbrain.registers set value = ${to} where key = '${key}' and value = ${from} returning 1`;
  }
  // A replica refuses to read for update.
  const source = key === '' ? 'elements' : `registers where key = '${key}'`;
  return `select from splitbrain.elements where false for update; select value from splitbrain.${source}`;
}

async function perform(operation: Operation): Promise<AsyncResult> {
  const { f, key } = operation;
  const answer = await query(statementOf(operation));
  if (answer === READ_ONLY || answer === NOT_CONNECTED) return { outcome: 'redirect', hint: null };
  if (!Array.isArray(answer)) return { outcome: 'unknown' };
  if (f !== 'read') return f === 'cas' && answer.length === 0 ? { outcome: 'fail' } : { outcome: 'ok', value: null };
  return { outcome: 'ok', value: key === '' ? answer.map(Number) : answer.length === 0 ? null : Number(answer[0]) };
}

/** A program that manages the servers, and that can promote a synchronous replica only after it has recorded one. */
interface Manager {
  /** The setting that makes the manager choose a synchronous replica. */
  readonly synchronous: unknown;
  readonly statusUrl: string;
  /** A regular expression that the status matches once the replica is recorded. */
  readonly recorded: string;
}

interface Options {
  readonly nodes: number;
  readonly manager?: Manager;
}

async function hasRecordedStandby({ statusUrl, recorded }: Manager): Promise<boolean> {
  return new RegExp(recorded).test(await fetch(statusUrl).then((response) => response.text(), String));
}

/** Returns what the primary is still waiting for, or null if this node is ready. */
async function awaited({ nodes, manager }: Options): Promise<string | null> {
  const needsStandby = manager !== undefined && !/^(false|off|no|0)$/i.test(`${manager.synchronous}`) && nodes > 1;
  const answer = await query(`select case
    when pg_is_in_recovery() then (select coalesce(min(''), 'a primary') from pg_stat_wal_receiver where status = 'streaming')
    when (select count(*) from pg_stat_replication where state = 'streaming') < ${nodes - 1} then 'its replicas'
    when (${needsStandby} or current_setting('synchronous_standby_names') <> '')
      and not exists (select from pg_stat_replication where sync_state in ('sync', 'quorum'))
      then 'a replica that is named in synchronous_standby_names'
    else '' end`);
  if (!Array.isArray(answer)) return 'connections';
  if (answer[0]) return answer[0];
  return !needsStandby || (await hasRecordedStandby(manager)) ? null : 'its manager to record the synchronous replica';
}

export default async function (node: AsyncNode) {
  node.serve(perform);
  for (let last = null; node.incarnation === 1; await new Promise((resolve) => setTimeout(resolve, 250))) {
    const what = await awaited(node.options);
    if (what === null) break;
    if (what !== last) console.log(`PostgreSQL is waiting for ${what}`);
    last = what;
  }
  while (node.options.hasFinalCheck && !Array.isArray(await query('select 1')))
    await new Promise((resolve) => setTimeout(resolve, 100));
  node.mark('ready');
}
