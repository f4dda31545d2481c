import { defineProtocol } from 'splitbrain';
import protocol, { Coordinator, Participant } from '../presumed-abort.js';

/** Planted bug: a participant acknowledges a commit before its commit record is durable. */
class UnsyncedParticipant extends Participant {
  record(id, state) {
    if (state === 'committed') this.records.setUnforced(String(id), state);
    else super.record(id, state);
  }
}

/** Planted bug: the coordinator answers an inquiry with a presumed abort while it is still collecting votes. */
class PresumingCoordinator extends Coordinator {
  onInquire(from, { id }) {
    this.send(from, { type: this.commits.has(String(id)) ? 'Commit' : 'Abort', id });
  }
}

export default defineProtocol({
  ...protocol,
  bugs: [
    {
      name: 'acks-before-sync',
      about: 'A participant acknowledges a commit before its commit record is durable.',
      source: 'presumed-abort.js',
      caughtBy: 'same-outcome',
      node: { participant: UnsyncedParticipant },
    },
    {
      name: 'presumes-abort-while-voting',
      about: 'The coordinator answers an inquiry with a presumed abort while it is still collecting votes.',
      source: 'presumed-abort.js',
      caughtBy: 'same-outcome',
      node: { coordinator: PresumingCoordinator },
    },
  ],
});
