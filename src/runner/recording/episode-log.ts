import type { SuspicionWatch } from '../../checkers/liveness/suspicions.js';
import type { Episode } from '../../faults/episode.js';
import type { FaultWatcher } from '../../faults/injector.js';
import { reachesMajority } from '../../faults/reach.js';
import { disrupts, faultOf, hasDuration, stopsNodes } from '../../faults/traits.js';
import type { LeadershipLog } from '../../metrics/leadership/leadership-log.js';
import type { LeadershipLoss, LeadershipWatch, LeadershipWatcher } from '../../metrics/leadership/leadership-watch.js';
import type { Disabled, MeasuredEpisode } from '../../metrics/measured-episode.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { ReplicatedLogs } from '../../sim/replicated-logs.js';
import type { World } from '../../sim/world.js';
import type { PermanentFailures } from '../liveness/permanent-failures.js';

/** The field, and its deprecated alias. */
const DISABLES_LEADER = { disablesLeader: true, hitsOffice: true };

/** A fault that is being injected, and the state of the cluster just before it. */
interface Strike {
  readonly episode: MeasuredEpisode;
  /** True if the leader was already disabled. */
  readonly wasDisabled: boolean;
  /** The servers that were already disabled, if detection is measured on all servers. */
  readonly disabledBefore: readonly NodeId[];
}

/**
 * Records what the metrics need to know about each fault: which node was leader before it, and whether it disabled that
 * leader.
 */
export class EpisodeLog implements FaultWatcher, LeadershipWatcher {
  readonly episodes: MeasuredEpisode[] = [];
  private readonly world: World;
  private readonly leadership: LeadershipLog;
  /** This field is null if the protocol has no leader role. */
  private readonly watch: LeadershipWatch | null;
  private readonly redundancy: ReplicatedLogs | null;
  private readonly givenUp: PermanentFailures;
  /** True if the nodes are programs, and not the node classes of a protocol. */
  private readonly hasPrograms: boolean;
  /** This field is null if the protocol does not retract suspicions. */
  private readonly suspicions: SuspicionWatch | null;
  /**
   * The suspicions if detection is measured on every server, or null if it is measured only on the leader.
   */
  private readonly ofServers: SuspicionWatch | null;
  /** The faults that are currently being injected. The faults form a stack, because one fault can trigger another. */
  private readonly strikes: Strike[] = [];
  /** The active faults, in the order in which they started. */
  private readonly going = new Set<Episode>();

  /**
   * `ofServers` is used to measure detection on every server rather than only on the leader.
   */
  constructor(
    world: World,
    givenUp: PermanentFailures,
    offices: LeadershipLog,
    watch: LeadershipWatch | null,
    redundancy: ReplicatedLogs | null,
    suspicions: SuspicionWatch | null = null,
    ofServers: SuspicionWatch | null = null,
    hasPrograms = false,
  ) {
    this.hasPrograms = hasPrograms;
    this.world = world;
    this.givenUp = givenUp;
    this.suspicions = suspicions;
    this.ofServers = ofServers;
    this.leadership = offices;
    this.watch = watch;
    this.redundancy = redundancy;
    if (watch !== null) watch.watcher = this;
  }

  faultStarts(fault: Episode): void {
    this.watch?.look();
    const { id, nodes, cut, startUs } = fault;
    const holder = this.leadership.holder();
    const { restartsPrograms = false, mayDisrupt = false } = faultOf(fault.entry);
    const episode: MeasuredEpisode = {
      id,
      nodes,
      disabled: [],
      startUs,
      endUs: null,
      disrupts: disrupts(fault.entry) || (restartsPrograms && this.hasPrograms),
      mayDisrupt,
      ...(disrupts(fault.entry) && { obstacle: { stopped: cut.length === 0 ? nodes : [], cut } }),
      members: this.world.members,
      holder,
      holderEpoch: holder === null ? 0 : this.world.epochOf(holder),
      wasSuspected: holder !== null && this.isSuspected(holder, startUs),
      disablesLeader: false,
      hitsOffice: false,
      hitUs: startUs,
      hitAgainUs: null,
    };
    this.episodes.push(episode);
    this.strikes.push({
      episode,
      wasDisabled: holder !== null && this.leadership.isDisabled(holder),
      disabledBefore: this.ofServers === null ? [] : this.disabledNow(),
    });
  }

  /** Returns true if a running server has suspected a node since the given time or earlier. */
  private isSuspected(node: NodeId, timeUs: Microseconds): boolean {
    const { world, suspicions } = this;
    const sinceUs = (observer: NodeId) => suspicions?.since(observer, node) ?? Number.POSITIVE_INFINITY;
    return world.servers.some((observer) => world.isUp(observer) && sinceUs(observer) <= timeUs);
  }

