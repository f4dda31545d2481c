import { Node, type NodeId, ReplicatedMachine, type Request } from 'splitbrain';

interface Entry {
  readonly term: number;
  /** Null for a no-op. */
  readonly request: Request | null;
}

// Add the fields that you need.
type RequestVote = { type: 'RequestVote'; term: number };
type RequestVoteReply = { type: 'RequestVoteReply'; term: number; voteGranted: boolean };
type AppendEntries = { type: 'AppendEntries'; term: number };
type AppendEntriesReply = { type: 'AppendEntriesReply'; term: number };
type InstallSnapshot = { type: 'InstallSnapshot'; term: number };
type InstallSnapshotReply = { type: 'InstallSnapshotReply'; term: number };
type Message =
  RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply | InstallSnapshot | InstallSnapshotReply;

/** One Raft server. See README.md. */
export default class Raft extends Node<Message, { snapshotAfter: number }> {
  // Persistent state. All other fields are reset by a crash.
  currentTerm = this.disk.cell('currentTerm', 0);
  log = this.disk.log<Entry>('entries');

  machine = new ReplicatedMachine(this.host);

  /** Called at the first start and after each crash. */
  override onStart() {
    this.becomes('follower', { epoch: this.currentTerm.value });
  }

  // Stage 1: election

  onElectionTimeout() {}

  onHeartbeatTimeout() {}

  onRequestVote(_from: NodeId, _message: RequestVote) {}

  onRequestVoteReply(_from: NodeId, _message: RequestVoteReply) {}

  onAppendEntries(_from: NodeId, _message: AppendEntries) {}

  onAppendEntriesReply(_from: NodeId, _message: AppendEntriesReply) {}

  // Stage 2: replication

  onRequest(client: NodeId, request: Request) {
    this.machine.redirect(client, request, null);
  }

  // Stage 4: snapshots

  onInstallSnapshot(_from: NodeId, _message: InstallSnapshot) {}

  onInstallSnapshotReply(_from: NodeId, _message: InstallSnapshotReply) {}

  /** Failure reports show this for each server. */
  override status() {
    return { term: this.currentTerm.value, log: this.log.length, applied: this.machine.applied };
  }
}
