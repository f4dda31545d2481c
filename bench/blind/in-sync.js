import { defineProtocol, Node, ReplicatedMachine } from 'splitbrain';

const MAX_BATCH = 64;

/** Every change increases `version`, and every election increases `epoch`. `boot` identifies the leader's process. */
const firstAssignment = (isr) => ({ version: 0, epoch: 0, leader: null, boot: 0, isr });

/** Stores the in-sync replicas (ISR), and elects the leader from among them. */
export class Controller extends Node {
  assignment = this.disk.cell('assignment', firstAssignment([...this.nodesOf('broker')]));
  sessions = new Map(); // Each broker's { boot, heardAt }.
  startedAt = 0;

  onStart() {
    this.startedAt = this.now();
  }

  onRequest(client, { session, sequence }) {
    const result = { outcome: 'redirect', hint: this.assignment.value.leader };
    this.send(client, { type: 'Reply', session, sequence, result });
  }

  onHeartbeat(from, { boot }) {
    const { leader, isr } = this.assignment.value;
    const leaderRestarted = from === leader && this.hasRestarted(from, boot);
    this.sessions.set(from, { boot: Math.max(boot, this.sessions.get(from)?.boot ?? 0), heardAt: this.now() });
    if (leaderRestarted) this.elect(from, isr);
    else if (isr.includes(from) && this.isLost(leader))
      this.elect(
        from,
        isr.filter((broker) => broker !== leader),
      );
    this.announce(from);
  }

  hasRestarted(_leader, boot) {
    return boot > this.assignment.value.boot;
  }

  isLost(leader) {
    return (
      leader === null || this.now() - (this.sessions.get(leader)?.heardAt ?? this.startedAt) > this.options.session
    );
  }

  elect(leader, isr) {
    const { version, epoch } = this.assignment.value;
    const { boot } = this.sessions.get(leader);
    this.assignment.value = { version: version + 1, epoch: epoch + 1, leader, boot, isr };
    for (const broker of this.nodesOf('broker')) if (broker !== leader) this.announce(broker);
  }

  onAlterIsr(from, change) {
    const current = this.assignment.value;
    if (from === current.leader && this.isCurrent(change)) {
      this.assignment.value = { ...current, version: current.version + 1, isr: change.isr };
    }
    this.announce(from);
  }

  isCurrent({ epoch, version }) {
    return epoch === this.assignment.value.epoch && version === this.assignment.value.version;
  }

  announce(broker) {
    this.send(broker, { type: 'Assignment', assignment: this.assignment.value });
  }

  status() {
    return this.assignment.value;
  }
}

/** The leader commits an entry once every in-sync replica has it. Reads go through the log. */
export class Broker extends Node {
  assignment = this.disk.cell('assignment', firstAssignment([]));
  boot = this.disk.cell('boot', 0);
  log = this.disk.log('log'); // Entries are { epoch, request }.

  machine = new ReplicatedMachine(this.host);
  watermark = 0; // The number of entries that are known to be committed.
  isLeader = false;
  epochStart = 0; // The length of the log at the election.
  followers = new Map(); // The leader's { matched, target, caughtUpAt } for each follower.
  proposed = null; // An ISR that the controller has not confirmed.

  get controller() {
    return this.nodesOf('controller')[0];
  }

  get epoch() {
    return this.assignment.value.epoch;
  }

  epochAt(index) {
    return index === 0 ? 0 : this.log.at(index)?.epoch;
  }

  onStart() {
    this.boot.value += 1;
    this.onTickTimeout();
  }

  onTickTimeout() {
    this.send(this.controller, { type: 'Heartbeat', boot: this.boot.value });
    if (this.isLeader) this.reviewIsr();
    else this.fetch();
    this.setTimer('Tick', this.options.tick);
  }

  onAssignment(_from, { assignment }) {
    const previous = this.assignment.value;
    if (assignment.version <= previous.version) return;
    this.assignment.value = assignment;
    this.proposed = null;
    if (assignment.epoch > previous.epoch) {
      this.machine.forgetClients();
      this.isLeader = assignment.leader === this.id && assignment.boot === this.boot.value;
      if (this.isLeader) this.lead();
      else this.follow();
    }
    if (this.isLeader) this.advanceWatermark();
  }

  // --- The leader ---

  lead() {
    this.becomes('leader', { epoch: this.epoch });
    this.epochStart = this.log.length;
    const others = this.nodesOf('broker').filter((broker) => broker !== this.id);
    this.followers = new Map(others.map((broker) => [broker, { matched: -1, target: 0, caughtUpAt: this.now() }]));
  }

  onRequest(client, request) {
    if (!this.isLeader) {
      const { leader } = this.assignment.value;
      this.machine.redirect(client, request, leader === this.id ? null : leader);
    } else if (!this.machine.answersAgain(client, request)) {
      this.log.append({ epoch: this.epoch, request });
      this.machine.answerWhenApplied(this.log.length, client);
      for (const [broker, { matched }] of this.followers) if (matched >= 0) this.sendRecords(broker, matched);
      this.advanceWatermark();
    }
  }

  sendRecords(broker, after) {
    const entries = this.log.slice(after + 1, Math.min(this.log.length, after + MAX_BATCH));
    this.send(broker, { type: 'Records', epoch: this.epoch, after, entries, watermark: this.watermark });
  }

