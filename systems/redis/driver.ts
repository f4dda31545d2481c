// Sends the operations of the g-set and lin-kv workloads to the Redis server on the same node. Only the primary answers.
import { connect, type Socket } from 'node:net';
import type { AsyncNode, AsyncResult, Operation } from 'splitbrain';

type Reply = string | null | Error | Reply[];

const CAS = "if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end redis.call('set', KEYS[1], ARGV[2]) return 1";

/** Returns a reply and the text after it, or null if the reply is incomplete. */
function parse(text: string): [Reply, string] | null {
  const end = text.indexOf('\r\n');
  if (end < 0) return null;
  const line = text.slice(1, end);
  const count = Number(line);
  let rest = text.slice(end + 2);
  if (text[0] === '-') return [new Error(line), rest];
  if (text[0] !== '$' && text[0] !== '*') return [line, rest];
  if (count < 0) return [null, rest];
  if (text[0] === '$') return rest.length < count + 2 ? null : [rest.slice(0, count), rest.slice(count + 2)];
  const items: Reply[] = [];
  while (items.length < count) {
    const item = parse(rest);
    if (item === null) return null;
    items.push(item[0]);
    rest = item[1];
  }
  return [items, rest];
}

const idle = new Set<Socket>();

/** Returns undefined if the connection fails. */
function call(...words: unknown[]): Promise<Reply | undefined> {
  return new Promise((resolve) => {
    const [socket = connect(6379, 'localhost').setEncoding('utf8')] = idle;
    let received = '';
    idle.delete(socket);
    socket.removeAllListeners('data').removeAllListeners('close').removeAllListeners('error');
    socket.on('data', (text) => {
      received += text;
      const reply = parse(received);
      if (reply === null) return;
      idle.add(socket);
      resolve(reply[0]);
    });
    socket.on('error', () => {});
    socket.on('close', () => {
      idle.delete(socket);
      resolve(undefined);
    });
    socket.write(`*${words.length}\r\n${words.map((word) => `$${`${word}`.length}\r\n${word}\r\n`).join('')}`);
  });
}

function commandOf({ f, key, value }: Operation): unknown[] {
  if (f === 'add') return ['SADD', 'elements', value];
  if (f === 'read') return key === '' ? ['SMEMBERS', 'elements'] : ['GET', key];
  return f === 'write' ? ['SET', key, value] : ['EVAL', CAS, 1, key, ...(value as number[])];
}

async function perform(operation: Operation): Promise<AsyncResult> {
  const { f } = operation;
  // A replica would answer a read, possibly with old data.
  if (f === 'read' && !`${await call('ROLE')}`.startsWith('master')) return { outcome: 'redirect', hint: null };
  const reply = await call(...commandOf(operation));
  if (reply instanceof Error && /\b(READONLY|LOADING|NOREPLICAS|MASTERDOWN)\b/.test(reply.message))
    return { outcome: 'redirect', hint: null };
  if (reply === undefined || reply instanceof Error) return { outcome: 'unknown' };
  if (f !== 'read') return f === 'cas' && reply === '0' ? { outcome: 'fail' } : { outcome: 'ok', value: null };
  return { outcome: 'ok', value: Array.isArray(reply) ? reply.map(Number) : reply === null ? null : Number(reply) };
}

/** A primary is ready when all replicas are online, and a replica when it has copied the primary. */
async function isReady(nodes: number): Promise<boolean> {
  const info = `${await call('INFO', 'replication')}`;
  if (info.includes('role:master')) return info.split('state=online').length === nodes;
  return info.includes('master_link_status:up');
}

export default async function (node: AsyncNode) {
  node.serve(perform);
  while (node.incarnation === 1 && !(await isReady(node.options.nodes ?? 1)))
    await new Promise((resolve) => setTimeout(resolve, 100));
  while (node.options.hasFinalCheck && !`${await call('INFO', 'persistence')}`.includes('\nloading:0'))
    await new Promise((resolve) => setTimeout(resolve, 100));
  node.mark('ready');
}
