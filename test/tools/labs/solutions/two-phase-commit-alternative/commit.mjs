// No presumption. The coordinator logs each step and retransmits until it gets a response, so it never aborts by
// timeout. Participants ask only each other, and one that has not voted does not respond.
import { BaseCoordinator, BaseParticipant } from './roles.mjs';

const RETRY_US = 500_000;

export class Coordinator extends BaseCoordinator {
  log = this.disk.log('log');
  /** For each unfinished transaction, its phase and the participants that have yet to respond. */
  active = new Map();

  onStart() {
    for (const record of this.log.slice(1, this.log.length)) this.apply(record);
    this.onResendTimeout();
  }

  apply({ id, phase }) {
    if (phase === 'end') this.active.delete(id);
    else this.active.set(id, { phase, awaited: new Set(this.participants) });
  }

  enter(id, phase) {
    this.log.append({ id, phase });
    this.apply({ id, phase });
    if (phase === 'commit' || phase === 'abort') this.lab.decide(id, phase);
    if (phase !== 'end') this.transmit(id);
  }

  transmit(id) {
    const { phase, awaited } = this.active.get(id);
    const message = phase === 'voting' ? { type: 'CanCommit', id } : { type: 'Finish', id, outcome: phase };
    for (const participant of awaited) this.send(participant, message);
  }

  begin(id) {
    this.enter(id, 'voting');
  }

  onResendTimeout() {
    for (const id of this.active.keys()) this.transmit(id);
    this.setTimer('Resend', RETRY_US);
  }

  onAnswer(from, { id, isReady }) {
    const entry = this.active.get(id);
    if (entry?.phase !== 'voting') return;
    entry.awaited.delete(from);
    if (!isReady) this.enter(id, 'abort');
    else if (entry.awaited.size === 0) this.enter(id, 'commit');
  }

  onFinished(from, { id }) {
    const entry = this.active.get(id);
    if (entry === undefined) return;
    entry.awaited.delete(from);
    if (entry.awaited.size === 0) this.enter(id, 'end');
  }
}

export class Participant extends BaseParticipant {
  uncertain = this.disk.map('uncertain');
  outcomes = this.disk.map('outcomes');

  onStart() {
    this.onGossipTimeout();
  }

  onCanCommit(from, { id }) {
    if (!this.uncertain.has(id) && !this.outcomes.has(id)) {
      if (this.lab.vote(id) === 'yes') this.uncertain.set(id, true);
      else this.finish(id, 'abort');
    }
    this.send(from, { type: 'Answer', id, isReady: this.outcomes.get(id) !== 'abort' });
  }

  onFinish(from, { id, outcome }) {
    if (!this.outcomes.has(id)) this.finish(id, outcome);
    if (from === this.coordinator) this.send(from, { type: 'Finished', id });
  }

  finish(id, outcome) {
    this.outcomes.set(id, outcome);
    this.uncertain.delete(id);
    this.lab.decide(id, outcome);
  }

  onGossipTimeout() {
    const ids = [...this.uncertain.keys()];
    if (ids.length > 0) for (const peer of this.otherParticipants) this.send(peer, { type: 'Missing', ids });
    this.setTimer('Gossip', RETRY_US);
  }

  onMissing(from, { ids }) {
    const known = ids.filter((id) => this.outcomes.has(id));
    for (const id of known) this.send(from, { type: 'Finish', id, outcome: this.outcomes.get(id) });
  }
}