  onFetch(from, { epoch, length, last, wantsRecords }) {
    if (!this.isLeader || epoch !== this.epoch) return;
    if (this.epochAt(length) !== last) {
      let keep = Math.min(length - 1, this.log.length);
      while (this.epochAt(keep) > last) keep -= 1;
      this.send(from, { type: 'Diverged', epoch, length, last, keep });
      return;
    }
    const follower = this.followers.get(from);
    follower.matched = Math.max(follower.matched, length);
    if (length >= follower.target) Object.assign(follower, { target: this.log.length, caughtUpAt: this.now() });
    this.advanceWatermark();
    if (wantsRecords) this.sendRecords(from, follower.matched);
  }

  reviewIsr() {
    const { epoch, version, isr } = this.assignment.value;
    const wanted = this.nodesOf('broker').filter((broker) => {
      if (broker === this.id) return true;
      const { matched, caughtUpAt } = this.followers.get(broker);
      if (this.now() - caughtUpAt > this.options.lag) return false;
      return isr.includes(broker) || matched >= Math.max(this.watermark, this.epochStart);
    });
    if (wanted.join() !== isr.join()) this.proposed ??= wanted;
    if (this.proposed) this.send(this.controller, { type: 'AlterIsr', epoch, version, isr: this.proposed });
  }

  /** Returns every broker that the controller could elect. */
  electable() {
    return [...this.assignment.value.isr, ...(this.proposed ?? [])];
  }

  onDurable() {
    if (this.isLeader) this.advanceWatermark();
  }

  advanceWatermark() {
    const lengthOf = (broker) => (broker === this.id ? this.log.durableLength : this.followers.get(broker).matched);
    this.commit(Math.min(...this.electable().map(lengthOf)));
  }

  // --- Followers ---

  follow() {
    this.becomes('follower', { epoch: this.epoch });
    this.fetch();
  }

  /** A Fetch also acknowledges the follower's log. */
  fetch(wantsRecords = true) {
    const { epoch, leader } = this.assignment.value;
    if (leader === null || leader === this.id) return;
    const { length } = this.log;
    this.send(leader, { type: 'Fetch', epoch, length, last: this.epochAt(length), wantsRecords });
  }

  onDiverged(_from, { epoch, length, last, keep }) {
    if (epoch !== this.epoch || length !== this.log.length || last !== this.epochAt(length)) return;
    this.mark('truncated');
    this.log.truncate(keep);
    this.fetch();
  }

  onRecords(_from, { epoch, after, entries, watermark }) {
    if (epoch !== this.epoch || after > this.log.length) return;
    const missing = entries.slice(this.log.length - after);
    for (const entry of missing) this.log.append(entry);
    this.commit(Math.min(watermark, this.log.length));
    if (missing.length > 0) this.fetch(entries.length === MAX_BATCH);
  }

  commit(index) {
    if (index <= this.watermark) return;
    this.watermark = index;
    this.observe({ kind: 'commit', index, epoch: this.epoch });
    while (this.machine.applied < index) {
      const next = this.machine.applied + 1;
      this.machine.apply(next, this.log.at(next).request);
    }
  }

  status() {
    return { ...this.assignment.value, log: this.log.length, watermark: this.watermark };
  }
}

/**
 * Planted bug: the controller checks the epoch of an ISR change but not its version, so it applies a late request.
 */
class LaxController extends Controller {
  isCurrent({ epoch }) {
    return epoch === this.assignment.value.epoch;
  }
}

/**
 * Planted bug: the controller detects a restart of the leader from its sessions, which it loses in its own
 * restart.
 */
class ForgetfulController extends Controller {
  hasRestarted(leader, boot) {
    return boot > (this.sessions.get(leader)?.boot ?? boot);
  }
}

export default defineProtocol({
  name: 'in-sync',
  about: 'Primary-backup replication with in-sync replicas, and with epochs from a controller.',
  source: 'Apache Kafka, KIP-101 and KIP-497',
  node: { broker: Broker, controller: Controller },
  roles: { broker: 3, controller: 1 },
  countedRole: 'broker',
  singleRoles: ['controller'],
  nodes: 3,
  receives: {
    Request: true,
    Heartbeat: true,
    Assignment: true,
    AlterIsr: true,
    Fetch: true,
    Records: true,
    Diverged: true,
  },
  timers: { Tick: true },
  options: {
    tick: { kind: 'duration', about: 'The interval of heartbeats and fetches.', default: '40ms' },
    session: {
      kind: 'duration',
      about: 'The silence after which the controller replaces a leader.',
      default: '250ms',
      delaysRecovery: true,
    },
    lag: {
      kind: 'duration',
      about: 'The lag after which a follower leaves the ISR.',
      default: '200ms',
      delaysRecovery: true,
    },
  },
  disk: ['assignment', 'boot', 'log'],
  heldRoles: ['follower', 'leader'],
  leaderRole: 'leader',
  nodeFields: ['leader'],
  marks: { ...ReplicatedMachine.marks, truncated: 'A follower removed entries that its leader does not have.' },
  workloads: ['register', 'kv', 'counter'],
  properties: ['state-machine-safety', 'election-safety'],
  liveness: ['progress'],
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'link', 'clock', 'message'],
  bugs: [
    {
      name: 'accepts-stale-isr',
      about: 'The controller checks the epoch of an ISR change but not its version, so it applies a late request.',
      source: 'in-sync.js',
      caughtBy: 'state-machine-safety',
      node: { controller: LaxController },
    },
    {
      name: 'misses-leader-restart',
      about: 'The controller detects a restart of the leader from its sessions, which it loses in its own restart.',
      source: 'in-sync.js',
      caughtBy: 'progress',
      node: { controller: ForgetfulController },
    },
  ],
});
