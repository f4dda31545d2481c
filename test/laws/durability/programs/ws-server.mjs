import { WebSocketServer } from 'ws';
import { serveOrders } from './shop.mjs';
import { ignoreErrors } from './transports.mjs';

await serveOrders({
  serve(port, handle) {
    new WebSocketServer({ port }).on('connection', (socket) => {
      ignoreErrors(socket).on('message', (id) => handle(String(id), () => socket.send('ok')));
    });
  },
});
