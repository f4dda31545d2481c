import { defineProtocol, Node } from 'splitbrain';

class Member extends Node {
  holder = null; // on the server, n1
  attempt = 0; // on the clients

  onStart() {
    if (this.id !== 0) this.request();
  }
  request() {
    this.attempt += 1;
    this.send(0, { type: 'Acquire', attempt: this.attempt });
    this.setTimer('GiveUp', 50_000);
  }
  onAcquire(from, { attempt }) {
    if (this.holder !== null) return;
    this.holder = `${from}/${attempt}`;
    this.send(from, { type: 'Grant', attempt });
  }
  onCancel(from, { attempt }) {
    if (this.holder === `${from}/${attempt}`) this.holder = null;
  }
  onGiveUpTimeout() {
    this.send(0, { type: 'Cancel', attempt: this.attempt });
    this.request();
  }
  onGrant(_from, { attempt }) {
    if (!this.isCurrent(attempt)) return;
    this.cancelTimer('GiveUp');
    this.observe({ kind: 'lock:held' });
  }
  isCurrent(attempt) {
    return attempt === this.attempt;
  }
  status() {
    return { attempt: this.attempt };
  }
}

class AcceptsAnyGrant extends Member {
  isCurrent() {
    return true;
  }
}

class OneHolder {
  holders = [];
  constructor(context) {
    this.context = context;
  }
  onLockHeld(node) {
    const { world, violate } = this.context;
    if (!this.holders.some((each) => each.node === node)) this.holders.push({ node, atUs: world.now() });
    const nodes = this.holders.map((each) => each.node);
    if (nodes.length > 1) violate(nodes, 'Two nodes hold the lock.', world.now(), () => this.holders);
  }
}

export default defineProtocol({
  name: 'lock',
  about: 'n1 grants a lock.',
  nodes: 3,
  node: Member,
  receives: { Acquire: true, Cancel: true, Grant: true },
  timers: { GiveUp: true },
  properties: [
    {
      name: 'one-holder',
      about: 'One holder.',
      source: 'mutual exclusion',
      create: (context) => new OneHolder(context),
    },
  ],
  bugs: [
    {
      name: 'stale-grant',
      about: 'Accepts any grant.',
      source: 'example',
      caughtBy: 'one-holder',
      node: AcceptsAnyGrant,
    },
  ],
});
