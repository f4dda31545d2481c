// A register with a fixed leader. Its clients are part of the protocol, so no history is recorded or checked.
import { defineProtocol, Node } from 'splitbrain';

class Leader extends Node {
  log = [];
  value = 0;

  onAsk(client, { value }) {
    const index = this.log.push({ client, value, holders: 1 }) - 1;
    for (const follower of this.nodesOf('follower')) this.send(follower, { type: 'Copy', index, value });
  }

  onCopied(_from, { index }) {
    const entry = this.log[index];
    entry.holders += 1;
    if (entry.holders !== 3) return;
    this.value = entry.value;
    this.send(entry.client, { type: 'Answer', value: this.value });
  }
}

class Follower extends Node {
  log = [];

  onCopy(leader, { index, value }) {
    this.log[index] = value;
    this.send(leader, { type: 'Copied', index });
  }
}

class Client extends Node {
  asked = 0;

  onStart() {
    this.ask();
  }

  ask() {
    this.asked += 1;
    this.send(this.nodesOf('leader')[0], { type: 'Ask', value: this.asked * 8 + this.id });
  }

  onAnswer() {
    this.ask();
  }

  status() {
    return { asked: this.asked };
  }
}

export default defineProtocol({
  name: 'bare-register',
  about: 'A leader copies what clients write to four followers, and replies when three of five have it.',
  node: { leader: Leader, follower: Follower, client: Client },
  roles: { leader: 1, follower: 4, client: 3 },
  countedRole: 'follower',
  nodes: 4,
  receives: { Ask: true, Copy: true, Copied: true, Answer: true },
  timers: {},
});
