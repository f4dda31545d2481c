import type { Log } from './disk/disk-types.ts';
import type { FaultEffect, Listener } from './listening/listener.ts';
import type { Observations } from './listening/observation.ts';
import type { Microseconds, NodeId } from './message.ts';
import { isEqual } from './plain-data.ts';
import type { World } from './world.ts';

/**
 * A committed log prefix. The prefix is identified by its last entry, because logs that
 * agree on that entry also agree on all earlier entries.
 */
interface Prefix {
  readonly index: number;
  readonly entry: unknown;
}

const EMPTY: Prefix = { index: 0, entry: undefined };

/** A prefix that every member must store durably. */
interface Goal {
  readonly id: number;
  prefix: Prefix;
  /** What each node had committed when the goal was set, longest first. */
  readonly committed: readonly Prefix[];
  members: readonly NodeId[];
  missing: Set<NodeId>;
  /** The number of members that need not store the prefix. */
  readonly spares: number;
}

/** The members that have stored a prefix, and those that need not. */
export interface Replicas {
  readonly needed: readonly NodeId[];
  readonly spares: readonly NodeId[];
}

/** The effects of faults that remove durable entries. */
const LOSSES: readonly FaultEffect[] = ['claimed-writes-lost', 'disk-emptied', 'backup-restored'];

/** Tracks when all members have durably stored the entries that were committed at a given time. */
export class ReplicatedLogs implements Listener {
  /**
   * For each goal ID, the time at which all members had durably stored the required log prefix. Goals that have not
   * been reached are absent.
   */
  readonly reached = new Map<number, Microseconds>();
  /** For each goal that has been reached, the member that stored the prefix last. */
  readonly slowest? = new Map<number, NodeId>();
  /** @internal For each goal that has been reached, which members were needed for it. */
  readonly replicas = new Map<number, Replicas>();
  private readonly world: World;
  private readonly logName: string;
  private readonly holders: readonly NodeId[];
  private readonly copies: (holders: number) => number;
  /** A cache of log handles, indexed by node. */
  private readonly logs: Log<unknown>[] = [];
  /** The goals that have not been reached, by ID. */
  private readonly goals = new Map<number, Goal>();
  /** The goals that wait for each node. One node that stays down keeps all goals open, which must not slow the others. */
  private readonly awaited = new Map<NodeId, Set<Goal>>();
  /** Whether a log may have lost entries since all goals were last examined. */
  private mayHaveDiscarded = false;
  private longest = EMPTY;
  /** The node that committed `longest` first, which is normally the leader. */
  private source: NodeId | null = null;
  private readonly isLost: (node: NodeId) => boolean;
  /** The latest commit of each node. The records are updated in place, because nodes commit very often. */
  private readonly commits = new Map<NodeId, { index: number; entry: unknown }>();

  /**
   * @param holders the servers that store the replicated log
   * @param copies given the number of holders, returns how many of them must store the log
   * @param isLost whether a node has failed permanently, so that nobody can fetch its entries
   */
  constructor(
    world: World,
    logName: string,
    holders: readonly NodeId[] = world.servers,
    copies = (all: number) => all,
    isLost: (node: NodeId) => boolean = () => false,
  ) {
    this.isLost = isLost;
    this.copies = copies;
    this.world = world;
    this.holders = holders;
    this.logName = logName;
  }

  onCommit(node: NodeId, { index }: Observations['commit']): void {
    const entry = this.logOf(node).at(index);
    if (index > this.longest.index) {
      this.longest = { index, entry };
      this.source = node;
    }
    if (entry === undefined) return;
    const latest = this.commits.get(node);
    if (latest === undefined) {
      this.commits.set(node, { index, entry });
    } else {
      latest.index = index;
      latest.entry = entry;
    }
  }

  /** The highest committed index. */
  get length(): number {
    return this.longest.index;
  }

  /** Starts waiting for `members` to durably store all entries that are currently committed. */
  aim(id: number, members: readonly NodeId[]): void {
    const missing = new Set(members.filter((node) => this.holders.includes(node)));
    const spares = missing.size - Math.max(1, this.copies(missing.size));
    const committed = this.latestCommits();
    const goal = { id, prefix: this.longest, committed, members: [...missing], missing, spares: Math.max(0, spares) };
    if (missing.size > 0) this.goals.set(id, goal);
    this.awaitMembers(goal);
    this.replaceIfDiscarded(goal);
  }

  /** Returns the nodes that have not yet durably stored the required log prefix. */
  missing(id: number): readonly NodeId[] {
    return [...(this.goals.get(id)?.missing ?? [])];
  }

  /** Returns the log length that the goal requires. */
  goal(id: number): number {
    return this.goals.get(id)?.prefix.index ?? 0;
  }

