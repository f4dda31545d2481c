import { Node } from 'splitbrain';

const compare = (a, b) => a[0] - b[0] || a[1] - b[1];
const NO_BALLOT = [0, 0];

/** Ballots are pairs, every server counts the votes, and retries back off exponentially. */
export default class Synod extends Node {
  slots = this.disk.map('slots');
  decided = this.disk.map('decided');
  attempts = new Map();
  tallies = new Map();
  clients = new Map();

  slot(key) {
    return this.slots.get(key) ?? { floor: NO_BALLOT, vote: null };
  }

  isQuorum(voters) {
    return 2 * voters.size > this.nodes.length;
  }

  onRequest(client, request) {
    const { key, value } = request.operation;
    this.clients.set(client, request);
    if (this.decided.has(key)) this.respond(key);
    else if (!this.attempts.has(key)) this.begin(key, value, 15_000);
  }

  respond(key) {
    for (const [client, { session, sequence, operation }] of this.clients) {
      if (operation.key !== key) continue;
      this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: this.decided.get(key) } });
      this.clients.delete(client);
    }
  }

  /** The proposer's own promise is durable before any message leaves, so a ballot is never reused. */
  begin(key, wish, patience) {
    const { floor, vote } = this.slot(key);
    const ballot = [Math.max(floor[0], this.attempts.get(key)?.seen ?? 0) + 1, this.id];
    this.slots.set(key, { floor: ballot, vote });
    const attempt = { ballot, wish, patience, seen: 0, best: vote, joined: new Set([this.id]), isOffered: false };
    this.attempts.set(key, attempt);
    this.broadcast({ type: 'P1a', key, ballot });
    this.setTimer('Backoff', Math.floor(patience * (1 + this.random())), key);
  }

  onBackoffTimeout(key) {
    const { wish, patience } = this.attempts.get(key);
    this.begin(key, wish, Math.min(2 * patience, 240_000));
  }

  onP1a(from, { key, ballot }) {
    if (this.decided.has(key)) return this.send(from, { type: 'Decided', key, value: this.decided.get(key) });
    const { floor, vote } = this.slot(key);
    if (compare(ballot, floor) > 0) this.slots.set(key, { floor: ballot, vote });
    this.send(from, { type: 'P1b', key, floor: this.slot(key).floor, vote });
  }

  onP1b(from, { key, floor, vote }) {
    const attempt = this.attempts.get(key);
    if (attempt === undefined) return;
    attempt.seen = Math.max(attempt.seen, floor[0]);
    if (attempt.isOffered || compare(floor, attempt.ballot) !== 0) return;
    attempt.joined.add(from);
    if (vote !== null && compare(vote.ballot, attempt.best?.ballot ?? NO_BALLOT) > 0) attempt.best = vote;
    if (!this.isQuorum(attempt.joined)) return;
    attempt.isOffered = true;
    const value = attempt.best === null ? attempt.wish : attempt.best.value;
    for (const node of this.nodes) this.send(node, { type: 'P2a', key, ballot: attempt.ballot, value });
  }

  onP2a(_from, { key, ballot, value }) {
    if (compare(ballot, this.slot(key).floor) < 0) return;
    this.slots.set(key, { floor: ballot, vote: { ballot, value } });
    for (const node of this.nodes) this.send(node, { type: 'P2b', key, ballot, value });
  }

  onP2b(from, { key, ballot, value }) {
    const name = `${key}/${ballot}`;
    this.tallies.set(name, (this.tallies.get(name) ?? new Set()).add(from));
    if (this.isQuorum(this.tallies.get(name))) this.onDecided(from, { key, value });
  }

  onDecided(_from, { key, value }) {
    if (this.decided.has(key)) return;
    this.decided.set(key, value);
    this.attempts.delete(key);
    this.cancelTimer('Backoff', key);
    this.respond(key);
  }
}
