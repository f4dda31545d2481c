import assert from 'node:assert'; import { once } from 'node:events'; import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
await sleep(300);
const socket = net.connect(7000, 'server').on('error', () => {}); socket.write('save');
await sleep(500); socket.destroy();
const [exists] = await once(net.connect(7001, 'server'), 'data');
assert(String(exists) === 'true', 'the state is lost');
