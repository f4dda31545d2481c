import { defineProtocol, Node } from 'splitbrain';

/** Logs only commit decisions, and forgets a transaction once every participant has acknowledged it. */
export class Coordinator extends Node {
  lastId = this.disk.cell('lastId', 0);
  commits = this.disk.map('commits');

  voting = new Map(); // The yes votes for each undecided transaction.
  unacked = new Map(); // The participants that have not acknowledged each commit.

  get participants() {
    return this.nodesOf('participant');
  }

  onStart() {
    for (const key of [...this.commits.keys()]) this.announceCommit(Number(key));
    this.setTimer('Begin', this.options.interval);
  }

  onBeginTimeout() {
    this.lastId.value += 1;
    const id = this.lastId.value;
    this.voting.set(id, new Set());
    this.observe({ kind: 'txn:begun', id });
    for (const participant of this.participants) this.send(participant, { type: 'Prepare', id });
    this.setTimer('Votes', this.options.voteTimeout, id);
    this.setTimer('Begin', this.options.interval);
  }

  onVote(from, { id, yes }) {
    const votes = this.voting.get(id);
    if (votes === undefined) return;
    if (!yes) this.abort(id);
    else if (votes.add(from).size === this.participants.length) this.commit(id);
  }

  onVotesTimeout(id) {
    this.abort(id);
  }

  endVoting(id) {
    this.voting.delete(id);
    this.cancelTimer('Votes', id);
  }

  abort(id) {
    this.endVoting(id);
    for (const participant of this.participants) this.send(participant, { type: 'Abort', id });
  }

  commit(id) {
    this.endVoting(id);
    this.commits.set(String(id), true);
    this.announceCommit(id);
  }

  announceCommit(id) {
    this.unacked.set(id, new Set(this.participants));
    this.onResendTimeout(id);
  }

  onResendTimeout(id) {
    for (const participant of this.unacked.get(id)) this.send(participant, { type: 'Commit', id });
    this.setTimer('Resend', this.options.retry, id);
  }

  onAck(from, { id }) {
    const unacked = this.unacked.get(id);
    if (!unacked?.delete(from) || unacked.size > 0) return;
    this.unacked.delete(id);
    this.cancelTimer('Resend', id);
    this.commits.delete(String(id));
  }

  onInquire(from, { id }) {
    if (this.voting.has(id)) return;
    this.send(from, { type: this.commits.has(String(id)) ? 'Commit' : 'Abort', id });
  }

  status() {
    return { voting: [...this.voting.keys()], unacked: [...this.unacked.keys()] };
  }
}

/** A participant that is in doubt asks the coordinator, and later also the other participants. */
export class Participant extends Node {
  records = this.disk.map('records'); // 'prepared', 'committed' or 'aborted' for each transaction.
  inquiries = new Map(); // The number of inquiries for each transaction in doubt.

  get coordinator() {
    return this.nodesOf('coordinator')[0];
  }

  stateOf(id) {
    return this.records.get(String(id));
  }

  record(id, state) {
    this.records.set(String(id), state);
  }

  onStart() {
    for (const key of [...this.records.keys()]) {
      if (this.stateOf(key) === 'prepared') this.awaitOutcome(Number(key));
      else this.applyWhenDurable(Number(key));
    }
  }

  onPrepare(from, { id }) {
    if (this.stateOf(id) === undefined) {
      if (this.random() < this.options.refusals) this.decide(id, 'aborted');
      else this.prepare(id);
    }
    this.send(from, { type: 'Vote', id, yes: this.stateOf(id) !== 'aborted' });
  }

  prepare(id) {
    this.record(id, 'prepared');
    this.awaitOutcome(id);
  }

  awaitOutcome(id) {
    this.inquiries.set(id, 0);
    this.setTimer('Inquire', this.options.retry, id);
  }

  onInquireTimeout(id) {
    const earlier = this.inquiries.get(id);
    this.inquiries.set(id, earlier + 1);
    this.send(this.coordinator, { type: 'Inquire', id });
    if (earlier > 0) {
      for (const other of this.nodesOf('participant')) if (other !== this.id) this.send(other, { type: 'Inquire', id });
    }
    this.setTimer('Inquire', this.options.retry, id);
  }

  onInquire(from, { id }) {
    if (this.stateOf(id) === undefined) this.decide(id, 'aborted');
    if (this.stateOf(id) === 'prepared') return;
    this.mark('helped-peer');
    this.send(from, { type: this.stateOf(id) === 'committed' ? 'Commit' : 'Abort', id });
  }

  onCommit(_from, { id }) {
    this.decide(id, 'committed');
    this.send(this.coordinator, { type: 'Ack', id });
  }

  onAbort(_from, { id }) {
    this.decide(id, 'aborted');
  }

  decide(id, outcome) {
    if ((this.stateOf(id) ?? 'prepared') !== 'prepared') return; // A late inquiry can get a presumed abort.
    this.record(id, outcome);
    this.inquiries.delete(id);
    this.cancelTimer('Inquire', id);
    this.applyWhenDurable(id);
  }

