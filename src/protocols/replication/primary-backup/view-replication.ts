import { largestReachedBy, majorityOf } from '../../../core/protocol/quorum.ts';
import type { Cell } from '../../../core/sim/disk/disk-types.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { Host } from '../../../core/sim/node.ts';
import type { Distribution } from '../../../core/sim/random/distribution.ts';
import { withinBounds } from '../../../core/sim/random/distributions.ts';
import type { View, ViewCopy, ViewState, ViewSync, ViewSyncAck } from './messages.ts';
import type { PrimaryBackupOptions } from './options.ts';

/**
 * The part of the view service that makes decisions, as it runs on one member. The service makes decisions only while
 * that member is the leader, from `takeOver` until `standBy`.
 */
export interface ReplicatedService {
  readonly state: ViewState;
  /** Called when this member becomes the leader. `state` is null if there was no previous leader. */
  takeOver(state: ViewState | null): void;
  standBy(): void;
}

interface Leadership {
  round: number;
  /** The latest round that each other member has acknowledged. */
  readonly acknowledged: Map<NodeId, number>;
  confirmedRound: number;
  confirmedAt: Microseconds;
  /** Views that cannot be sent until a majority has acknowledged their round. */
  pending: { readonly round: number; readonly to: NodeId; readonly view: View }[];
}

/**
 * Replicates the state of a multi-node view service as a Paxos register with a stable leader. A new leader adopts the
 * newest copy reported by a majority. A view is sent to the replicas only after a majority has stored the corresponding
 * state and confirmed the leader. A minority can therefore neither change the view nor renew a lease.
 */
export class ViewReplication {
  private readonly host: Host;
  private readonly service: ReplicatedService;
  private readonly members: readonly NodeId[];
  private readonly others: readonly NodeId[];
  private readonly timeout: Distribution;
  /**
   * The promise and the state are stored in a single cell, so that a torn write cannot persist one without the other.
   */
  private readonly stored: Cell<{ readonly promised: number; readonly copy: ViewCopy | null }>;
  private ballot = 0;
  private highestSeen = 0;
  private heardLeaderAt: Microseconds = Number.NEGATIVE_INFINITY;
  /** The state reported by each member that has promised the ballot, or null if this member is not a candidate. */
  private promises: Map<NodeId, ViewCopy | null> | null = null;
  private leadership: Leadership | null = null;

  constructor(host: Host, service: ReplicatedService) {
    this.host = host;
    this.service = service;
    this.members = host.nodesOf('view-service');
    this.others = this.members.filter((member) => member !== host.id);
    this.timeout = withinBounds((host.options as PrimaryBackupOptions).viewElectionTimeout);
    this.stored = host.disk.cell('quorum', { promised: 0, copy: null });
  }

  get isLeader(): boolean {
    return this.leadership !== null;
  }

  /** The latest state that this member has stored, which may be out of date or uncommitted. */
  get knownState(): ViewState | null {
    return this.stored.value.copy?.state ?? null;
  }

  private get quorum(): number {
    return majorityOf(this.members.length);
  }

  resetElectionTimer(): void {
    this.host.setTimer('ViewElection', this.timeout.quantile(this.host.random()));
  }

  /**
   * A candidate promises its own ballot only after it has won the election, so that an isolated member does not depose
   * the leader when it reconnects.
   */
  onElectionTimeout(): void {
    const { length } = this.members;
    const highest = Math.max(this.stored.value.promised, this.highestSeen);
    this.ballot = (Math.floor(highest / length) + 1) * length + this.members.indexOf(this.host.id);
    this.promises = new Map();
    this.broadcast({ type: 'ViewSync', ballot: this.ballot, round: 0, copy: null });
    this.resetElectionTimer();
  }

