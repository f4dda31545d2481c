// The base classes, which begin transactions and choose the votes. Grading uses the lab's own copy of this file.
import { Node } from 'splitbrain';

/** Transaction `tN` begins in slot N of the coordinator's clock, so names stay unique without a write to its disk. */
const SLOT_US = 20_000;
/** After `busyFor`, only one in this many slots has a transaction, so that long outages are cheap to simulate. */
const QUIET_SLOTS = 50;
/** The fraction of votes that are no in any case. */
const REFUSED = 0.08;
/** The fraction of votes that are no if the participant has restarted since the transaction began. */
const REFUSED_AFTER_CRASH = 0.5;
/** No message is faster than this. */
const FASTEST_MESSAGE_US = 1000;
/** A single short delay may be a random offset or a batch, but this many in a row are a retry interval. */
const SHORT_REPEATS = 10;

function slotOf(transaction) {
  if (typeof transaction === 'string' && /^t\d+$/.test(transaction)) return Number(transaction.slice(1));
  throw new Error(
    `Expected a transaction that was passed to begin(), such as 't1', but got ${JSON.stringify(transaction)}.`,
  );
}

/** Hashes a vote to [0, 1). Unlike `random()`, this gives the same number after a restart. */
function chanceOf(slot, participant) {
  const first = Math.imul(slot * 16 + participant, 0x9e3779b1);
  const second = Math.imul(first ^ (first >>> 15), 0x85ebca6b);
  return (second >>> 0) / 2 ** 32;
}

class Lab {
  constructor(host) {
    this.host = host;
  }

  decide(transaction, outcome) {
    slotOf(transaction);
    if (outcome !== 'commit' && outcome !== 'abort')
      throw new Error(`Expected the outcome 'commit' or 'abort', but got ${JSON.stringify(outcome)}.`);
    this.host.observeWhenDurable({ kind: 'transaction:decided', transaction, outcome });
  }
}

class ParticipantLab extends Lab {
  startedUs = this.host.now();

  vote(transaction) {
    const slot = slotOf(transaction);
    const begunUs = slot * SLOT_US;
    const refused = begunUs < this.startedUs ? REFUSED_AFTER_CRASH : REFUSED;
    // The few transactions after `busyFor` can all commit, so that every seed tests `non-triviality`.
    const isYes = begunUs > this.host.options.busyFor || chanceOf(slot, this.host.id) >= refused;
    const vote = isYes ? 'yes' : 'no';
    this.host.observe({ kind: 'transaction:voted', transaction, vote });
    return vote;
  }
}

function scheduleTransaction(host) {
  const stride = host.now() < host.options.busyFor ? 1 : QUIET_SLOTS;
  const slot = (Math.floor(host.now() / (stride * SLOT_US)) + 1) * stride;
  host.setTimer('NewTransaction', slot * SLOT_US - host.now());
}

/** Enforces the handout's rule on retry intervals, because retries in microseconds flood a run with messages. */
class Server extends Node {
  /** For each timer with a short delay, when it is due, what it sends then, and how often in a row it has sent that. */
  labShortTimers = new Map();

  send(to, message) {
    super.send(to, message);
    this.labNoteSent(to, message);
  }

  broadcast(message) {
    super.broadcast(message);
    this.labNoteSent('all', message);
  }

  labNoteSent(to, message) {
    for (const timer of this.labShortTimers.values())
      if (timer.dueUs === this.host.now()) timer.sent += JSON.stringify([to, message]);
  }

  setTimer(name, delayUs, key) {
    super.setTimer(name, delayUs, key);
    // A delay of 0 or 1 means "as soon as possible" in any unit.
    if (delayUs <= 1 || delayUs >= FASTEST_MESSAGE_US) return;
    const timer = `${name} ${key}`;
    const last = this.labShortTimers.get(timer);
    // A timer that sends something new each time paces its messages, and is no retry.
    const isRetry = last?.dueUs === this.host.now() && last.sent !== '' && last.sent === last.sentBefore;
    const repeats = isRetry ? last.repeats + 1 : 0;
    this.labShortTimers.set(timer, { dueUs: this.host.now() + delayUs, repeats, sent: '', sentBefore: last?.sent });
    if (repeats < SHORT_REPEATS) return;
    throw new Error(
      `The timer ${name} repeats every ${delayUs} µs, but retry intervals must be between 50 and 500 ms. ` +
        'Times are in microseconds, so 100 ms is 100_000.',
    );
  }
}

export class BaseCoordinator extends Server {
  lab = new Lab(this.host);
  participants = this.nodesOf('participant');

  constructor(host) {
    super(host);
    scheduleTransaction(host);
  }

  onNewTransactionTimeout() {
    const transaction = `t${Math.floor(this.host.now() / SLOT_US)}`;
    scheduleTransaction(this.host);
    this.observe({ kind: 'transaction:begun', transaction });
    // The simulator needs the result to reject an async method.
    return this.begin(transaction);
  }
}

export class BaseParticipant extends Server {
  lab = new ParticipantLab(this.host);
  coordinator = this.nodesOf('coordinator')[0];
  otherParticipants = this.nodesOf('participant').filter((node) => node !== this.id);
}
