// Presumed abort. The coordinator stores only commits and sends each message once. Uncertain participants poll.
import { BaseCoordinator, BaseParticipant } from './roles.mjs';

const VOTING_US = 100_000;
const RETRY_US = 150_000;

export class Coordinator extends BaseCoordinator {
  committed = this.disk.map('committed');
  /** For each open transaction, the participants that have voted yes. */
  open = new Map();

  begin(transaction) {
    this.open.set(transaction, []);
    this.broadcast({ type: 'Prepare', transaction });
    this.setTimer('Voting', VOTING_US, transaction);
  }

  onVote(from, { transaction, vote }) {
    const voters = this.open.get(transaction);
    if (voters === undefined) return;
    if (!voters.includes(from)) voters.push(from);
    if (vote === 'no') this.finish(transaction, 'abort');
    else if (voters.length === this.participants.length) this.finish(transaction, 'commit');
  }

  onVotingTimeout(transaction) {
    this.finish(transaction, 'abort');
  }

  finish(transaction, outcome) {
    this.open.delete(transaction);
    this.cancelTimer('Voting', transaction);
    if (outcome === 'commit') this.committed.set(transaction, true);
    this.lab.decide(transaction, outcome);
    this.broadcast({ type: 'Decision', transaction, outcome });
  }

  onQuery(from, { transaction }) {
    if (this.open.has(transaction)) return;
    const outcome = this.committed.has(transaction) ? 'commit' : 'abort';
    this.send(from, { type: 'Decision', transaction, outcome });
  }
}

export class Participant extends BaseParticipant {
  /** For each transaction, `prepared`, `commit` or `abort`. */
  states = this.disk.map('states');

  onStart() {
    const uncertain = [...this.states.keys()].filter((transaction) => this.states.get(transaction) === 'prepared');
    for (const transaction of uncertain) this.onQueryTimeout(transaction);
  }

  onPrepare(from, { transaction }) {
    if (this.states.has(transaction)) return;
    const vote = this.lab.vote(transaction);
    if (vote === 'yes') this.prepare(transaction);
    else this.learn(transaction, 'abort');
    this.send(from, { type: 'Vote', transaction, vote });
  }

  prepare(transaction) {
    this.states.set(transaction, 'prepared');
    this.awaitDecision(transaction);
  }

  awaitDecision(transaction) {
    this.setTimer('Query', RETRY_US, transaction);
  }

  onQueryTimeout(transaction) {
    this.broadcast({ type: 'Query', transaction });
    this.awaitDecision(transaction);
  }

  onQuery(from, { transaction }) {
    if (!this.states.has(transaction)) this.learn(transaction, 'abort');
    const state = this.states.get(transaction);
    if (state !== 'prepared') this.send(from, { type: 'Decision', transaction, outcome: state });
  }

  onDecision(_from, { transaction, outcome }) {
    this.learn(transaction, outcome);
  }

  learn(transaction, outcome) {
    this.states.set(transaction, outcome);
    this.lab.decide(transaction, outcome);
    this.cancelTimer('Query', transaction);
  }
}
