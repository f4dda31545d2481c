import { Node, ReplicatedMachine } from 'splitbrain';

const TICK = 20_000;
const BATCH = 16;

/** Raft with one periodic timer, slower elections, a no-op per term, bounded batches and backtracking by term. */
export default class Raft extends Node {
  ballot = this.disk.cell('ballot', { term: 0, vote: null });
  base = this.disk.cell('base', { index: 0, term: 0, state: null });
  entries = this.disk.log('entries');
  machine = new ReplicatedMachine(this.host);
  role = 'follower';
  leader = null;
  ticks = 0;

  get term() {
    return this.ballot.value.term;
  }

  termAt(index) {
    return this.entries.at(index)?.term ?? (index === this.baseIndex ? this.baseTerm : undefined);
  }

  onStart() {
    this.adopt(this.base.value);
    this.becomes('follower', { epoch: this.term });
    this.postpone();
    this.setTimer('Tick', Math.floor(this.random() * TICK));
  }

  /** Also repairs the log after a crash between storing a snapshot and discarding its entries. */
  adopt({ index, term, state }) {
    if (index >= this.entries.firstIndex) {
      if (this.entries.at(index)?.term !== term) this.entries.truncate(this.entries.firstIndex - 1);
      this.entries.compact(index + 1);
    }
    this.baseIndex = index;
    this.baseTerm = term;
    if (index > this.machine.applied) this.machine.restore(index, state);
  }

  postpone() {
    this.deadline = this.now() + 250_000 + Math.floor(this.random() * 250_000);
  }

  onTickTimeout() {
    this.setTimer('Tick', TICK);
    if (this.role === 'leader') {
      if (++this.ticks % 4 === 0) for (const peer of this.peers) this.push(peer);
    } else if (this.now() >= this.deadline) {
      this.ballot.value = { term: this.term + 1, vote: this.id };
      this.change('candidate');
      this.supporters = new Set([this.id]);
      this.postpone();
      const last = this.entries.length;
      this.broadcast({ type: 'RequestVote', term: this.term, last: [this.termAt(last), last] });
    }
  }

  change(role) {
    if (this.role === 'leader') this.postpone();
    this.role = role;
    this.leader = null;
    this.machine.forgetClients();
    this.becomes(role, { epoch: this.term });
  }

  /** Returns true if the message belongs to the current term. */
  isCurrent({ term }) {
    if (term > this.term) {
      this.ballot.value = { term, vote: null };
      this.change('follower');
    }
    return term === this.term;
  }

  onRequestVote(from, message) {
    const [lastTerm, last] = message.last;
    const ownTerm = this.termAt(this.entries.length);
    const isBehind = lastTerm < ownTerm || (lastTerm === ownTerm && last < this.entries.length);
    const voteGranted = this.isCurrent(message) && !isBehind && (this.ballot.value.vote ?? from) === from;
    if (voteGranted) {
      this.ballot.value = { term: this.term, vote: from };
      this.postpone();
    }
    this.send(from, { type: 'RequestVoteReply', term: this.term, voteGranted });
  }

  onRequestVoteReply(from, message) {
    if (!this.isCurrent(message) || this.role !== 'candidate' || !message.voteGranted) return;
    if (2 * this.supporters.add(from).size <= this.nodes.length) return;
    this.change('leader');
    this.progress = new Map(this.peers.map((peer) => [peer, { next: this.entries.length + 1, match: 0 }]));
    this.submit(null);
  }

  onRequest(client, request) {
    if (this.role !== 'leader') return this.machine.redirect(client, request, this.leader);
    this.machine.answerWhenApplied(this.entries.length + 1, client);
    this.submit(request);
  }

  submit(command) {
    this.entries.append({ term: this.term, command });
    for (const peer of this.peers) this.push(peer);
  }

  push(peer) {
    const { term, entries } = this;
    const after = this.progress.get(peer).next - 1;
    if (after < this.baseIndex) return this.send(peer, { type: 'Image', term, base: this.base.value });
    const batch = entries.slice(after + 1, Math.min(entries.length, after + BATCH));
    this.send(peer, { type: 'Sync', term, after, afterTerm: this.termAt(after), batch, commit: this.machine.applied });
  }

  obeys(from, message) {
    if (!this.isCurrent(message)) {
      this.send(from, { type: 'Stale', term: this.term });
      return false;
    }
    if (this.role !== 'follower') this.change('follower');
    this.leader = from;
    this.postpone();
    return true;
  }

  onStale(_from, message) {
    this.isCurrent(message);
  }

  onSync(from, message) {
    if (!this.obeys(from, message)) return;
    const { term, after, afterTerm, batch, commit } = message;
    if (after >= this.baseIndex && this.termAt(after) !== afterTerm) {
      let next = Math.min(after, this.entries.length + 1);
      while (next > this.baseIndex + 1 && this.termAt(next - 1) === this.termAt(after)) next -= 1;
      return this.send(from, { type: 'Mismatch', term, after, next });
    }
    for (const [offset, entry] of batch.entries()) {
      const index = after + 1 + offset;
      if (index <= this.baseIndex || this.termAt(index) === entry.term) continue;
      this.entries.truncate(index - 1);
      this.entries.append(entry);
    }
    this.applyThrough(Math.min(commit, after + batch.length));
    this.send(from, { type: 'Synced', term, match: after + batch.length });
  }

  onImage(from, message) {
    if (!this.obeys(from, message)) return;
    if (message.base.index > this.machine.applied) {
      this.base.value = message.base;
      this.adopt(message.base);
    }
    this.send(from, { type: 'Synced', term: this.term, match: message.base.index });
  }

  onMismatch(from, message) {
    if (!this.isCurrent(message) || this.role !== 'leader') return;
    const peer = this.progress.get(from);
    if (message.after !== peer.next - 1 || message.next <= peer.match) return;
    peer.next = message.next;
    this.push(from);
  }

  onSynced(from, message) {
    if (!this.isCurrent(message) || this.role !== 'leader') return;
    const peer = this.progress.get(from);
    if (message.match <= peer.match) return;
    peer.match = message.match;
    peer.next = Math.max(peer.next, peer.match + 1);
    const copies = 1 + [...this.progress.values()].filter(({ match }) => match >= peer.match).length;
    if (2 * copies > this.nodes.length && this.termAt(peer.match) === this.term) this.applyThrough(peer.match);
    if (peer.next <= this.entries.length) this.push(from);
  }

  applyThrough(index) {
    const { machine, options } = this;
    while (machine.applied < index) machine.apply(machine.applied + 1, this.entries.at(machine.applied + 1).command);
    if (options.snapshotAfter === 0 || machine.applied < this.baseIndex + options.snapshotAfter) return;
    const base = { index: machine.applied, term: this.termAt(machine.applied), state: machine.snapshot() };
    this.base.value = base;
    this.adopt(base);
  }
}
