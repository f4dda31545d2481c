import { once } from 'node:events';
import { WebSocket } from 'ws';
import { placeOrders } from './shop.mjs';
import { ignoreErrors, SERVER } from './transports.mjs';

await placeOrders({
  async ask(port, id) {
    const socket = ignoreErrors(new WebSocket(`ws://${SERVER}:${port}`));
    await once(socket, 'open');
    socket.send(String(id));
    await once(socket, 'message');
    socket.terminate();
  },
});
