// The property is violated if the run ends before the slow timer has fired.
import { defineProtocol, Node } from 'splitbrain';

class Sweeper extends Node {
  onStart() {
    this.setTimer('Sweep', 45_000_000);
  }
  onSweepTimeout() {
    this.observe({ kind: 'sweeper:swept' });
    this.setTimer('Sweep', 45_000_000);
  }
}

const swept = {
  name: 'swept',
  about: 'Some node has swept by the end of the run.',
  source: 'none',
  create({ violate }) {
    let hasSwept = false;
    return {
      onSweeperSwept() {
        hasSwept = true;
      },
      onEnd() {
        if (!hasSwept) violate([], 'No node has swept.');
      },
    };
  },
};

export default defineProtocol({
  name: 'sweeper',
  about: 'Nodes sweep every 45 s.',
  node: Sweeper,
  nodes: 1,
  receives: {},
  timers: { Sweep: true },
  properties: [swept],
});
