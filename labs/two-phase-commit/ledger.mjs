// What the checks know about a run. Grading uses the lab's own copy of this file.

/** A sync may be in progress when a server writes, so only the second one is sure to include the write. */
const SYNCS_UNTIL_DURABLE = 2;

/** Records the votes and decisions of each transaction. It reads no messages or stored values, so it fits any design. */
export class Ledger {
  transactions = new Map();
  /** For each server, the votes and decisions whose writes may not be durable yet. */
  recent = new Map();

  constructor(world) {
    this.world = world;
    this.coordinator = world.servers.find((node) => world.plays(node, 'coordinator'));
    this.participants = world.servers.filter((node) => node !== this.coordinator);
  }

  transaction(name) {
    if (!this.transactions.has(name))
      this.transactions.set(name, { name, begunUs: this.world.now(), yes: [], no: [], commit: [], abort: [] });
    return this.transactions.get(name);
  }

  onTransactionBegun(_node, { transaction }) {
    this.transaction(transaction);
  }

  onTransactionVoted(node, { transaction, vote }) {
    this.record(node, this.transaction(transaction), vote);
  }

  onTransactionDecided(node, { transaction, outcome }) {
    this.record(node, this.transaction(transaction), outcome);
  }

  /** @param kind `yes`, `no`, `commit` or `abort` */
  record(node, transaction, kind) {
    if (transaction[kind].some((event) => event.node === node && !event.mayBeLost)) return;
    const event = { node, kind, atUs: this.world.now(), syncs: 0, mayBeLost: false };
    transaction[kind].push(event);
    if (!this.recent.has(node)) this.recent.set(node, new Set());
    this.recent.get(node).add(event);
  }

  onDurable(node) {
    for (const event of this.recent.get(node) ?? []) {
      event.syncs += 1;
      if (event.syncs === SYNCS_UNTIL_DURABLE) this.recent.get(node).delete(event);
    }
  }

  onCrash(node, { lostWrites }) {
    for (const event of this.recent.get(node) ?? []) event.mayBeLost = lostWrites > 0;
    this.recent.delete(node);
  }
}
