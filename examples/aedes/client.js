import assert from 'node:assert';
import { setTimeout as sleep } from 'node:timers/promises';
import mqtt from 'mqtt';

const url = process.env.BROKER_URL;
const messages = [1, 2, 3, 4, 5];
const received = [];

const subscriber = await mqtt.connectAsync(url, { clientId: 'subscriber', clean: process.env.SESSION === 'clean' });
subscriber.on('message', (_, text) => received.push(Number(text)));
await subscriber.subscribeAsync('numbers', { qos: 2 });

// QoS 2 promises that each message arrives exactly once (MQTT 3.1.1, section 4.3.3).
const publisher = await mqtt.connectAsync(url);
await Promise.all(messages.map((number) => publisher.publishAsync('numbers', String(number), { qos: 2 })));
await sleep(1000);
console.log(`received: ${received}`);

// When a persistent session reconnects, the broker sends whatever it has not delivered.
subscriber.stream.destroy();
await sleep(3000);
console.log(`after reconnecting: ${received}`);

await Promise.all([publisher.endAsync(true), subscriber.endAsync(true)]);
assert.deepStrictEqual(received.toSorted(), messages, `the subscriber received ${received}`);
