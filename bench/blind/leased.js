import { defineProtocol, largestReachedBy, majorityOf, Node, ReplicatedMachine } from 'splitbrain';

const LEASE_MARGIN = 0.9; // The leader uses only this fraction of its lease.
const MAX_BATCH = 64;

/** A replicated log whose leader answers reads locally while a majority has promised not to vote. */
export class Server extends Node {
  ballot = this.disk.cell('ballot', { term: 0, votedFor: null });
  log = this.disk.log('log'); // Entries are { term, request }.

  machine = new ReplicatedMachine(this.host);
  state = 'follower';
  leader = null;
  committed = 0;
  promisedUntil = 0; // This server does not vote before this time.
  votes = new Set();
  followers = new Map(); // The leader's { next, matched, leaseUntil } for each follower.

  get term() {
    return this.ballot.value.term;
  }

  get quorum() {
    return majorityOf(this.nodes.length);
  }

  termAt(index) {
    return index === 0 ? 0 : this.log.at(index)?.term;
  }

  onStart() {
    this.grantLease();
  }

  // --- Leases ---

  grantLease() {
    this.promisedUntil = this.now() + this.options.lease;
    this.waitForLeader();
  }

  extendLease(follower, sentAt) {
    follower.leaseUntil = Math.max(follower.leaseUntil, sentAt + this.options.lease * LEASE_MARGIN);
  }

  hasLease() {
    const grants = [...this.followers.values()].filter(({ leaseUntil }) => this.now() < leaseUntil);
    return grants.length + 1 >= this.quorum;
  }

  canReadLocally() {
    return this.termAt(this.committed) === this.term && this.hasLease();
  }

  // --- Elections ---

  waitForLeader() {
    this.setTimer('Election', this.options.lease + this.draw(this.options.jitter));
  }

  enter(state) {
    this.state = state;
    this.becomes(state, { epoch: this.term });
  }

  learnTerm(term) {
    if (term <= this.term) return;
    this.ballot.value = { term, votedFor: null };
    this.leader = null;
    if (this.state === 'leader') {
      this.cancelTimer('Beat');
      this.machine.forgetClients();
      this.waitForLeader();
    }
    this.enter('follower');
  }

  onElectionTimeout() {
    const term = this.term + 1;
    this.ballot.value = { term, votedFor: this.id };
    this.leader = null;
    this.votes.clear();
    this.enter('candidate');
    this.waitForLeader();
    const length = this.log.length;
    for (const peer of this.peers) this.send(peer, { type: 'RequestVote', term, length, last: this.termAt(length) });
    this.send(this.id, { type: 'Vote', term }); // This vote arrives once it is durable.
  }

  onRequestVote(from, { term, length, last }) {
    if (this.now() < this.promisedUntil) return;
    this.learnTerm(term);
    const isCurrent = (last - this.termAt(this.log.length) || length - this.log.length) >= 0;
    if (term < this.term || !isCurrent || (this.ballot.value.votedFor ?? from) !== from) return;
    this.ballot.value = { term, votedFor: from };
    this.waitForLeader();
    this.send(from, { type: 'Vote', term });
  }

  onVote(from, { term }) {
    if (this.state !== 'candidate' || term !== this.term) return;
    this.votes.add(from);
    if (this.votes.size < this.quorum) return;
    this.enter('leader');
    this.cancelTimer('Election');
    const next = this.log.length + 1;
    this.followers = new Map(this.peers.map((peer) => [peer, { next, matched: 0, leaseUntil: -Infinity }]));
    this.log.append({ term, request: null });
    this.onBeatTimeout();
  }

  // --- The leader ---

  onRequest(client, request) {
    if (this.state !== 'leader') {
      this.machine.redirect(client, request, this.leader);
    } else if (this.machine.isRead(request) && this.canReadLocally()) {
      this.mark('local-read');
      this.machine.answerRead(client, request);
    } else if (!this.machine.answersAgain(client, request)) {
      this.log.append({ term: this.term, request });
      this.machine.answerWhenApplied(this.log.length, client);
      for (const peer of this.peers) this.replicate(peer);
      this.advanceCommit();
    }
  }

  onBeatTimeout() {
    for (const peer of this.peers) this.replicate(peer);
    this.setTimer('Beat', this.options.beat);
  }

  replicate(peer) {
    const after = this.followers.get(peer).next - 1;
    const entries = this.log.slice(after + 1, Math.min(this.log.length, after + MAX_BATCH));
    const { term, committed } = this;
    this.send(peer, { type: 'Append', term, after, last: this.termAt(after), entries, committed, sentAt: this.now() });
  }

