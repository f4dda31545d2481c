import { createSocket } from 'node:dgram';

export default (node) => {
  const socket = createSocket('udp4').on('error', () => {});
  const waiting = [];
  socket.on('message', (data) => {
    const [id, value] = String(data).split(' ').map(Number);
    waiting[id]({ outcome: 'ok', value: value || null });
  });
  node.serve(
    ({ f, key, value }) =>
      new Promise((resolve) => {
        socket.send(`${waiting.length} ${f} ${key} ${value ?? 0}`, 7000, '127.0.0.1');
        waiting.push(resolve);
      }),
  );
};