  /** A message leaves only after the earlier writes are durable, so a crash cannot undo an applied outcome. */
  applyWhenDurable(id) {
    this.send(this.id, { type: 'Apply', id, outcome: this.stateOf(id) });
  }

  onApply(_from, { id, outcome }) {
    this.observe({ kind: 'txn:applied', id, outcome });
  }

  status() {
    return { inDoubt: [...this.records.keys()].filter((key) => this.stateOf(key) === 'prepared').map(Number) };
  }
}

const atomicity = {
  name: 'same-outcome',
  about: 'All participants apply the same outcome of a transaction.',
  source: 'Bernstein, Hadzilacos & Goodman 1987, section 7.3',
  create({ world, violate }) {
    const firsts = new Map();
    return {
      onTxnApplied(node, { id, outcome }) {
        const first = firsts.get(id) ?? { node, outcome };
        firsts.set(id, first);
        if (first.outcome === outcome) return;
        const earlier = `${world.nameOf(first.node)} ${first.outcome} it`;
        violate([first.node, node], `${world.nameOf(node)} ${outcome} transaction ${id}, but ${earlier}.`);
      },
    };
  },
};

const termination = {
  name: 'doubts-resolved',
  about: 'While all servers can communicate, no participant stays in doubt.',
  source: 'Bernstein, Hadzilacos & Goodman 1987, section 7.3',
  create({ world }) {
    const lastIds = new Map(); // The last transaction that began before each window.
    let lastId = 0;
    const isHealthy = (node) => world.isUp(node) && world.servers.every((other) => !world.isBlocked(node, other));
    return {
      onTxnBegun(_node, { id }) {
        lastId = id;
      },
      begin({ id }) {
        lastIds.set(id, lastId);
      },
      end({ id, fromUs }) {
        if (!world.servers.every(isHealthy)) return { kind: 'idle' };
        for (const node of world.servers) {
          const stuck = world.statusOf(node)?.inDoubt?.find((txn) => txn <= lastIds.get(id));
          if (stuck === undefined) continue;
          return {
            kind: 'late',
            nodes: [node],
            message: `${world.nameOf(node)} is in doubt about transaction ${stuck}.`,
          };
        }
        return { kind: 'met', tookUs: world.now() - fromUs };
      },
    };
  },
};

/**
 * Planted bug: a restarted participant waits for the coordinator to resend outcomes, but the coordinator resends
 * only commits.
 */
class PassiveParticipant extends Participant {
  onStart() {
    super.onStart();
    for (const id of this.inquiries.keys()) this.cancelTimer('Inquire', id);
  }
}

/**
 * Planted bug: a participant tells a peer to abort a transaction that it has not seen, but can still vote yes
 * later.
 */
class ForgetfulParticipant extends Participant {
  onInquire(from, { id }) {
    if (this.stateOf(id) === undefined) this.send(from, { type: 'Abort', id });
    else super.onInquire(from, { id });
  }
}

export default defineProtocol({
  name: 'presumed-abort',
  about: 'Two-phase commit with presumed abort, a recovering coordinator and cooperative termination.',
  source: 'Mohan, Lindsay & Obermarck, Transaction Management in the R* Distributed Database Management System, 1986',
  node: { coordinator: Coordinator, participant: Participant },
  roles: { coordinator: 1, participant: 3 },
  countedRole: 'participant',
  singleRoles: ['coordinator'],
  nodes: 3,
  receives: { Prepare: true, Vote: true, Commit: true, Abort: true, Ack: true, Inquire: true, Apply: true },
  timers: { Begin: true, Votes: true, Resend: true, Inquire: true },
  options: {
    interval: { kind: 'duration', about: 'The interval between transactions.', default: '80ms' },
    voteTimeout: {
      kind: 'duration',
      about: 'How long the coordinator waits for votes.',
      default: '400ms',
      delaysRecovery: true,
    },
    retry: {
      kind: 'duration',
      about: 'The retry timeout of commits and inquiries.',
      default: '100ms',
      delaysRecovery: true,
    },
    refusals: { kind: 'share', about: 'The fraction of votes that are no.', default: '5%' },
  },
  disk: ['lastId', 'commits', 'records'],
  marks: { 'helped-peer': 'A participant told another participant an outcome.' },
  properties: [atomicity],
  liveness: [termination],
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'link', 'clock', 'message'],
  bugs: [
    {
      name: 'no-inquiry-after-restart',
      about:
        'A restarted participant waits for the coordinator to resend outcomes, but the coordinator resends only commits.',
      source: 'presumed-abort.js',
      caughtBy: 'doubts-resolved',
      node: { participant: PassiveParticipant },
    },
    {
      name: 'peer-abort-not-recorded',
      about: 'A participant tells a peer to abort a transaction that it has not seen, but can still vote yes later.',
      source: 'presumed-abort.js',
      caughtBy: 'same-outcome',
      node: { participant: ForgetfulParticipant },
    },
  ],
});
