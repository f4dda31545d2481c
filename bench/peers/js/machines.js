// The ping and register workloads as plain state machines, which receive a message and send others.
export const count = { delivered: 0, answered: 0 };

/** Returns a seeded generator of numbers in [0, 1). */
export function seeded(seed) {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4294967296;
  };
}

class Pinger {
  turn = 0;
  constructor(id, send) {
    Object.assign(this, { id, send });
  }
  start() {
    for (let sent = 0; sent < 45; sent += 1) this.pass(0);
  }
  receive(_from, { hop }) {
    this.pass(hop + 1);
  }
  pass(hop) {
    this.turn = (this.turn + 1) % 4;
    this.send((this.id + 1 + this.turn) % 5, { type: 'Ping', hop });
  }
}

class Leader {
  log = [];
  value = 0;
  constructor(_id, send) {
    this.send = send;
  }
  start() {}
  receive(from, { type, value, index }) {
    if (type === 'Ask') {
      const place = this.log.push({ client: from, value, holders: 1 }) - 1;
      for (let follower = 1; follower < 5; follower += 1) this.send(follower, { type: 'Copy', index: place, value });
      return;
    }
    const entry = this.log[index];
    entry.holders += 1;
    if (entry.holders !== 3) return;
    this.value = entry.value;
    this.send(entry.client, { type: 'Answer', value: this.value });
  }
}

class Follower {
  log = [];
  constructor(_id, send) {
    this.send = send;
  }
  start() {}
  receive(from, { index, value }) {
    this.log[index] = value;
    this.send(from, { type: 'Copied', index });
  }
}

class Client {
  asked = 0;
  constructor(id, send) {
    Object.assign(this, { id, send });
  }
  start() {
    this.asked += 1;
    this.send(0, { type: 'Ask', value: this.asked * 8 + this.id });
  }
  receive() {
    count.answered += 1;
    this.start();
  }
}

export const workloads = {
  ping: [Pinger, Pinger, Pinger, Pinger, Pinger],
  register: [Leader, Follower, Follower, Follower, Follower, Client, Client, Client],
};