  /** @internal Returns how many entries of a goal the missing nodes lack together. */
  shortfall(id: number): number {
    return this.missing(id).reduce((sum, node) => sum + Math.max(0, this.goal(id) - this.logOf(node).length), 0);
  }

  /**
   * @internal Returns true if the leader has compacted the entries that a node needs next. Such a node has not caught
   * up, however recent its latest snapshot is, because it can only receive another snapshot.
   */
  needsSnapshot(node: NodeId): boolean {
    if (this.source === null) return false;
    const { length, firstIndex } = this.logOf(node);
    // A node that has entries after its snapshot is being replicated to, and the next ones may be in flight.
    if (length >= firstIndex) return false;
    const compacted = this.logOf(this.source).firstIndex - 1;
    return compacted > 0 && length <= compacted && length < this.longest.index;
  }

  /** A node that has been removed no longer receives entries, so no goal waits for it. */
  onConfiguration(): void {
    const present = this.world.membersAndLearners;
    for (const goal of this.goals.values()) {
      goal.members = goal.members.filter((node) => present.includes(node));
      for (const node of goal.missing) if (!present.includes(node)) this.stopAwaiting(goal, node);
    }
  }

  onTruncate(): void {
    this.mayHaveDiscarded = true;
  }

  onCrash(_node: NodeId, { lostWrites }: Observations['crash']): void {
    this.mayHaveDiscarded ||= lostWrites > 0;
  }

  onCorruption(): void {
    this.mayHaveDiscarded = true;
  }

  onFaultEffect(effect: FaultEffect): void {
    this.mayHaveDiscarded ||= LOSSES.includes(effect);
  }

  onDurable(node: NodeId): void {
    if (this.goals.size > 0) this.lookAtAll(node);
  }

  private lookAtAll(node: NodeId): void {
    for (const goal of this.awaited.get(node) ?? []) this.look(goal, node);
    if (this.mayHaveDiscarded) this.reviseGoals();
  }

  /** @internal Stops waiting for entries that no remaining node holds. */
  reviseGoals(): void {
    this.mayHaveDiscarded = false;
    for (const goal of this.goals.values()) this.replaceIfDiscarded(goal);
  }

  private awaitMembers(goal: Goal): void {
    goal.missing = new Set(goal.members);
    for (const node of goal.members) this.awaited.getOrInsertComputed(node, () => new Set()).add(goal);
    for (const node of goal.members) this.look(goal, node);
  }

  private look(goal: Goal, node: NodeId): void {
    if (!goal.missing.has(node)) return;
    if (this.logOf(node).survivingLength < goal.prefix.index || !this.holds(node, goal.prefix)) return;
    if (!this.needsSnapshot(node)) this.stopAwaiting(goal, node);
  }

  private stopAwaiting(goal: Goal, node: NodeId): void {
    goal.missing.delete(node);
    this.awaited.get(node)!.delete(goal);
    if (goal.missing.size !== goal.spares) return;
    this.reached.set(goal.id, this.world.now());
    this.slowest?.set(goal.id, node);
    this.goals.delete(goal.id);
    const needed = goal.members.filter((member) => !goal.missing.has(member));
    this.replicas.set(goal.id, { needed, spares: [...goal.missing] });
    for (const spare of goal.missing) this.awaited.get(spare)!.delete(goal);
  }

  /**
   * With asynchronous replication, a failover can discard committed entries. No replica can catch up with an entry that
   * no remaining node holds, so the goal becomes the longest committed prefix that is left. A primary that returns with an
   * empty or restored disk can discard every such prefix, and its backups then need only what it has committed since.
   */
  private replaceIfDiscarded(goal: Goal): void {
    if (this.reached.has(goal.id) || this.isHeld(goal.prefix)) return;
    goal.prefix = [...goal.committed, ...this.latestCommits()].find((prefix) => this.isHeld(prefix)) ?? EMPTY;
    this.awaitMembers(goal);
  }

  /** What each node has committed, longest first. */
  private latestCommits(): readonly Prefix[] {
    return [...this.commits.values()].map((prefix) => ({ ...prefix })).sort((a, b) => b.index - a.index);
  }

  private isHeld(prefix: Prefix): boolean {
    return this.holders.some((node) => this.holds(node, prefix) && !this.isLost(node));
  }

  private holds(node: NodeId, { index, entry }: Prefix): boolean {
    const log = this.logOf(node);
    return index < log.firstIndex || isEqual(log.at(index), entry);
  }

  private logOf(node: NodeId): Log<unknown> {
    const known = this.logs[node];
    if (known !== undefined) return known;
    const log = this.world.diskOf(node).log(this.logName);
    this.logs[node] = log;
    return log;
  }
}
