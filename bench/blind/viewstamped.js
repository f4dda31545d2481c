import { defineProtocol, largestReachedBy, majorityOf, Node, ReplicatedMachine } from 'splitbrain';

/** Viewstamped Replication with a durable log. A replica that has missed a view recovers by state transfer. */
export class Replica extends Node {
  view = this.disk.cell('view', 0); // The latest known view.
  normal = this.disk.cell('normal', 0); // The view that the log belongs to.
  log = this.disk.log('log'); // Entries are { view, request }.

  machine = new ReplicatedMachine(this.host);
  committed = 0;
  isPrimary = false;
  votes = new Map();
  acked = new Map();

  get quorum() {
    return majorityOf(this.nodes.length);
  }

  get primary() {
    return this.nodes[this.view.value % this.nodes.length];
  }

  get isNormal() {
    return this.normal.value === this.view.value;
  }

  onStart() {
    if (this.isNormal && this.primary === this.id) this.lead();
    else this.waitForPrimary();
  }

  // --- View changes ---

  waitForPrimary() {
    this.setTimer('ViewChange', this.draw(this.options.timeout));
  }

  enter(view) {
    this.view.value = view;
    this.isPrimary = false;
    this.votes.clear();
    this.acked.clear();
    this.machine.forgetClients();
    this.cancelTimer('Beat');
    this.becomes('backup', { epoch: view });
    this.waitForPrimary();
  }

  onViewChangeTimeout() {
    this.startViewChange(this.view.value + 1);
  }

  onStartViewChange(_from, { view }) {
    if (view > this.view.value) this.startViewChange(view);
  }

  startViewChange(view) {
    this.enter(view);
    for (const peer of this.peers) this.send(peer, { type: 'StartViewChange', view });
    this.send(this.primary, { type: 'DoViewChange', view, normal: this.normal.value, log: this.entriesAfter(0) });
  }

  onDoViewChange(from, { view, normal, log }) {
    if (view > this.view.value) this.startViewChange(view);
    if (view < this.view.value || this.isNormal) return;
    this.votes.set(from, { normal, log });
    if (this.votes.size < this.quorum) return;
    const entries = this.bestLog([...this.votes.values()]);
    this.adopt(0, entries);
    for (const peer of this.peers) this.send(peer, { type: 'StartView', view, entries });
    this.lead();
  }

  bestLog(votes) {
    return votes.reduce((a, b) => ((b.normal - a.normal || b.log.length - a.log.length) > 0 ? b : a)).log;
  }

  onStartView(from, { view, entries }) {
    if (view > this.view.value) this.enter(view);
    if (view < this.view.value || this.isNormal) return;
    this.adopt(0, entries);
    this.acknowledge(from, 0);
  }

  // --- The primary ---

  lead() {
    this.isPrimary = true;
    this.becomes('primary', { epoch: this.view.value });
    this.cancelTimer('ViewChange');
    this.onBeatTimeout();
  }

  onBeatTimeout() {
    const message = { type: 'Commit', view: this.view.value, length: this.log.length, committed: this.committed };
    for (const peer of this.peers) this.send(peer, message);
    this.setTimer('Beat', this.options.beat);
  }

  onRequest(client, request) {
    if (!this.isPrimary) {
      this.machine.redirect(client, request, this.primary === this.id ? null : this.primary);
    } else if (!this.machine.answersAgain(client, request)) {
      const view = this.view.value;
      const entry = { view, request };
      this.log.append(entry);
      this.machine.answerWhenApplied(this.log.length, client);
      this.replicate({ type: 'Prepare', view, index: this.log.length, entry, committed: this.committed });
      this.advanceCommit();
    }
  }

  replicate(prepare) {
    for (const peer of this.peers) this.send(peer, prepare);
  }

  onPrepareOk(from, { view, length }) {
    if (!this.isPrimary || view !== this.view.value) return;
    this.acked.set(from, Math.max(length, this.acked.get(from) ?? 0));
    this.advanceCommit();
  }

  onDurable() {
    if (this.isPrimary) this.advanceCommit();
  }

  advanceCommit() {
    this.commit(largestReachedBy(this.quorum, [this.log.durableLength, ...this.acked.values()], this.committed));
  }

  onGetState(from, { view, after }) {
    if (!this.isPrimary || view !== this.view.value) return;
    this.send(from, { type: 'NewState', view, after, entries: this.entriesAfter(after), committed: this.committed });
  }

  // --- Backups ---

