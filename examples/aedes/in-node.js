// Runs the same broker and client in plain Node, on the loopback interface: node aedes/in-node.js [clean]
import { once } from 'node:events';
import net from 'node:net';
import { Aedes } from 'aedes';

const broker = await Aedes.createBroker();
const server = net.createServer(broker.handle).listen(0, '127.0.0.1');
await once(server, 'listening');
process.env.BROKER_URL = `mqtt://127.0.0.1:${server.address().port}`;
process.env.SESSION = process.argv[2] ?? 'persistent';
await import('./client.js');
process.exit();
