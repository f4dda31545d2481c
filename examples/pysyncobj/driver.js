// Passes the operations of the scenario's clients to the server on the same node.
import { createSocket } from 'node:dgram';

const PORT = 7000;

export default function drive(node) {
  // A request to a server that is still starting is lost, and its client times out.
  const socket = createSocket('udp4').on('error', () => {});
  const waiting = new Map();
  let requests = 0;

  socket.on('message', (data) => {
    const [, number, outcome, result] = /^(\d+) (\w+) ?(.*)$/s.exec(String(data));
    waiting.get(number)?.({ outcome, result });
    waiting.delete(number);
  });

  node.serve(async ({ f, key, value }) => {
    const number = String(++requests);
    socket.send(`${number} ${f} ${key} ${value ?? ''}`, PORT, '127.0.0.1');
    const { outcome, result } = await new Promise((resolve) => waiting.set(number, resolve));
    return outcome === 'ok' ? { outcome, value: f === 'get' ? result : null } : { outcome };
  });
}
