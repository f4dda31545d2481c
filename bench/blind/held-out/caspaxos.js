import { defineProtocol } from 'splitbrain';
import protocol, { Server } from '../caspaxos.js';

/** Planted bug: an acceptor sends a promise before the promise is durable. */
class UnsyncedAcceptor extends Server {
  promise(key, ballot) {
    this.slots.setUnforced(key, { ...this.slot(key), promised: ballot });
  }
}

/** Planted bug: a proposer counts Accepted messages instead of their senders. */
class CountingProposer extends Server {
  onAccepted(_from, message) {
    super.onAccepted(this.attempts.get(message.key)?.votes.size, message);
  }
}

export default defineProtocol({
  ...protocol,
  bugs: [
    {
      name: 'promise-not-synced',
      about: 'An acceptor sends a promise before the promise is durable.',
      source: 'caspaxos.js',
      caughtBy: 'linearizable',
      node: UnsyncedAcceptor,
    },
    {
      name: 'counts-duplicate-accepts',
      about: 'A proposer counts Accepted messages instead of their senders.',
      source: 'caspaxos.js',
      caughtBy: 'linearizable',
      node: CountingProposer,
    },
  ],
});
