import type { FaultEffect, Listener } from '../../sim/listening/listener.js';
import type { Observations } from '../../sim/listening/observation.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';
import type { MetricsContext } from '../metric.js';
import { type Holder, type LeadershipLog, leadershipLogOf } from './leadership-log.js';

/** Records that a leader became disabled. */
export interface LeadershipLoss extends Holder {
  readonly timeUs: Microseconds;
  /** The fault that disabled the leader, or null if no fault did. */
  readonly fault: number | null;
}

/** A period of known length in which faults keep a leader from making progress. */
interface Hold extends Holder {
  readonly fault: number | null;
  readonly sinceUs: Microseconds;
  untilUs: Microseconds;
}

/** Identifies the fault that caused a loss of leadership, and is notified of each loss. */
export interface LeadershipWatcher {
  /** The fault that currently keeps a leader from making progress. */
  faultBehind(holder: NodeId): number | null;
  /** The fault that drops messages between a leader and another node, in either direction. */
  faultBetween(holder: NodeId, other: NodeId): number | null;
  leadershipLost(loss: LeadershipLoss): void;
}

/** The fault effects that occur some time after a fault starts and that no observation reports. */
const LATE_EFFECTS: ReadonlySet<FaultEffect> = new Set(['sync-slowed', 'sync-stalled', 'message-queued']);

/** The run's shared leadership watch; null if the protocol has no leader. */
export function leadershipWatchOf(context: MetricsContext): LeadershipWatch | null {
  const { protocol, shared } = context;
  if (protocol.leaderRole === null) return null;
  const leadership = leadershipLogOf(context);
  return shared('leadership-watch', (world) => new LeadershipWatch(world, leadership));
}

/**
 * Tracks whether there is an active leader, meaning one that can run, can reach a majority, and has no successor. A
 * briefly delayed leader counts as disabled only if another node detects the delay before it ends.
 */
export class LeadershipWatch implements Listener {
  watcher: LeadershipWatcher | null = null;
  private readonly world: World;
  private readonly leadership: LeadershipLog;
  private acting: Holder | null = null;
  /** The active leader, or the most recent one. */
  private last: Holder | null = null;
  /**
   * The fault-induced delay that currently blocks the active leader, or that blocks the node that would otherwise be
   * the active leader.
   */
  private hold: Hold | null = null;
  /** For each receiver, the time since which every message from the active leader has been dropped. */
  private readonly unheardSince = new Map<NodeId, Microseconds>();
  /**
   * For each node that suspects the leader because messages were dropped, the time at which that node stopped receiving
   * messages from the leader.
   */
  private readonly doubts = new Map<NodeId, Microseconds>();
  /** For each peer, the time of the first dropped message since the leader last heard from that peer. */
  private readonly silentSince = new Map<NodeId, Microseconds>();
  /** The time since which there has been no active leader, or null while there is one. */
  private vacantSinceUs: Microseconds | null = 0;
  private vacantUs: Microseconds = 0;

  constructor(world: World, leadership: LeadershipLog) {
    this.world = world;
    this.leadership = leadership;
  }

  onRole(node: NodeId, { epoch }: Observations['role']): void {
    this.letHoldPass(this.world.now());
    const { hold } = this;
    // A leader that steps down because it saw a later epoch did not detect the fault itself.
    if (hold?.node === node && hold.epoch === epoch && !this.candidates().some((holder) => isSame(holder, hold))) {
      this.leadership.holderGaveUp(node);
      this.notice(hold);
    }
    this.noticeLeaving(node, epoch);
    this.noticeDeposed(node, epoch);
    this.reviewDoubt(node);
    this.look();
  }

