import { defineProtocol } from 'splitbrain';
import protocol, { Server } from '../leased.js';

/**
 * Planted bug: a server votes immediately after a restart, although it may have granted a lease before the crash.
 */
class ForgetfulServer extends Server {
  onStart() {
    this.waitForLeader();
  }
}

/**
 * Planted bug: the leader counts its lease from the arrival of an acknowledgement, and not from the time of its
 * request.
 */
class LateLeaseServer extends Server {
  extendLease(follower) {
    super.extendLease(follower, this.now());
  }
}

export default defineProtocol({
  ...protocol,
  bugs: [
    {
      name: 'restart-forgets-lease',
      about: 'A server votes immediately after a restart, although it may have granted a lease before the crash.',
      source: 'leased.js',
      caughtBy: 'linearizable',
      node: ForgetfulServer,
    },
    {
      name: 'lease-from-ack',
      about:
        'The leader counts its lease from the arrival of an acknowledgement, and not from the time of its request.',
      source: 'leased.js',
      caughtBy: 'linearizable',
      node: LateLeaseServer,
    },
  ],
});
