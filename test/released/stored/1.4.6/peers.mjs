// Each property is violated only under a default of 1.4.6.
import { defineProtocol, Node } from 'splitbrain';

class Peer extends Node {
  onStart() {
    this.broadcast({ type: 'Hello' });
  }
  onHello() {}
}

const property = (name, create) => ({ name, about: 'Depends on a default.', source: 'none', create });

const oneLeader = property('one-leader', ({ world, violate }) => ({
  onDeliver(from, to) {
    if (world.roleOf(from) === 'leader' && world.roleOf(to) === 'leader') violate([from, to], 'Both nodes lead.');
  },
}));

const oneRestart = property('one-restart', ({ violate }) => {
  let restarts = 0;
  return {
    onRestart(node) {
      restarts += 1;
      if (restarts > 1) violate([node], 'A node restarts again.');
    },
  };
});

const equalDistances = property('equal-distances', ({ world, violate }) => {
  let firstUs = null;
  return {
    onDeliver(_, to) {
      if (world.nameOf(to) !== 'n2') return;
      firstUs ??= world.now();
      if (world.now() - firstUs > 8000) violate([to], 'n2 is near one node, and far from another.');
    },
  };
});

export default defineProtocol({
  name: 'peers',
  about: 'Nodes say hello, and none ever claims to lead.',
  node: Peer,
  nodes: 3,
  receives: { Hello: true },
  timers: {},
  survives: ['crash'],
  heldRoles: ['leader', 'follower'],
  leaderRole: 'leader',
  properties: [oneLeader, oneRestart, equalDistances],
});