  /**
   * Handles a leader that steps down after losing contact with its peers, regardless of which node detected the
   * problem.
   */
  private noticeLeaving(node: NodeId, epoch: number): void {
    const { acting, doubts } = this;
    if (acting?.node !== node || this.leadership.holders().includes(node)) return;
    const gaveUp = epoch === acting.epoch;
    const [first] = gaveUp ? this.silences() : [...doubts].sort(([, a], [, b]) => a - b);
    if (first === undefined) return;
    const [other, sinceUs] = first;
    const fault = this.watcher?.faultBetween(node, other) ?? null;
    if (fault === null) return;
    if (gaveUp) this.leadership.holderGaveUp(node);
    this.lose(acting, sinceUs, fault);
  }

  /**
   * Returns the peers that the leader no longer hears from, starting with the peer whose loss left the leader without a
   * majority.
   */
  private silences(): readonly (readonly [NodeId, Microseconds])[] {
    const { members } = this.world;
    const silent = [...this.silentSince].filter(([node]) => members.includes(node)).sort(([, a], [, b]) => a - b);
    const dispensable = Math.floor((members.length - 1) / 2);
    return silent.slice(dispensable);
  }

  /**
   * A very lossy link may still deliver a message at any time, so a leader behind such a link counts as disabled only
   * after another leader replaces it.
   */
  private noticeDeposed(successor: NodeId, epoch: number): void {
    const { acting, doubts } = this;
    if (acting === null || !this.leadership.replaces({ node: successor, epoch }, acting)) return;
    if (!this.leadership.holders().includes(successor)) return;
    // The node that noticed the failure need not be the successor: it may be a view service.
    for (const observer of [successor, ...doubts.keys()]) {
      const sinceUs = doubts.get(observer);
      const fault = this.watcher?.faultBetween(acting.node, observer) ?? null;
      if (sinceUs === undefined || (fault === null && observer !== successor)) continue;
      this.lose(acting, sinceUs, fault);
      return;
    }
  }

  onDrop(from: NodeId, to: NodeId): void {
    const holder = this.acting?.node;
    if (from !== holder && to !== holder) return;
    const now = this.world.now();
    const other = from === holder ? to : from;
    if (from === holder && !this.unheardSince.has(to)) this.unheardSince.set(to, now);
    if (!this.silentSince.has(other)) this.silentSince.set(other, now);
  }

  onDeliver(from: NodeId, to: NodeId): void {
    if (this.silentSince.size === 0 && this.unheardSince.size === 0) return;
    const holder = this.acting?.node;
    if (from === holder) forget(this.unheardSince, to);
    else if (to === holder) forget(this.silentSince, from);
  }

  onCrash(): void {
    this.look();
  }

  onRestart(): void {
    this.look();
  }

  onPause(): void {
    this.look();
  }

  onResume(): void {
    this.look();
  }

  onConfiguration(): void {
    this.look();
  }

  onFaultEffect(effect: FaultEffect): void {
    if (LATE_EFFECTS.has(effect)) this.look();
  }

  onSuspect(observer: NodeId, { suspect }: Observations['suspect']): void {
    this.look();
    const { hold, leadership } = this;
    // If the observer is the disconnected node, its suspicion does not indicate a problem with the leader.
    const isOwnFault = leadership.isCutOff(observer, suspect) || leadership.isDisabled(observer);
    if (hold?.node === suspect && !isOwnFault) this.notice(hold);
    const unheardSince = this.unheardSince.get(observer);
    if (this.acting?.node !== suspect) return;
    for (const earlier of this.doubts.keys()) this.reviewDoubt(earlier);
    if (unheardSince === undefined) this.doubts.delete(observer);
    else this.doubts.set(observer, unheardSince);
  }

  /**
   * Forgets the suspicion of a node that has heard from the leader again, and has not left its epoch. The message alone
   * does not end the suspicion, because a view service may already have appointed a successor.
   */
  private reviewDoubt(node: NodeId): void {
    const sinceUs = this.doubts.get(node);
    if (sinceUs === undefined || sinceUs === this.unheardSince.get(node)) return;
    if (this.world.epochOf(node) <= this.acting!.epoch) this.doubts.delete(node);
  }