  private disabledNow(): readonly NodeId[] {
    const { world, leadership: offices } = this;
    // If no link is cut, all running nodes are connected, so there is no need to check every pair.
    const areCut = [...this.going].some(({ cut }) => cut.length > 0);
    return world.servers.filter((node) => (areCut ? offices.isDisabled(node) : !world.isUp(node)));
  }

  /**
   * Returns the servers that a fault has just disabled. The list is empty if no server remains to detect the failure.
   */
  private newlyDisabled(
    suspicions: SuspicionWatch,
    before: readonly NodeId[],
    stopped: readonly NodeId[],
  ): readonly Disabled[] {
    const out = new Set([...this.disabledNow(), ...stopped]);
    const disabled = this.world.servers.filter((node) => out.has(node));
    const observers = this.world.servers.filter((node) => !out.has(node));
    if (observers.length === 0) return [];
    return disabled
      .filter((node) => !before.includes(node))
      .map((node) => ({
        node,
        suspected: observers.some((observer) => suspicions.since(observer, node) !== undefined),
      }));
  }

  faultStarted(fault: Episode): void {
    const { entry, nodes } = fault;
    this.going.add(fault);
    this.watch?.look();
    const { episode, wasDisabled, disabledBefore } = this.strikes.pop()!;
    if (this.ofServers !== null) {
      // A target node that is running a handler stays up until the handler returns, so count that node as disabled
      // explicitly.
      const stopped = stopsNodes(entry) && hasDuration(entry) ? nodes : [];
      episode.disabled = this.newlyDisabled(this.ofServers, disabledBefore, stopped);
    }
    // If the leader was already disabled, this fault counts as disabling the leader only if it would have been
    // sufficient on its own.
    if (wasDisabled && this.wouldSuffice(fault, episode.holder!)) Object.assign(episode, DISABLES_LEADER);
  }

  private wouldSuffice({ entry, nodes, cut }: Episode, holder: NodeId): boolean {
    if (stopsNodes(entry) && nodes.includes(holder)) return true;
    return disrupts(entry) && !reachesMajority(holder, this.world.members, cut);
  }

  /**
   * Returns the fault that is being injected, if any. Otherwise, returns the latest active fault on the blocked nodes,
   * preferring faults with delayed effects.
   */
  faultBehind(holder: NodeId): number | null {
    const striking = this.strikes.at(-1);
    if (striking !== undefined) return striking.episode.id;
    const { world, leadership: offices } = this;
    const isHeld = (node: NodeId) =>
      world.heldFor(holder) > 0 ? node === holder : node !== holder && offices.waitFor(holder, node) > 0;
    // A fault that is ending releases its nodes one by one, and does not cause a loss of leadership by doing so.
    const involved = [...this.going].filter(({ nodes, endUs }) => endUs === null && nodes.some(isHeld));
    const late = involved.findLast(({ entry }) => faultOf(entry).strikesLater?.(entry.modifiers) === true);
    return (late ?? involved.at(-1))?.id ?? null;
  }

  faultBetween(holder: NodeId, other: NodeId): number | null {
    const isBetween = ({ cut }: Episode) =>
      cut.some(([from, to]) => (from === holder && to === other) || (from === other && to === holder));
    return [...this.going].findLast(isBetween)?.id ?? null;
  }

  /** Each fault produces one sample, which describes the first leader that the fault disables. */
  leadershipLost({ node, epoch, timeUs, fault }: LeadershipLoss): void {
    for (const earlier of this.episodes) {
      if (!earlier.disablesLeader || earlier.holder !== node || earlier.holderEpoch !== epoch) continue;
      if (earlier.id !== fault) earlier.hitAgainUs ??= timeUs;
    }
    const episode = fault === null ? undefined : this.episodes[fault];
    if (episode === undefined || episode.disablesLeader) return;
    Object.assign(episode, DISABLES_LEADER);
    // The loss of leadership may appear to predate the fault if an earlier message was dropped for an unrelated reason.
    episode.hitUs = Math.max(timeUs, episode.startUs);
    episode.confirmedUs = this.world.now();
    episode.disrupts = true;
    episode.wasSuspected = this.isSuspected(node, timeUs);
    episode.holder = node;
    episode.holderEpoch = epoch;
  }

  faultEnded(fault: Episode): void {
    const { id, endUs } = fault;
    this.going.delete(fault);
    this.leadership.lookAgain();
    this.watch?.look();
    this.episodes[id]!.endUs = endUs;
    this.aim(id);
  }

  /**
   * A permanent fault never ends, so the time to restore redundancy is measured from the start of the settle phase, on
   * the remaining members only.
   */
  settleStarts(): void {
    for (const { id, endUs } of this.episodes) if (endUs === null) this.aim(id);
  }

  private aim(id: number): void {
    this.redundancy?.aim(
      id,
      this.world.members.filter((node) => !this.givenUp.has(node)),
    );
  }
}
