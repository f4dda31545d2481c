import {
  applyCommand,
  defineProtocol,
  earlierResult,
  emptyState,
  fromJson,
  majorityOf,
  Node,
  toJson,
} from 'splitbrain';

const BALLOTS_PER_ROUND = 1000; // A ballot is a round followed by the proposer's ID.
const READS = ['read', 'get'];

/** Each key is a CASPaxos register. Its state includes the client sessions, so a retry takes effect only once. */
export class Server extends Node {
  slots = this.disk.map('slots'); // The acceptor's { promised, accepted, state } for each key.
  round = this.disk.cell('round', 0); // The proposer's latest round.

  highest = 0; // The highest ballot that a refusal has reported.
  waiting = new Map(); // The unanswered requests for each key.
  attempts = new Map(); // The proposal in flight for each key.
  prepared = new Map(); // For each key, a ballot that a quorum has promised, and the state before it.

  get quorum() {
    return majorityOf(this.nodes.length);
  }

  // --- The acceptor ---

  slot(key) {
    return this.slots.get(key) ?? { promised: 0, accepted: 0, state: toJson(emptyState()) };
  }

  onPrepare(from, { key, ballot }) {
    const { promised, accepted, state } = this.slot(key);
    if (ballot < promised) {
      this.send(from, { type: 'Refused', key, ballot, promised });
      return;
    }
    this.promise(key, ballot);
    this.send(from, { type: 'Promise', key, ballot, accepted, state });
  }

  promise(key, ballot) {
    this.slots.set(key, { ...this.slot(key), promised: ballot });
  }

  /** An Accept also prepares the proposer's next ballot, which saves a round trip. */
  onAccept(from, { key, ballot, next, state }) {
    const { promised } = this.slot(key);
    if (ballot < promised) {
      this.send(from, { type: 'Refused', key, ballot, promised });
      return;
    }
    this.slots.set(key, { promised: next, accepted: ballot, state });
    this.send(from, { type: 'Accepted', key, ballot });
  }

  // --- The proposer ---

  onRequest(client, request) {
    const key = String(request.operation.key);
    const queue = this.waiting.get(key);
    if (queue === undefined) {
      this.waiting.set(key, [{ client, request }]);
      this.propose(key);
    } else if (
      !queue.some((old) => old.request.session === request.session && old.request.sequence === request.sequence)
    ) {
      queue.push({ client, request });
    }
  }

  nextBallot() {
    this.round.value = Math.max(this.round.value, Math.floor(this.highest / BALLOTS_PER_ROUND)) + 1;
    return this.round.value * BALLOTS_PER_ROUND + this.id;
  }

  propose(key) {
    const batch = [...this.waiting.get(key)];
    const prepared = this.takePrepared(key);
    const ballot = prepared?.ballot ?? this.nextBallot();
    const attempt = { phase: 'prepare', ballot, next: 0, batch, votes: new Map(), state: null, results: [] };
    this.attempts.set(key, attempt);
    this.setTimer('Retry', this.draw(this.options.timeout), key);
    if (prepared) this.startAccept(key, attempt, prepared.state);
    else for (const node of this.nodes) this.send(node, { type: 'Prepare', key, ballot });
  }

  takePrepared(key) {
    const prepared = this.prepared.get(key);
    this.prepared.delete(key);
    return prepared;
  }

  onPromise(from, { key, ballot, accepted, state }) {
    const attempt = this.attempts.get(key);
    if (attempt?.phase !== 'prepare' || attempt.ballot !== ballot) return;
    attempt.votes.set(from, { accepted, state });
    if (attempt.votes.size < this.quorum) return;
    const promises = [...attempt.votes.values()];
    const latest = promises.reduce((a, b) => (b.accepted > a.accepted ? b : a));
    const onlyReads = attempt.batch.every(({ request }) => READS.includes(request.operation.f));
    if (onlyReads && this.isChosen(latest, promises)) {
      this.mark('fast-read');
      this.execute(attempt, latest.state);
      this.finish(key, attempt);
    } else {
      this.startAccept(key, attempt, latest.state);
    }
  }

