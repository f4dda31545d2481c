import type { Hears, Listener } from '../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';

/** The part of a run's context that properties and metrics have in common. */
interface KnownRun {
  shared<T extends Listener>(name: string, create: (world: World) => T): T;
}

/**
 * Tracks which nodes are faulty and the round in which each became faulty. All diagnosis models assume that no node
 * fails or recovers during a round, so rounds that contain a failure or recovery are not checked.
 */
export class Health implements Listener, Hears<'diagnosis:round', { readonly round: number }> {
  private readonly world: World;
  /** A string that encodes which nodes were Byzantine at the last check, and when each of them started lying. */
  private known: string;
  /** The latest round that any node has started. */
  private round = -1;
  private crashedUs = -1;
  /** For each node, the first round after its last crash, restart or pause. */
  private readonly changed = new Map<NodeId, number>();
  /** The first round after the last failure or recovery of any node, and the number of such changes. */
  since = 0;
  changes = 0;
  /**
   * The first round after a node last started or stopped lying, or resumed from a pause. False or stale test results
   * may spread until that round.
   */
  private soundSince = 0;

  static sharedBy({ shared }: KnownRun): Health {
    return shared('health', (world) => new Health(world));
  }

  constructor(world: World) {
    this.world = world;
    this.known = this.lies();
  }

  /** The nodes that are down, paused or Byzantine. */
  get faulty(): readonly NodeId[] {
    return this.world.servers.filter((node) => !this.world.isUp(node) || this.world.isLying(node));
  }

  /**
   * Returns the nodes that have been healthy for long enough. The list is empty if those nodes are not a majority, or
   * if false test results may still be spreading.
   */
  steady(isLongAgo: (since: number) => boolean): readonly NodeId[] {
    const { servers } = this.world;
    if (!isLongAgo(this.soundSince)) return [];
    const steady = servers.filter((node) => !this.faulty.includes(node) && isLongAgo(this.changed.get(node) ?? 0));
    return 2 * steady.length > servers.length ? steady : [];
  }

  onDiagnosisRound(_node: NodeId, { round }: { readonly round: number }): void {
    this.round = Math.max(this.round, round);
    // This class receives no events from a node that has been Byzantine. If such a node crashed at this instant, it may
    // already have begun this round, so the crash counts as a change during the round.
    if (this.crashedUs === this.world.now()) this.since = Math.max(this.since, round + 1);
  }

  onFaultEffect(): void {
    this.pollLiars();
  }

  onTimeout(): void {
    this.pollLiars();
  }

  onDiagnosisVerdict(): void {
    this.pollLiars();
  }

  onCrash(node: NodeId): void {
    this.crashedUs = this.world.now();
    this.change(node);
  }

  onRestart(node: NodeId): void {
    this.change(node);
  }

  onPause(node: NodeId): void {
    this.change(node);
  }

  /**
   * Allows one extra round after a pause, because the resumed node may still be finishing an old round and so miss the
   * start of the next round.
   */
  onResume(node: NodeId): void {
    this.change(node, this.round + 2);
    this.soundSince = this.since;
  }

  private change(node: NodeId, from = this.round + 1): void {
    this.changed.set(node, from);
    this.since = Math.max(this.since, from);
    this.changes += 1;
  }

  /**
   * Polls the set of Byzantine nodes, because no event reports that a node has started or stopped lying. Even a brief
   * period of honest behavior matters, because the node may have passed a test during that period.
   */
  private pollLiars(): void {
    const now = this.lies();
    if (now === this.known) return;
    this.known = now;
    this.since = Math.max(this.since, this.round + 1);
    this.soundSince = this.since;
    this.changes += 1;
  }

  private lies(): string {
    return this.world.servers.map((node) => this.world.lyingSince(node)).join();
  }
}

/**
 * Returns the number of rounds without failures or recoveries that all healthy nodes need to reach the correct
 * diagnosis. In the adaptive model, test results travel one hop per round.
 */
export function roundsToKnow(options: Readonly<Record<string, unknown>>, nodes: number): number {
  const { model, round, wait } = options as {
    readonly model: string;
    readonly round: Microseconds;
    readonly wait: Microseconds;
  };
  // A node that tests many faulty nodes may miss the start of the next round.
  return model === 'adaptive' ? nodes * Math.ceil((nodes * wait) / Math.max(round, 2 * wait)) : 1;
}
