// A key-value store. The first node stores all data, and the other nodes forward requests to it.
// No crash loses data. As an exercise, keep the store available while the first node is down.
import { node } from './node.mjs';

const isPrimary = () => node.id === node.ids[0];

node.on('init', () => {
  if (isPrimary()) node.becomes('leader', 1);
});

function handle(client, body) {
  if (!isPrimary()) node.send(node.ids[0], { type: 'forward', client, request: body });
  else if (body.type === 'read' || isNew(client, body.msg_id)) node.reply(client, body, execute(body));
}

for (const type of ['read', 'write', 'cas']) node.on(type, handle);
node.on('forward', (_src, { client, request }) => handle(client, request));

// The network may duplicate a request, and an update must not take effect twice. A client's IDs only increase.
function isNew(client, id) {
  if (id <= (node.disk[`last-${client}`] ?? -1)) return false;
  node.store(`last-${client}`, id);
  return true;
}

function execute({ type, key, value, from, to }) {
  const known = node.disk[key];
  if (type === 'write') node.store(key, value);
  else if (known === undefined) return { type: 'error', code: 20, text: 'no such key' };
  else if (type === 'read') return { type: 'read_ok', value: known };
  else if (known !== from) return { type: 'error', code: 22, text: 'value does not match' };
  else node.store(key, to);
  return { type: `${type}_ok` };
}

node.run();
