import { Node, ReplicatedMachine } from 'splitbrain';

export default class Raft extends Node {
  currentTerm = this.disk.cell('currentTerm', 0);
  votedFor = this.disk.cell('votedFor', null);
  log = this.disk.log('log');
  snapshot = this.disk.cell('snapshot', { index: 0, term: 0, state: null });

  machine = new ReplicatedMachine(this.host);
  majority = Math.floor(this.nodes.length / 2) + 1;
  role = 'follower';
  leader = null;
  votes = [];
  nextIndex = new Map();
  matchIndex = new Map();

  get term() {
    return this.currentTerm.value;
  }

  termAt(index) {
    return index === this.snapshot.value.index ? this.snapshot.value.term : this.log.at(index)?.term;
  }

  onStart() {
    const { index, state } = this.snapshot.value;
    if (index > 0) this.machine.restore(index, state);
    this.trimLog(); // A crash may have come between storing the snapshot and trimming the log.
    this.enter('follower');
    this.resetElectionTimer();
  }

  enter(role) {
    this.role = role;
    this.becomes(role, { epoch: this.term });
  }

  resetElectionTimer() {
    this.setTimer('Election', 150_000 + Math.floor(this.random() * 150_000));
  }

  seeTerm(term) {
    if (term <= this.term) return;
    this.currentTerm.value = term;
    this.votedFor.value = null;
    this.leader = null;
    if (this.role === 'leader') this.resetElectionTimer();
    this.machine.forgetClients();
    this.enter('follower');
  }

  onElectionTimeout() {
    if (this.role === 'leader') return;
    this.currentTerm.value += 1;
    this.votedFor.value = this.id;
    this.leader = null;
    this.votes = [this.id];
    this.enter('candidate');
    this.resetElectionTimer();
    const lastIndex = this.log.length;
    this.broadcast({ type: 'RequestVote', term: this.term, lastIndex, lastTerm: this.termAt(lastIndex) });
  }

  onRequestVote(from, { term, lastIndex, lastTerm }) {
    this.seeTerm(term);
    const isUpToDate = (lastTerm - this.termAt(this.log.length) || lastIndex - this.log.length) >= 0;
    const isFree = this.votedFor.value === null || this.votedFor.value === from;
    const voteGranted = term === this.term && isFree && isUpToDate;
    if (voteGranted) {
      this.votedFor.value = from;
      this.resetElectionTimer();
    }
    this.send(from, { type: 'RequestVoteReply', term: this.term, voteGranted });
  }

  onRequestVoteReply(from, { term, voteGranted }) {
    this.seeTerm(term);
    if (this.role !== 'candidate' || term !== this.term || !voteGranted) return;
    if (!this.votes.includes(from)) this.votes.push(from);
    if (this.votes.length < this.majority) return;
    this.enter('leader');
    for (const peer of this.peers) {
      this.nextIndex.set(peer, this.log.length + 1);
      this.matchIndex.set(peer, 0);
    }
    this.onHeartbeatTimeout();
  }

  onHeartbeatTimeout() {
    if (this.role !== 'leader') return;
    for (const peer of this.peers) this.replicate(peer);
    this.setTimer('Heartbeat', 50_000);
  }

  onRequest(client, request) {
    if (this.role !== 'leader') return this.machine.redirect(client, request, this.leader);
    this.log.append({ term: this.term, request });
    this.machine.answerWhenApplied(this.log.length, client);
    this.onHeartbeatTimeout();
  }

  replicate(peer) {
    const prevIndex = this.nextIndex.get(peer) - 1;
    if (prevIndex < this.snapshot.value.index) {
      this.send(peer, { type: 'InstallSnapshot', term: this.term, snapshot: this.snapshot.value });
      return;
    }
    this.send(peer, {
      type: 'AppendEntries',
      term: this.term,
      prevIndex,
      prevTerm: this.termAt(prevIndex),
      entries: this.log.slice(prevIndex + 1, this.log.length),
      leaderCommit: this.machine.applied,
    });
  }

  /** Returns false if the sender is a stale leader. */
  follow(from, term) {
    this.seeTerm(term);
    if (term < this.term) {
      this.reply(from, false, 0);
      return false;
    }
    if (this.role !== 'follower') this.enter('follower');
    this.leader = from;
    this.resetElectionTimer();
    return true;
  }

  reply(leader, success, index) {
    this.send(leader, { type: 'AppendEntriesReply', term: this.term, success, index });
  }

  onAppendEntries(from, { term, prevIndex, prevTerm, entries, leaderCommit }) {
    if (!this.follow(from, term)) return;
    const compacted = this.snapshot.value.index;
    if (prevIndex >= compacted && this.termAt(prevIndex) !== prevTerm)
      return this.reply(from, false, this.machine.applied);
    entries.forEach((entry, offset) => {
      const index = prevIndex + 1 + offset;
      if (index <= compacted || this.termAt(index) === entry.term) return;
      this.log.truncate(index - 1);
      this.log.append(entry);
    });
    const matched = prevIndex + entries.length;
    this.commit(Math.min(leaderCommit, matched));
    this.reply(from, true, matched);
  }

  onAppendEntriesReply(from, { term, success, index }) {
    this.seeTerm(term);
    if (this.role !== 'leader' || term !== this.term) return;
    if (success) this.matchIndex.set(from, Math.max(index, this.matchIndex.get(from)));
    this.nextIndex.set(from, Math.max(success ? 0 : Math.min(index, this.log.length), this.matchIndex.get(from)) + 1);
    const replicated = [this.log.length, ...this.matchIndex.values()].sort((a, b) => b - a)[this.majority - 1];
    if (this.termAt(replicated) === this.term) this.commit(replicated);
  }

  commit(index) {
    const { machine } = this;
    while (machine.applied < index) machine.apply(machine.applied + 1, this.log.at(machine.applied + 1).request);
    const { snapshotAfter } = this.options;
    if (snapshotAfter === 0 || machine.applied - this.snapshot.value.index < snapshotAfter) return;
    this.snapshot.value = { index: machine.applied, term: this.termAt(machine.applied), state: machine.snapshot() };
    this.log.compact(machine.applied + 1);
  }

  onInstallSnapshot(from, { term, snapshot }) {
    if (!this.follow(from, term)) return;
    if (snapshot.index > this.machine.applied) {
      this.snapshot.value = snapshot;
      this.trimLog();
      this.machine.restore(snapshot.index, snapshot.state);
    }
    this.reply(from, true, snapshot.index);
  }

  trimLog() {
    const { index, term } = this.snapshot.value;
    if (index < this.log.firstIndex) return;
    if (this.log.at(index)?.term !== term) this.log.truncate(this.log.firstIndex - 1);
    this.log.compact(index + 1);
  }

  status() {
    return { term: this.term, log: this.log.length, applied: this.machine.applied };
  }
}
