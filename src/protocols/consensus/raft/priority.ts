import type { Reply } from '../../../core/models/client.ts';
import { isBuiltInOption } from '../../../core/protocol/built-in.ts';
import type { BlockedCluster, OutageCauses } from '../../../core/protocol/outage-causes.ts';
import { DEFAULT_PRIORITY, NO_PRIORITY } from '../../../core/protocol/process-options.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';
import type { AppendEntriesReply, RaftMessage } from './messages.ts';
import type { RaftOptions } from './options.ts';
import type { Progress } from './progress.ts';
import type { Raft } from './raft.ts';

/** With each election timeout, the target falls by a fifth, and by at least 10 (NuRaft's `decay_target_priority`). */
const DECAY_DIVISOR = 5;
const LEAST_DECAY = 10;
/** The election timeouts that a leader waits before each attempt to hand over, because a transfer interrupts clients. */
const TIMEOUTS_BEFORE_HANDOVER = 5;

export function priorityOf(options: RaftOptions): number {
  return options.witness ? NO_PRIORITY : (options.priority ?? DEFAULT_PRIORITY);
}

/** Returns the number of election timeouts that a server lets pass before it stands, or 0 if it never stands. */
export function skippedElections(own: number, priorities: readonly number[]): number {
  if (own === NO_PRIORITY) return 0;
  let skipped = 0;
  let target = Math.max(own, ...priorities);
  while (target > own) {
    target -= Math.max(LEAST_DECAY, Math.floor(target / DECAY_DIVISOR));
    skipped += 1;
  }
  return skipped;
}

/** As in NuRaft, every server knows the priorities of all members. */
function prioritiesOfMembers({ members, host, options }: Raft): readonly number[] {
  return members.map((member) => priorityOf((host.deployedOptions?.(member) ?? options) as RaftOptions));
}

/** Records what a follower reports about itself. A leader of any priority needs it to choose a successor. */
export function notePriority(progress: Progress, { priority, isWitness }: AppendEntriesReply): void {
  if (priority === undefined && progress.priority === undefined) return;
  progress.priority = priority;
  progress.isWitness = isWitness === true;
}

export function mayLead({ priority }: Progress): boolean {
  return priority !== NO_PRIORITY;
}

/**
 * The behaviour of a witness, or of a server whose `priority` matters. As in NuRaft's Leader Election Priority, the
 * server lets election timeouts pass until a target, which starts at the highest priority and falls with each of them,
 * has reached its own. Votes do not depend on priorities, so Raft's argument for safety is unchanged.
 */
export class LowPriority extends Feature {
  private readonly own: number = priorityOf(this.options);
  /** The election timeouts that this server has let pass since it last knew a leader. */
  private skipped = 0;
  private handOverAt: Microseconds = 0;

  /** A server has nothing to report or to wait for if it has the default priority, and no member has a higher one. */
  static ifNeeded(raft: Raft): LowPriority | null {
    const own = priorityOf(raft.options);
    const isNeeded = own !== DEFAULT_PRIORITY || prioritiesOfMembers(raft).some((priority) => priority > own);
    return isNeeded ? new LowPriority(raft) : null;
  }

  get neverLeads(): boolean {
    return this.own === NO_PRIORITY;
  }

  /** Returns true if this server lets the election timeout pass that has just expired. */
  skipsElection(): boolean {
    if (this.neverLeads) return true;
    if (this.skipped >= skippedElections(this.own, prioritiesOfMembers(this.raft))) return false;
    this.skipped += 1;
    return true;
  }

  noteLeader(): void {
    this.skipped = 0;
  }

  startLeading(): void {
    this.noteLeader();
    this.postponeHandover();
  }

  private postponeHandover(): void {
    this.handOverAt = this.host.now() + TIMEOUTS_BEFORE_HANDOVER * this.raft.electionTimeout.max;
  }

  /** Transfers leadership to a follower that has just replied, if it has caught up and no other is preferred to it. */
  considerHandover(follower: NodeId): void {
    const { raft } = this;
    if (this.host.now() < this.handOverAt || !this.isSuccessor(follower)) return;
    const isPreferred = (other: NodeId) =>
      this.isSuccessor(other) && this.reportedBy(other) > this.reportedBy(follower);
    if (raft.others.some(isPreferred)) return;
    this.postponeHandover();
    raft.transfer.begin(follower);
  }

  private isSuccessor(server: NodeId): boolean {
    const { raft } = this;
    if (this.reportedBy(server) <= this.own || !raft.others.includes(server)) return false;
    // A follower that is a little slower than the majority never has the latest commit under steady load.
    const { matchIndex } = raft.progress[server]!;
    const hasCaughtUp = matchIndex > 0 && matchIndex + this.options.batch >= raft.commitIndex;
    return hasCaughtUp && raft.checkQuorum.isInTouch(server);
  }

  private reportedBy(server: NodeId): number {
    return this.raft.progress[server]!.priority ?? DEFAULT_PRIORITY;
  }

  /** Adds this server's priority to its replies, from which the leader learns it. */
  withPriority(message: RaftMessage | Reply): RaftMessage | Reply {
    if (message.type !== 'AppendEntriesReply') return message;
    return { ...message, priority: this.own, ...(this.options.witness && { isWitness: true }) };
  }
}

/** What blocks Raft if some servers never lead. */
export const priorityOutageCauses: OutageCauses = {
  appliesTo: ({ protocol }) => isBuiltInOption(protocol.options.witness),
  noSuccessor: (_marks, cluster) => noElectableServer(cluster),
};

function noElectableServer(cluster: BlockedCluster): string | null {
  const running = cluster.members.filter((node) => cluster.isRunning(node));
  const isEligible = (node: NodeId) => priorityOf(cluster.optionsOf(node) as unknown as RaftOptions) !== NO_PRIORITY;
  const candidates = running.filter((node) => node !== cluster.leader && isEligible(node));
  if (running.every(isEligible)) return null;
  if (candidates.length === 0) return 'only witnesses or servers with priority 0 were left';
  if (running.some((node) => cluster.leaderlessStatusOf(node) === null)) return null;
  const voters = running.filter((node) => node !== cluster.leader);
  const votesFor = (candidate: NodeId) => voters.filter((voter) => !isAhead(voter, candidate, cluster)).length;
  const isMajority = (votes: number) => 2 * votes > cluster.members.length;
  if (!isMajority(voters.length) || candidates.some((candidate) => isMajority(votesFor(candidate)))) return null;
  return 'only witnesses or servers with priority 0 had the latest entries';
}

/** Compares two logs as a voter does (section 5.4.1). */
function isAhead(node: NodeId, other: NodeId, cluster: BlockedCluster): boolean {
  const own = cluster.leaderlessStatusOf(node)!;
  const theirs = cluster.leaderlessStatusOf(other)!;
  if (own.lastTerm !== theirs.lastTerm) return Number(own.lastTerm) > Number(theirs.lastTerm);
  return Number(own.log) > Number(theirs.log);
}
