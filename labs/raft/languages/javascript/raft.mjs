import { Node, ReplicatedMachine } from 'splitbrain';

/** One Raft server. See README.md. */
export default class Raft extends Node {
  // Persistent state. All other fields are reset by a crash.
  currentTerm = this.disk.cell('currentTerm', 0);
  log = this.disk.log('entries');

  machine = new ReplicatedMachine(this.host);

  /** Called at the first start and after each crash. */
  onStart() {
    this.becomes('follower', { epoch: this.currentTerm.value });
  }

  // Stage 1: election

  onElectionTimeout() {}

  onHeartbeatTimeout() {}

  onRequestVote(_from, _message) {}

  onRequestVoteReply(_from, _message) {}

  onAppendEntries(_from, _message) {}

  onAppendEntriesReply(_from, _message) {}

  // Stage 2: replication

  onRequest(client, request) {
    this.machine.redirect(client, request, null);
  }

  // Stage 4: snapshots

  onInstallSnapshot(_from, _message) {}

  onInstallSnapshotReply(_from, _message) {}

  /** Failure reports show this for each server. */
  status() {
    return { term: this.currentTerm.value, log: this.log.length, applied: this.machine.applied };
  }
}
