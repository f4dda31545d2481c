import assert from 'node:assert';

await fetch('http://orders:3000/orders/A1', { method: 'PUT' });
const charges = await (await fetch('http://payments:3000/charges')).json();
assert(charges.length === 1, `the order was charged ${charges.length} times`);