  /**
   * Once any node detects that the leader is delayed, the leader counts as having been disabled from the start of the
   * delay.
   */
  private notice(hold: Hold): void {
    if (isSame(this.acting, hold)) this.lose(hold, hold.sinceUs, hold.fault);
  }

  /** The total time without an active leader so far. */
  total(): Microseconds {
    this.look();
    return this.vacantUs + (this.vacantSinceUs === null ? 0 : this.world.now() - this.vacantSinceUs);
  }

  /** Whether a node is the active leader in the given epoch. */
  isActing(node: NodeId, epoch: number): boolean {
    this.look();
    return isSame(this.acting, { node, epoch });
  }

  /** Re-evaluates which leader is active. Call this method after any change that may affect the result. */
  look(): void {
    const now = this.world.now();
    this.letHoldPass(now);
    const { acting } = this;
    const candidates = this.candidates();
    const able = candidates.filter((holder) => !this.isOut(holder));
    const next = able.find((holder) => isSame(holder, acting)) ?? able[0] ?? null;
    if (acting !== null && !isSame(acting, next)) {
      if (this.leadership.isDisabled(acting.node)) this.lose(acting, now, this.faultBehind(acting));
      else this.vacate(now);
    }
    if (next !== null && this.acting === null) this.fill(next, now);
    this.noteHold(next ?? candidates.find((holder) => isSame(holder, this.last)) ?? candidates[0] ?? null, now);
  }

  /** Clears a delay that has expired. No event marks the end of a delay. */
  private letHoldPass(now: Microseconds): void {
    const { hold } = this;
    if (hold === null || hold.untilUs > now) return;
    this.hold = null;
    if (this.acting === null) this.fill(hold, hold.untilUs);
  }

  /** Returns the leaders that would be active if there were no faults. */
  private candidates(): readonly Holder[] {
    const { world, leadership } = this;
    const from = leadership.isContested ? leadership.latestEpoch : Number.NEGATIVE_INFINITY;
    const holders = leadership.holders().map((node): Holder => ({ node, epoch: world.epochOf(node) }));
    return holders.filter(({ epoch }) => epoch >= from);
  }

  /** A disabled leader becomes active again only when no fault is delaying it. */
  private isOut(holder: Holder): boolean {
    const wasLost = this.acting === null && isSame(holder, this.last);
    return wasLost ? this.leadership.outFor(holder.node) > 0 : this.leadership.isDisabled(holder.node);
  }

  private noteHold(holder: Holder | null, now: Microseconds): void {
    const outFor = holder === null ? 0 : this.leadership.outFor(holder.node);
    if (holder === null || outFor === 0) this.hold = null;
    else if (isSame(holder, this.hold)) this.hold!.untilUs = now + outFor;
    else this.hold = { ...holder, fault: this.faultBehind(holder), sinceUs: now, untilUs: now + outFor };
  }

  private faultBehind({ node }: Holder): number | null {
    return this.watcher?.faultBehind(node) ?? null;
  }

  private lose({ node, epoch }: Holder, timeUs: Microseconds, fault: number | null): void {
    this.vacate(timeUs);
    this.watcher?.leadershipLost({ node, epoch, timeUs, fault });
  }

  private vacate(sinceUs: Microseconds): void {
    this.acting = null;
    this.vacantSinceUs = sinceUs;
    this.unheardSince.clear();
    this.silentSince.clear();
    this.doubts.clear();
  }

  private fill({ node, epoch }: Holder, now: Microseconds): void {
    this.acting = { node, epoch };
    this.last = this.acting;
    if (this.vacantSinceUs !== null) this.vacantUs += now - this.vacantSinceUs;
    this.vacantSinceUs = null;
  }
}

function isSame(one: Holder | null, other: Holder | null): boolean {
  return one !== null && other !== null && one.node === other.node && one.epoch === other.epoch;
}

/** The node is nearly always absent, and V8 inlines `has` but not `delete`. */
function forget(times: Map<NodeId, Microseconds>, node: NodeId): void {
  if (times.has(node)) times.delete(node);
}