  onViewSync(from: NodeId, { ballot, round, copy }: ViewSync): void {
    const hasLeader = this.isLeader || this.host.now() - this.heardLeaderAt < this.timeout.min;
    if (copy === null && hasLeader) return;
    const { promised, copy: own } = this.stored.value;
    if (ballot >= promised) {
      this.stepDown();
      const newest = newerOf(own, copy);
      if (ballot > promised || newest !== own) this.stored.value = { promised: ballot, copy: newest };
      if (copy !== null) this.heardLeaderAt = this.host.now();
      if (copy !== null || ballot > this.ballot) this.promises = null;
    }
    const ack: ViewSyncAck = { type: 'ViewSyncAck', ballot, round, ...this.stored.value };
    this.host.send(from, ack);
  }

  onViewSyncAck(from: NodeId, { ballot, round, promised, copy }: ViewSyncAck): void {
    this.highestSeen = Math.max(this.highestSeen, promised);
    if (ballot !== this.ballot) return;
    if (promised > ballot) {
      this.promises = null;
      this.stepDown();
    } else if (round === 0) {
      this.countPromise(from, copy);
    } else if (this.leadership !== null) {
      this.countAck(this.leadership, from, round);
    }
  }

  private countPromise(from: NodeId, copy: ViewCopy | null): void {
    const { promises, stored } = this;
    if (promises === null) return;
    promises.set(from, copy);
    if (promises.size + 1 < this.quorum) return;
    this.promises = null;
    const acknowledged = new Map(this.others.map((member) => [member, 0]));
    this.leadership = { round: 0, acknowledged, confirmedRound: 0, confirmedAt: this.host.now(), pending: [] };
    this.host.cancelTimer('ViewElection');
    this.host.mark('view-leader-elected');
    this.service.takeOver([...promises.values()].reduce(newerOf, stored.value.copy)?.state ?? null);
    this.onHeartbeatTimeout();
  }

  onHeartbeatTimeout(): void {
    const leadership = this.leadership!;
    if (this.host.now() - leadership.confirmedAt > this.timeout.max) {
      this.stepDown();
      return;
    }
    this.startRound(leadership);
    this.host.setTimer('ViewHeartbeat', Math.max(1000, Math.floor(this.timeout.min / 3)));
  }

  /** Sends a view to a replica once a majority has confirmed it. */
  publish(to: NodeId, view: View): void {
    const leadership = this.leadership!;
    this.startRound(leadership);
    leadership.pending.push({ round: leadership.round, to, view });
  }

  /**
   * Outgoing messages wait for the disk sync, so the leader's own copy is durable before any member can acknowledge the
   * round.
   */
  private startRound(leadership: Leadership): void {
    const { ballot, stored } = this;
    const { state } = this.service;
    leadership.round += 1;
    if (stored.value.copy?.ballot !== ballot || stored.value.copy.state !== state) {
      stored.value = { promised: ballot, copy: { ballot, version: leadership.round, state } };
    }
    this.broadcast({ type: 'ViewSync', ballot, round: leadership.round, copy: stored.value.copy });
  }

  private countAck(leadership: Leadership, from: NodeId, round: number): void {
    const { acknowledged, pending } = leadership;
    acknowledged.set(from, Math.max(round, acknowledged.get(from) ?? 0));
    const confirmed = largestReachedBy(this.quorum, [leadership.round, ...acknowledged.values()]);
    if (confirmed <= leadership.confirmedRound) return;
    leadership.confirmedRound = confirmed;
    leadership.confirmedAt = this.host.now();
    leadership.pending = pending.filter((one) => one.round > confirmed);
    for (const one of pending) if (one.round <= confirmed) this.host.send(one.to, one.view);
  }

  private stepDown(): void {
    this.resetElectionTimer();
    if (this.leadership === null) return;
    this.leadership = null;
    this.host.cancelTimer('ViewHeartbeat');
    this.service.standBy();
  }

  private broadcast(message: ViewSync): void {
    for (const member of this.others) this.host.send(member, message);
  }
}

function newerOf(one: ViewCopy | null, other: ViewCopy | null): ViewCopy | null {
  if (one === null || other === null) return one ?? other;
  return (other.ballot - one.ballot || other.version - one.version) > 0 ? other : one;
}