  isChosen(latest, promises) {
    return promises.every(({ accepted }) => accepted === latest.accepted);
  }

  execute(attempt, before) {
    const state = fromJson(structuredClone(before));
    attempt.results = attempt.batch.map(
      ({ request }) => earlierResult(state, request) ?? applyCommand(this.options.model, state, request),
    );
    attempt.state = toJson(state);
  }

  startAccept(key, attempt, before) {
    this.execute(attempt, before);
    attempt.phase = 'accept';
    attempt.votes = new Map();
    attempt.next = this.nextBallot();
    const { ballot, next, state } = attempt;
    for (const node of this.nodes) this.send(node, { type: 'Accept', key, ballot, next, state });
  }

  onAccepted(from, { key, ballot }) {
    const attempt = this.attempts.get(key);
    if (attempt?.phase !== 'accept' || attempt.ballot !== ballot) return;
    attempt.votes.set(from, true);
    if (attempt.votes.size < this.quorum) return;
    this.prepared.set(key, { ballot: attempt.next, state: attempt.state });
    this.finish(key, attempt);
  }

  onRefused(_from, { key, ballot, promised }) {
    this.highest = Math.max(this.highest, promised);
    const attempt = this.attempts.get(key);
    if (attempt?.ballot !== ballot || promised === attempt.next) return; // Late, or the response to a duplicate.
    this.mark('conflict');
    this.attempts.delete(key);
    this.prepared.delete(key);
    this.setTimer('Retry', this.draw(this.options.backoff), key);
  }

  onRetryTimeout(key) {
    this.propose(key);
  }

  finish(key, { batch, results }) {
    batch.forEach(({ client, request: { session, sequence } }, index) => {
      this.send(client, { type: 'Reply', session, sequence, result: results[index] });
    });
    this.attempts.delete(key);
    this.cancelTimer('Retry', key);
    const queue = this.waiting.get(key);
    queue.splice(0, batch.length);
    if (queue.length > 0) this.propose(key);
    else this.waiting.delete(key);
  }

  status() {
    return { round: this.round.value, waiting: [...this.waiting.keys()] };
  }
}

/** Planted bug: after a timeout, a proposer uses its prepared ballot again, with a batch that has grown. */
class ReusingProposer extends Server {
  takePrepared(key) {
    return this.prepared.get(key);
  }
}

/** Planted bug: a read returns the latest accepted state, even if only a minority has accepted it. */
class HastyReader extends Server {
  isChosen() {
    return true;
  }
}

export default defineProtocol({
  name: 'caspaxos',
  about: 'Leaderless registers with durable acceptors, fast reads and updates in one round trip.',
  source: 'Rystsov, CASPaxos: Replicated State Machines without logs, 2018',
  node: Server,
  nodes: 5,
  receives: { Request: true, Prepare: true, Promise: true, Accept: true, Accepted: true, Refused: true },
  timers: { Retry: true },
  options: {
    timeout: { kind: 'durations', about: 'The timeout of a proposal.', default: '100..200ms', delaysRecovery: true },
    backoff: { kind: 'durations', about: 'The delay after a conflict.', default: '1..40ms', delaysRecovery: true },
  },
  disk: ['slots', 'round'],
  marks: { conflict: 'An acceptor refused a proposal.', 'fast-read': 'A read skipped the accept phase.' },
  workloads: ['register', 'kv', 'counter'],
  promises: () => ['linearizable'],
  liveness: ['progress'],
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'link', 'clock', 'message'],
  bugs: [
    {
      name: 'retry-reuses-ballot',
      about: 'After a timeout, a proposer uses its prepared ballot again, with a batch that has grown.',
      source: 'caspaxos.js',
      caughtBy: 'linearizable',
      node: ReusingProposer,
    },
    {
      name: 'read-skips-write-back',
      about: 'A read returns the latest accepted state, even if only a minority has accepted it.',
      source: 'caspaxos.js',
      caughtBy: 'linearizable',
      node: HastyReader,
    },
  ],
});
