// The server and the client of shop.mjs as a node class. n1 serves, and n2 orders.

import { defineProtocol, Node } from 'splitbrain';

const SERVER = 0;
const ORDER_TIMES_US = [100_000, 200_000, 300_000];
const CHECK_TIME_US = 800_000;

class Shop extends Node {
  orders = this.disk.map('orders');
  confirmed = [];

  onStart() {
    if (this.id === SERVER) return;
    for (const [id, timeUs] of ORDER_TIMES_US.entries()) this.setTimer('Order', timeUs, id);
    this.setTimer('Check', CHECK_TIME_US);
  }

  onOrderTimeout(id) {
    this.send(SERVER, { type: 'Order', id });
  }

  onOrder(from, { id }) {
    const { repliesFirst, syncs } = this.options;
    if (repliesFirst) this.send(from, { type: 'Confirmation', id });
    if (syncs) this.orders.set(id, true);
    else this.orders.setUnforced(id, true);
    if (!repliesFirst) this.send(from, { type: 'Confirmation', id });
  }

  onConfirmation(_, { id }) {
    this.confirmed.push(id);
  }

  onCheckTimeout() {
    if (this.confirmed.length === 0) throw new Error('nothing was confirmed');
    this.send(SERVER, { type: 'Check', ids: this.confirmed });
  }

  onCheck(_, { ids }) {
    for (const id of ids) if (!this.orders.has(id)) throw new Error(`order ${id} was confirmed and is lost`);
  }
}

export default defineProtocol({
  name: 'shop',
  about: 'Confirms orders.',
  nodes: 2,
  node: Shop,
  receives: { Order: true, Confirmation: true, Check: true },
  timers: { Order: true, Check: true },
  disk: ['orders'],
  options: {
    repliesFirst: { kind: 'flag', about: 'Confirms an order before storing it.', default: false },
    syncs: { kind: 'flag', about: 'Syncs each order.', default: false },
  },
  properties: [],
});
