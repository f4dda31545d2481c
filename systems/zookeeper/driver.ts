// Keeps the set of the g-set workload as children of the root, through the ZooKeeper server on the same node.
import { connect } from 'node:net';
import type { AsyncNode, AsyncResult, Operation } from 'splitbrain';

/** Sends a request. Returns the reply, or null if the connection ends first. */
type Call = (operation: number, ...parts: Buffer[]) => Promise<Buffer | null>;

const [CREATE, GET_CHILDREN, SYNC] = [1, 8, 9];
const SESSION_MS = 30_000;
/** The offsets in a reply. */
const [ERROR, CHILDREN] = [12, 20];

function int(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

const sized = (...parts: Buffer[]) => Buffer.concat([int(Buffer.concat(parts).length), ...parts]);
const text = (value: string) => sized(Buffer.from(value));
const OPEN_TO_ALL = Buffer.concat([int(1), int(31), text('world'), text('anyone')]);

let session: Promise<Call | null> | null = null;

async function openSession(): Promise<Call | null> {
  const waiting: ((reply: Buffer | null) => void)[] = [];
  let bytes = Buffer.alloc(0);
  let lastId = 0;
  const socket = connect(2181, 'localhost').on('error', () => {});
  socket.on('close', () => {
    session = null;
    for (const resolve of waiting.splice(0)) resolve(null);
  });
  socket.on('data', (chunk: Buffer) => {
    bytes = Buffer.concat([bytes, chunk]);
    while (bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE(0)) {
      waiting.shift()?.(bytes.subarray(4, 4 + bytes.readInt32BE(0)));
      bytes = bytes.subarray(4 + bytes.readInt32BE(0));
    }
  });
  const send = (...parts: Buffer[]) =>
    new Promise<Buffer | null>((resolve) => {
      if (socket.destroyed) return resolve(null);
      waiting.push(resolve);
      socket.write(sized(...parts));
    });
  const isOpen = await send(Buffer.alloc(12), int(SESSION_MS), Buffer.alloc(8), sized(Buffer.alloc(16)));
  return isOpen && ((operation, ...parts) => send(int(++lastId), int(operation), ...parts));
}

const succeeded = (reply: Buffer | null): reply is Buffer => reply?.readInt32BE(ERROR) === 0;

async function perform({ f, value }: Operation): Promise<AsyncResult> {
  session ??= openSession();
  const call = await session;
  if (call === null) return { outcome: 'redirect', hint: null };
  if (f === 'add') {
    const reply = await call(CREATE, text(`/${value}`), int(0), OPEN_TO_ALL, int(0));
    return succeeded(reply) ? { outcome: 'ok', value: null } : { outcome: 'unknown' };
  }
  // A follower answers from its own copy, so it must first catch up with the leader.
  const reply = succeeded(await call(SYNC, text('/'))) ? await call(GET_CHILDREN, text('/'), Buffer.of(0)) : null;
  if (!succeeded(reply)) return { outcome: 'unknown' };
  const names: string[] = [];
  for (let at = CHILDREN; at < reply.length; at += 4 + names.at(-1)!.length)
    names.push(reply.toString('latin1', at + 4, at + 4 + reply.readInt32BE(at)));
  return { outcome: 'ok', value: names.map(Number).filter(Number.isInteger) };
}

export default function (node: AsyncNode) {
  node.serve(perform);
}
