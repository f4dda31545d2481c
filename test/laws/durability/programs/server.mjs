import { serveOrders } from './shop.mjs';
import { transports } from './transports.mjs';

await serveOrders(transports[process.env.TRANSPORT]);
