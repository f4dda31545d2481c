import dgram from 'node:dgram';
import { once } from 'node:events';
import { errorOf, report, type TestNode } from './cases.ts';

const HOST = '127.0.0.1';

async function bound(): Promise<dgram.Socket> {
  const socket = dgram.createSocket('udp4').bind(0, HOST);
  await once(socket, 'listening');
  return socket;
}

export default async function (node: TestNode) {
  const [a, b] = [await bound(), await bound()];
  const { port } = b.address();
  const received = async (send: () => void) => {
    send();
    const [data, from] = await once(b, 'message');
    return [String(data), Buffer.isBuffer(data), from.size, from.family, from.port === a.address().port];
  };
  const sendResult = (data: Buffer) =>
    new Promise((resolve) =>
      a.send(data, port, HOST, (error, bytes) => resolve((error as NodeJS.ErrnoException | null)?.code ?? bytes)),
    );
  await report(node, {
    string: () => received(() => a.send('héllo', port, HOST)),
    slice: () => received(() => a.send(Buffer.from('abcdef'), 1, 3, port, HOST)),
    list: () => received(() => a.send(['ab', Buffer.from('cd')], port, HOST)),
    callback: async () => (await Promise.all([sendResult(Buffer.from('abc')), once(b, 'message')]))[0],
    reply: async () => {
      b.once('message', (data, from) => b.send(data, from.port, from.address));
      a.send('ping', port, HOST);
      return String((await once(a, 'message'))[0]);
    },
    'too large': () => sendResult(Buffer.alloc(70_000)),
    'bad port': () => errorOf(() => a.send('x', 0, HOST)),
    'bound twice': () => errorOf(() => a.bind(0, HOST)),
    'port in use': async () => {
      const other = dgram.createSocket('udp4').bind(port, HOST);
      const error = await errorOf(() => once(other, 'listening'));
      other.close();
      return error;
    },
    connected: async () => {
      a.connect(port, HOST);
      await once(a, 'connect');
      return received(() => a.send('direct'));
    },
    closed: async () => {
      await Promise.all([once(a.close(), 'close'), once(b.close(), 'close')]);
      return [await errorOf(() => a.send('x', port, HOST)), await errorOf(() => a.close())];
    },
  });
}
