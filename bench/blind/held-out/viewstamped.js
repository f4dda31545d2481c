import { defineProtocol } from 'splitbrain';
import protocol, { Replica } from '../viewstamped.js';

/**
 * Planted bug: a backup that has missed a view change truncates its log to the commit number before the new state
 * arrives.
 */
class TruncatingReplica extends Replica {
  requestState(primary, after) {
    if (!this.isNormal) {
      this.log.truncate(after);
      this.normal.value = this.view.value;
    }
    super.requestState(primary, after);
  }
}

/**
 * Planted bug: the primary sends Prepare while its own write is in progress, although it resumes its view after a
 * restart.
 */
class EagerReplica extends Replica {
  replicate(prepare) {
    for (const peer of this.peers) this.sendUnforced(peer, prepare);
  }
}

export default defineProtocol({
  ...protocol,
  bugs: [
    {
      name: 'truncates-before-transfer',
      about:
        'A backup that has missed a view change truncates its log to the commit number before the new state arrives.',
      source: 'viewstamped.js',
      caughtBy: 'state-machine-safety',
      node: TruncatingReplica,
    },
    {
      name: 'prepares-before-sync',
      about:
        'The primary sends Prepare while its own write is in progress, although it resumes its view after a restart.',
      source: 'viewstamped.js',
      caughtBy: 'state-machine-safety',
      node: EagerReplica,
    },
  ],
});
