import { placeOrders } from './shop.mjs';
import { transports } from './transports.mjs';

await placeOrders(transports[process.env.TRANSPORT]);
