import express from 'express';
import { serveOrders } from './shop.mjs';

await serveOrders({
  serve(port, handle) {
    const app = express();
    app.get('/:id', (request, response) => handle(request.params.id, () => response.json({})));
    app.listen(port);
  },
});
