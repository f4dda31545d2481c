import type { Handlers, Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { drawIndex, drawSome } from '../../../core/sim/random/random.ts';
import type { Status } from '../../../core/sim/world.ts';
import { SwimMembership } from './membership.ts';
import {
  ACK_CONTENT,
  type AckContent,
  type MemberState,
  type Ping,
  type PingAck,
  type PingRequest,
  type SwimMessage,
} from './messages.ts';

/** An indirect probe that this node is performing for another member. */
interface Relay {
  readonly requester: NodeId;
  readonly sequence: number;
  readonly period: number;
}

/**
 * SWIM (Das, Gupta & Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol",
 * 2002). In each period, every member probes one peer, first directly and then, if necessary, through k other members.
 */
export class Swim extends SwimMembership implements Handlers<SwimMessage>, Timeouts<'Period' | 'Direct' | 'Suspicion'> {
  protected period = 0;
  /** True until this node has received the membership updates from before it started. */
  protected joining = true;
  /** The other joining members that have sent this node their incomplete lists. */
  protected heardFrom = new Set<NodeId>();
  protected sequence = 0;
  /** Sequence numbers up to this value date from before the last restart. */
  protected firstSequence = 0;
  /** The member being probed in this period, or null if there is none or it has already replied. */
  protected target: NodeId | null = null;
  protected targetSequence = 0;
  /** The members that have not yet been probed in this round-robin pass. */
  protected toProbe: NodeId[] = [];
  /** The dead members that have not yet been pinged in this pass. */
  protected toReconnect: NodeId[] = [];
  /** Indirect probes in progress, keyed by the sequence number of this node's ping. */
  protected relays = new Map<number, Relay>();

  /** Starts at a random sequence number so that replies to probes from before a restart are not accepted. */
  override onStart(): void {
    this.firstSequence = drawIndex(() => this.random(), 2 ** 31);
    this.sequence = this.firstSequence;
    // A probe from before time 0 would leave late, and have too little time for its reply.
    if (this.now() < 0) this.setTimer('Period', this.options.period);
    else this.onPeriodTimeout();
  }

  onPeriodTimeout(): void {
    if (this.target !== null) {
      this.unanswered(this.target);
      this.doubtMore();
    }
    this.period += 1;
    this.setTimer('Period', this.patient(this.options.period));
    for (const [sequence, { period }] of this.relays) if (period + 1 < this.period) this.relays.delete(sequence);
    this.target = this.nextTarget();
    if (this.target !== null) {
      this.targetSequence = this.ping(this.target, this.joining);
      this.setTimer('Direct', this.patient(this.options.timeout));
    }
    this.reconnect();
  }

  /** Scales a timeout by the local health multiplier, because a slow node would otherwise suspect healthy peers. */
  private patient(durationUs: Microseconds): Microseconds {
    return durationUs * (1 + this.doubt);
  }

  /** Called when neither the direct probe nor any indirect probe was acknowledged within the period. */
  protected unanswered(target: NodeId): void {
    const { state, incarnation } = this.knownOf(target);
    if (state === 'alive') this.learn({ member: target, state: this.accusation, incarnation });
  }

  protected get accusation(): MemberState {
    return this.options.suspicion === 0 ? 'dead' : 'suspect';
  }

  private nextTarget(): NodeId | null {
    if (this.dead.size === this.peers.length) return null;
    if (this.options.probing === 'random') {
      const members = this.membersLeft();
      return members[drawIndex(() => this.random(), members.length)]!;
    }
    for (;;) {
      const next = this.toProbe.pop();
      if (next === undefined) this.toProbe = drawSome(() => this.random(), this.membersLeft(), this.peers.length);
      else if (!this.isDead(next)) return next;
    }
  }

  /** Returns the peers that have not been declared dead. */
  private membersLeft(): readonly NodeId[] {
    return this.dead.size === 0 ? this.peers : this.peers.filter((peer) => !this.isDead(peer));
  }

  private ping(target: NodeId, asksForAll: boolean): number {
    this.sequence += 1;
    this.send(target, { type: 'Ping', sequence: this.sequence, asksForAll, updates: this.newsFor(target) });
    return this.sequence;
  }

  /**
   * Pings a dead member. Otherwise, the two sides of a healed partition would consider each other dead forever. This
   * node may have missed updates while it was partitioned, so it requests the full membership list, as Serf does when
   * it reconnects.
   */
  private reconnect(): void {
    if (!this.options.rejoin || this.period % this.options.reconnect !== 0) return;
    if (this.dead.size === 0 && this.toReconnect.length === 0) return;
    this.toReconnect = this.toReconnect.filter((peer) => this.isDead(peer));
    if (this.toReconnect.length === 0) {
      const dead = this.peers.filter((peer) => this.isDead(peer));
      this.toReconnect = drawSome(() => this.random(), dead, dead.length);
    }
    const next = this.toReconnect.pop();
    if (next !== undefined) this.ping(next, true);
  }

  /** If the direct probe times out, the member "selects k members at random and sends each a ping-req". */
  onDirectTimeout(): void {
    const { target } = this;
    if (target === null) return;
    const others = this.membersLeft().filter((peer) => peer !== target);
    for (const helper of drawSome(() => this.random(), others, this.options.indirect)) {
      const updates = this.newsFor(helper);
      this.send(helper, { type: 'PingRequest', sequence: this.targetSequence, target, updates });
    }
  }

  /**
   * Sends the full membership list on request, like memberlist's full state sync, because old updates are no longer
   * gossiped.
   */
  onPing(from: NodeId, { sequence, asksForAll, updates }: Ping): void {
    this.learnAll(updates);
    const news = this.newsFor(from);
    if (!asksForAll) this.send(from, { type: 'PingAck', sequence, told: ACK_CONTENT.recentUpdates, updates: news });
    else {
      const told = this.joining ? ACK_CONTENT.partialList : ACK_CONTENT.fullList;
      this.send(from, { type: 'PingAck', sequence, told, updates: [...this.view.values(), ...news] });
    }
  }

  onPingRequest(from: NodeId, { sequence, target, updates }: PingRequest): void {
    this.learnAll(updates);
    this.relays.set(this.ping(target, this.joining), { requester: from, sequence, period: this.period });
  }

  onPingAck(from: NodeId, { sequence, told, updates }: PingAck): void {
    this.learnAll(updates);
    const isOfThisLife = sequence > this.firstSequence && sequence <= this.sequence;
    if (this.joining && isOfThisLife) this.continueJoining(from, told);
    if (this.target !== null && sequence === this.targetSequence) {
      this.target = null;
      this.doubtLess();
      this.cancelTimer('Direct');
      return;
    }
    const relay = this.relays.get(sequence);
    if (relay === undefined) return;
    this.mark('answered-indirectly');
    this.relays.delete(sequence);
    const { requester } = relay;
    this.send(requester, {
      type: 'PingAck',
      sequence: relay.sequence,
      told: ACK_CONTENT.recentUpdates,
      updates: this.newsFor(requester),
    });
  }

  /**
   * A node finishes joining when it receives the full membership list from an established member. If all members are
   * still joining, the node finishes joining once it has heard from each of them.
   */
  private continueJoining(from: NodeId, content: AckContent): void {
    if (content === ACK_CONTENT.recentUpdates) return;
    this.heardFrom.add(from);
    if (content === ACK_CONTENT.fullList || this.membersLeft().every((member) => this.heardFrom.has(member)))
      this.joining = false;
  }

  override status(): Status {
    const dead = this.peers.filter((peer) => this.isDead(peer));
    return { incarnation: this.incarnation, suspected: this.suspicions.all, dead };
  }
}