  /** Returns whether the log belongs to the sender's view. If the log is older, starts a state transfer. */
  follows(primary, view) {
    if (view < this.view.value) return false;
    if (view > this.view.value) this.enter(view);
    this.waitForPrimary();
    if (!this.isNormal) this.requestState(primary, this.committed);
    return this.isNormal;
  }

  requestState(primary, after) {
    this.mark('state-transfer');
    this.send(primary, { type: 'GetState', view: this.view.value, after });
  }

  onPrepare(from, { view, index, entry, committed }) {
    if (!this.follows(from, view)) return;
    if (index === this.log.length + 1) this.log.append(entry);
    if (index > this.log.length) this.requestState(from, this.log.length);
    this.acknowledge(from, committed);
  }

  onCommit(from, { view, length, committed }) {
    if (!this.follows(from, view)) return;
    if (length > this.log.length) this.requestState(from, this.log.length);
    this.acknowledge(from, committed);
  }

  onNewState(from, { view, after, entries, committed }) {
    if (view !== this.view.value) return;
    if (this.isNormal) this.store(after, entries);
    else this.adopt(after, entries);
    this.acknowledge(from, committed);
  }

  acknowledge(primary, committed) {
    this.send(primary, { type: 'PrepareOk', view: this.view.value, length: this.log.length });
    this.commit(committed);
  }

  // --- The log ---

  entriesAfter(index) {
    return index < this.log.length ? this.log.slice(index + 1, this.log.length) : [];
  }

  adopt(after, entries) {
    this.store(after, entries);
    this.log.truncate(after + entries.length);
    this.normal.value = this.view.value;
  }

  store(after, entries) {
    entries.forEach((entry, offset) => {
      const index = after + offset + 1;
      if (this.log.at(index)?.view === entry.view) return;
      this.log.truncate(index - 1);
      this.log.append(entry);
    });
  }

  commit(known) {
    const index = Math.min(known, this.log.length);
    if (index <= this.committed) return;
    this.committed = index;
    this.observe({ kind: 'commit', index, epoch: this.view.value });
    while (this.machine.applied < index) {
      const next = this.machine.applied + 1;
      this.machine.apply(next, this.log.at(next).request);
    }
  }

  status() {
    return { view: this.view.value, normal: this.normal.value, log: this.log.length, committed: this.committed };
  }
}

/**
 * Planted bug: a backup accepts a late StartView of its current view, which removes entries that it has
 * acknowledged.
 */
class RewindingReplica extends Replica {
  onStartView(from, { view, entries }) {
    if (view > this.view.value) this.enter(view);
    if (view < this.view.value) return;
    this.adopt(0, entries);
    this.acknowledge(from, 0);
  }
}

/** Planted bug: a new primary adopts the longest log, whatever view it belongs to. */
class LongestLogReplica extends Replica {
  bestLog(votes) {
    return votes.reduce((a, b) => (b.log.length > a.log.length ? b : a)).log;
  }
}

export default defineProtocol({
  name: 'viewstamped',
  about: 'Viewstamped Replication with a durable log and state transfer.',
  source: 'Liskov & Cowling, Viewstamped Replication Revisited, 2012',
  node: Replica,
  nodes: 3,
  receives: {
    Request: true,
    Prepare: true,
    PrepareOk: true,
    Commit: true,
    StartViewChange: true,
    DoViewChange: true,
    StartView: true,
    GetState: true,
    NewState: true,
  },
  timers: { ViewChange: true, Beat: true },
  options: {
    beat: { kind: 'duration', about: 'The heartbeat interval.', default: '40ms' },
    timeout: { kind: 'durations', about: 'The view change timeout.', default: '150..300ms', delaysRecovery: true },
  },
  disk: ['view', 'normal', 'log'],
  heldRoles: ['backup', 'primary'],
  leaderRole: 'primary',
  marks: { ...ReplicatedMachine.marks, 'state-transfer': 'A backup asked the primary for missing entries.' },
  workloads: ['register', 'kv', 'counter'],
  properties: ['state-machine-safety', 'election-safety'],
  liveness: ['progress', 'converged'],
  replicatedLog: 'log',
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'link', 'clock', 'message'],
  bugs: [
    {
      name: 'late-start-view',
      about: 'A backup accepts a late StartView of its current view, which removes entries that it has acknowledged.',
      source: 'viewstamped.js',
      caughtBy: 'state-machine-safety',
      node: RewindingReplica,
    },
    {
      name: 'longest-log-wins',
      about: 'A new primary adopts the longest log, whatever view it belongs to.',
      source: 'viewstamped.js',
      caughtBy: 'state-machine-safety',
      node: LongestLogReplica,
    },
  ],
});
