// The peer that linux.txt describes.
import fs from 'node:fs';
import net from 'node:net';

fs.appendFileSync('journal', '');
net
  .createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', (bytes) => {
      const isQuery = String(bytes) === '?';
      const reply = isQuery ? fs.readFileSync('journal') : bytes;
      fs.writeFileSync('journal', isQuery ? '' : bytes, { flag: isQuery ? 'w' : 'a' });
      socket.write(`[${reply}]`);
    });
  })
  .listen(Number(process.env.PEER_PORT), process.env.PEER_BIND, () => console.log('listening'));