  onAck(from, { term, matches, length, sentAt }) {
    this.learnTerm(term);
    if (this.state !== 'leader' || term !== this.term || sentAt === null) return;
    const follower = this.followers.get(from);
    this.extendLease(follower, sentAt);
    if (matches) {
      follower.matched = Math.max(follower.matched, length);
      follower.next = follower.matched + 1;
      this.advanceCommit();
    } else {
      follower.next = Math.max(follower.matched + 1, Math.min(follower.next, length + 1));
    }
  }

  onDurable() {
    if (this.state === 'leader') this.advanceCommit();
  }

  advanceCommit() {
    const lengths = [this.log.durableLength, ...[...this.followers.values()].map(({ matched }) => matched)];
    const index = largestReachedBy(this.quorum, lengths, this.committed);
    if (this.termAt(index) === this.term) this.commit(index);
  }

  // --- Followers ---

  onAppend(from, { term, after, last, entries, committed, sentAt }) {
    this.learnTerm(term);
    if (term < this.term) {
      this.send(from, { type: 'Ack', term: this.term, matches: false, length: 0, sentAt: null });
      return;
    }
    if (this.state !== 'follower') this.enter('follower');
    this.leader = from;
    this.grantLease();
    if (this.termAt(after) !== last) {
      const length = after > this.log.length ? this.log.length : this.committed;
      this.send(from, { type: 'Ack', term, matches: false, length, sentAt });
      return;
    }
    entries.forEach((entry, offset) => {
      if (this.termAt(after + offset + 1) === entry.term) return;
      this.log.truncate(after + offset);
      this.log.append(entry);
    });
    const length = after + entries.length;
    this.commit(Math.min(committed, length));
    this.send(from, { type: 'Ack', term, matches: true, length, sentAt });
  }

  commit(index) {
    if (index <= this.committed) return;
    this.committed = index;
    this.observe({ kind: 'commit', index, epoch: this.term });
    while (this.machine.applied < index) {
      const next = this.machine.applied + 1;
      this.machine.apply(next, this.log.at(next).request);
    }
  }

  status() {
    return { state: this.state, term: this.term, log: this.log.length, committed: this.committed };
  }
}

/**
 * Planted bug: the leader counts the age of its lease in heartbeats instead of reading the clock, so the lease
 * outlasts a pause.
 */
class TimerLeaseServer extends Server {
  ticks = 0;

  onBeatTimeout() {
    this.ticks += 1;
    super.onBeatTimeout();
  }

  extendLease(follower, sentAt) {
    const remaining = sentAt + this.options.lease * LEASE_MARGIN - this.now();
    follower.leaseUntil = Math.max(follower.leaseUntil, this.ticks + Math.floor(remaining / this.options.beat));
  }

  hasLease() {
    return [...this.followers.values()].filter(({ leaseUntil }) => this.ticks < leaseUntil).length + 1 >= this.quorum;
  }
}

/**
 * Planted bug: a new leader answers reads as soon as it has a lease, before it has committed an entry of its term.
 */
class EarlyReadServer extends Server {
  canReadLocally() {
    return this.hasLease();
  }
}

export default defineProtocol({
  name: 'leased',
  about: 'An elected leader replicates a log, and answers reads locally under a lease.',
  source: 'Ongaro, Consensus: Bridging Theory and Practice, 2014, section 6.4.1',
  node: Server,
  nodes: 3,
  receives: { Request: true, RequestVote: true, Vote: true, Append: true, Ack: true },
  timers: { Election: true, Beat: true },
  options: {
    beat: { kind: 'duration', about: 'The heartbeat interval.', default: '40ms' },
    lease: { kind: 'duration', about: 'The lease duration.', default: '300ms', delaysRecovery: true },
    jitter: {
      kind: 'durations',
      about: 'The delay from the end of a lease to an election.',
      default: '10..200ms',
      delaysRecovery: true,
    },
  },
  disk: ['ballot', 'log'],
  heldRoles: ['follower', 'candidate', 'leader'],
  leaderRole: 'leader',
  marks: { ...ReplicatedMachine.marks, 'local-read': 'The leader answered a read under its lease.' },
  workloads: ['register', 'kv', 'counter'],
  properties: ['state-machine-safety', 'election-safety'],
  liveness: ['progress', 'converged'],
  replicatedLog: 'log',
  // Leases need bounded clock drift, so the protocol does not tolerate `clock` faults.
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'link', 'message'],
  bugs: [
    {
      name: 'lease-expires-by-timer',
      about:
        'The leader counts the age of its lease in heartbeats instead of reading the clock, so the lease outlasts a pause.',
      source: 'leased.js',
      caughtBy: 'linearizable',
      node: TimerLeaseServer,
    },
    {
      name: 'reads-before-first-commit',
      about: 'A new leader answers reads as soon as it has a lease, before it has committed an entry of its term.',
      source: 'leased.js',
      caughtBy: 'linearizable',
      node: EarlyReadServer,
    },
  ],
});
