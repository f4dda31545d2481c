import { isReflectedIn, type Reconfigure } from '../../../core/sim/membership.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import { Feature } from './feature.ts';
import type { AppendEntriesReply, Entry } from './messages.ts';
import { mayLead } from './priority.ts';
import { newProgress } from './progress.ts';

/** The cluster membership that takes effect at a log index. */
export interface Configuration {
  readonly index: number;
  readonly members: readonly NodeId[];
  /** The servers that receive the log but neither vote nor count towards a quorum. Omitted if there are none. */
  readonly learners?: readonly NodeId[];
}

/** Returns a `learners` field to spread into an entry, a snapshot or a configuration. An empty list is omitted. */
export function withLearners(learners: readonly NodeId[] = []): Pick<Configuration, 'learners'> {
  return learners.length === 0 ? {} : { learners };
}

/** A new server that is catching up before it becomes a member (thesis, section 4.2.1). */
interface CatchUp {
  readonly server: NodeId;
  readonly round: number;
  /** The catch-up round ends when the server's log reaches this index. */
  readonly goal: number;
  readonly startedAt: Microseconds;
  /** The server's progress at the last check. */
  readonly reached: number;
}

export type Change = Omit<Reconfigure, 'type' | 'change'> & { readonly change: 'add' | 'remove' };

/**
 * Single-server membership changes (thesis, chapter 4). A learner is a non-voting server (4.2.1) that is recorded in the
 * configuration, so that it outlasts a change of leader. Adding a learner as a member promotes it.
 */
export class MembershipChanges extends Feature {
  /** The committed configuration, followed by any uncommitted configurations in the log. Never empty. */
  protected configurations: Configuration[] = [];

  // Leader state
  /** Queue of requested changes that have not started yet. */
  private changes: readonly Change[] = [];
  private newcomer: CatchUp | null = null;
  /** Non-members that still receive entries: a server that is catching up, and servers that were just removed. */
  private nonVoters: readonly NodeId[] = [];
  /**
   * If a removed server replies to this heartbeat round or a later one, the server knows that its removal has
   * committed.
   */
  private removalRound = 0;
  /** True while a leader whose removal has committed is still updating the log of its successor. */
  private isLeaving = false;

  // --- All servers: a configuration takes effect as soon as it is in the log (4.1) -----------------------------------

  /** A server that has not been added yet starts with an empty configuration and learns the members from its log. */
  start(): void {
    const { raft } = this;
    const snapshot = raft.snapshots.latest.value;
    const initial = raft.isMember ? raft.members : [];
    if (snapshot === null) this.readLogAfter({ index: 0, members: initial });
    else
      this.readLogAfter({ index: snapshot.lastIndex, members: snapshot.members, ...withLearners(snapshot.learners) });
    // The engine treats a server that joined later as idle until the server reports a different role.
    if (initial.length === 0 && raft.isMember) this.host.becomes('follower', raft.currentTerm.value);
  }

  get committed(): Configuration {
    return this.configurations[0]!;
  }

  /** "A server always uses the latest configuration in its log, regardless of whether the entry is committed." */
  protected inForce(): Configuration {
    return this.latest;
  }

  /** True if the log or the snapshot contains a configuration. */
  get hasChanged(): boolean {
    return this.latest.index > 0;
  }

  get learners(): readonly NodeId[] {
    return this.inForce().learners ?? [];
  }

  private get latest(): Configuration {
    return this.configurations.at(-1)!;
  }

  /** Rebuilds the list of configurations from the log entries that follow the given committed configuration. */
  readLogAfter(committed: Configuration): void {
    const { log } = this.raft;
    this.configurations = [committed];
    for (let index = Math.max(log.firstIndex, committed.index + 1); index <= log.length; index += 1) {
      const { members, learners } = log.at(index)!;
      if (members !== undefined) this.configurations.push({ index, members, ...withLearners(learners) });
    }
    this.use();
  }

  noteAppended({ members, learners }: Entry): void {
    if (members === undefined) return;
    this.configurations.push({ index: this.raft.log.length, members, ...withLearners(learners) });
    this.use();
  }

  noteTruncated(index: number): void {
    if (this.latest.index >= index) this.rollBack(index);
  }

  /** "A server must be prepared to fall back to the previous configuration in its log." */
  protected rollBack(index: number): void {
    this.host.mark('configuration-rolled-back');
    while (this.configurations.length > 1 && this.latest.index >= index) this.configurations.pop();
    this.use();
  }

  private use(): void {
    const { raft } = this;
    const { members } = this.inForce();
    raft.members = members;
    raft.others = members.filter((member) => member !== raft.id);
    this.setNonVoters(this.nonVoters.filter((node) => !members.includes(node)));
    this.updateIdleRole();
  }

  private setNonVoters(nonVoters: readonly NodeId[]): void {
    const { raft } = this;
    this.nonVoters = nonVoters;
    const extra = [...new Set([...nonVoters, ...this.learners])];
    raft.recipients = extra.length === 0 ? raft.others : [...raft.others, ...extra];
  }

  /**
   * A server becomes idle once the configuration that excludes it has committed. Until then, the server "should still
   * start new elections, as it might still be needed" (4.2.2). A learner is never needed, even while it is being removed.
   */
  private updateIdleRole(): void {
    const { raft } = this;
    const isLearner = this.configurations.slice(-2).some(({ learners }) => learners?.includes(raft.id));
    const rests = !raft.isMember && !this.isLeaving && (this.configurations.length === 1 || isLearner);
    if (rests && raft.role !== 'idle') {
      raft.becomeFollower();
      raft.role = 'idle';
      raft.leader = null;
      this.host.becomes('idle', raft.currentTerm.value);
      this.host.cancelTimer('Election');
    } else if (!rests && raft.role === 'idle') {
      raft.role = 'follower';
      this.host.becomes('follower', raft.currentTerm.value);
      raft.resetElectionTimer();
    }
  }

  /**
   * Called when the commit index advances. Returns the previous members if a new configuration committed, otherwise
   * null.
   */
  commit(): readonly NodeId[] | null {
    const { members } = this.committed;
    let moved = false;
    while (this.configurations.length > 1 && this.configurations[1]!.index <= this.raft.commitIndex) {
      this.configurations.shift();
      this.host.observe({ kind: 'configuration', ...this.committed });
      moved = true;
    }
    return moved ? members : null;
  }

  // --- Leader: AddServer and RemoveServer (Figure 4.1) ---------------------------------------------------------------

  onReconfigure({ change, node, asLearner }: Reconfigure): void {
    if (this.raft.role !== 'leader') return;
    if (change === 'transfer') {
      this.raft.transfer.begin(node);
      return;
    }
    const isSame = (waiting: Change) =>
      waiting.node === node && waiting.change === change && waiting.asLearner === asLearner;
    if (this.changes.some(isSame)) return;
    this.changes = [...this.changes, { change, node, ...(asLearner && { asLearner }) }];
    this.beginChange();
  }

  /** Starts the next queued change if it is safe to do so, skipping changes that would have no effect. */
  beginChange(): void {
    const { raft } = this;
    if (this.isLeaving) return;
    while (raft.role === 'leader' && this.newcomer === null && this.changes.length > 0 && this.mayReconfigure()) {
      this.begin(this.changes[0]!);
    }
  }

  private begin(wanted: Change): void {
    const { change, node } = wanted;
    const { members } = this.raft;
    if (this.isMade(wanted)) this.changes = this.changes.slice(1);
    else if (wanted.asLearner) this.addLearner(node);
    else if (change === 'add' && this.mustCatchUp(node)) this.startCatchUp(node);
    else if (change === 'add') this.addAtOnce(node);
    else if (this.learners.includes(node)) this.changeMembers(members, this.learnersWithout(node));
    else if (members.length > 1) this.changeMembers(members.filter((member) => member !== node));
    // The last member cannot be removed, because no server would be left to add new members.
    else this.changes = this.changes.slice(1);
  }

  protected isMade(wanted: Change): boolean {
    return isReflectedIn(this.inForce(), wanted);
  }

  /** A learner does not change any quorum, so it need not catch up first. */
  private addLearner(server: NodeId): void {
    const { raft } = this;
    raft.progress[server] = newProgress(raft.log.length + 1, this.host.now());
    this.changeMembers(
      raft.members,
      [...this.learners, server].sort((a, b) => a - b),
    );
  }

  /** etcd makes a new server a voter at once, but promotes a learner only if it has caught up. */
  private mustCatchUp(server: NodeId): boolean {
    return this.options.catchUpRounds > 0 || this.learners.includes(server);
  }

  /** The new server counts towards the quorum even if it is not running. */
  private addAtOnce(server: NodeId): void {
    const { raft } = this;
    raft.progress[server] = newProgress(raft.log.length + 1, this.host.now());
    this.changeMembers([...raft.members, server].sort((a, b) => a - b));
  }

  private learnersWithout(server: NodeId): readonly NodeId[] {
    return this.learners.filter((learner) => learner !== server);
  }

  /**
   * "Wait until previous configuration in log is committed" (Figure 4.1). The leader must also have committed an entry
   * in its current term. Otherwise, two leaders could each start a change that the other does not know about (Ongaro,
   * raft-dev, 2015).
   */
  protected mayReconfigure(): boolean {
    return this.configurations.length === 1 && this.raft.commitIndex >= this.raft.termStart;
  }

  /** The new configuration takes effect on each server as soon as it is added to that server's log (4.1). */
  private changeMembers(members: readonly NodeId[], learners = this.learners): void {
    this.changes = this.changes.slice(1);
    this.host.mark('configuration-appended');
    this.raft.append({ term: this.raft.currentTerm.value, command: null, members, ...withLearners(learners) });
    this.raft.replicate();
  }

  // --- Leader: catching up a new server before adding it (4.2.1) -----------------------------------------------------

  private startCatchUp(server: NodeId): void {
    const { raft } = this;
    raft.progress[server] = newProgress(raft.log.length + 1, this.host.now());
    this.setNonVoters([...this.nonVoters.filter((node) => node !== server), server]);
    this.beginRound(server, 1);
    this.host.setTimer('CatchUp', raft.electionTimeout.max);
    raft.sendAppendEntries(server);
  }

  private beginRound(server: NodeId, round: number): void {
    const { raft } = this;
    const reached = raft.progress[server]!.matchIndex;
    this.newcomer = { server, round, goal: raft.log.length, startedAt: this.host.now(), reached };
  }

  /** "If the last round lasts less than an election timeout, then the leader adds the new server to the cluster." */
  noteMatch(follower: NodeId): void {
    if (follower !== this.newcomer?.server) return;
    const { server, round, goal, startedAt } = this.newcomer;
    if (this.raft.progress[server]!.matchIndex < goal) return;
    if (this.host.now() - startedAt < this.raft.electionTimeout.min) this.admit(server);
    else if (round < this.options.catchUpRounds) this.beginRound(server, round + 1);
    else this.giveUp(server);
  }

  private admit(server: NodeId): void {
    this.host.mark('server-caught-up');
    this.endCatchUp();
    this.changeMembers(
      [...this.raft.members, server].sort((a, b) => a - b),
      this.learnersWithout(server),
    );
  }

  /** Aborts the change because the new server has stalled or is too slow to catch up. The caller may retry. */
  private giveUp(server: NodeId): void {
    this.host.mark('catch-up-given-up');
    this.endCatchUp();
    this.stopReplicatingTo(server);
    this.changes = this.changes.slice(1);
    this.beginChange();
  }

  private endCatchUp(): void {
    this.newcomer = null;
    this.host.cancelTimer('CatchUp');
  }

  onCatchUpTimeout(): void {
    const { newcomer } = this;
    if (newcomer === null) return;
    const { matchIndex, snapshotOffset } = this.raft.progress[newcomer.server]!;
    const reached = matchIndex + snapshotOffset;
    if (reached === newcomer.reached) {
      this.giveUp(newcomer.server);
      return;
    }
    this.newcomer = { ...newcomer, reached };
    this.host.setTimer('CatchUp', this.raft.electionTimeout.max);
  }

  // --- Leader: after a change commits --------------------------------------------------------------------------------

  /** Called when a membership change commits. */
  finishChange(before: readonly NodeId[]): void {
    const { raft } = this;
    if (raft.role === 'leader') {
      if (!raft.isMember) this.leave();
      else this.notifyRemoved(before.filter((member) => !raft.members.includes(member)));
    }
    this.use();
  }

  /**
   * "A leader that is removed from the configuration steps down once the Cnew entry is committed" (4.2.2). A successor
   * that lacks later entries could lose the election, so the leader then completes a transfer first (3.10).
   */
  private leave(): void {
    this.host.mark('leader-removed');
    const next = this.mostUpToDate();
    if (!this.options.handOver || next === null) return;
    const { transfer } = this.raft;
    if (transfer.hasWholeLog(next)) {
      transfer.handOver(next);
      return;
    }
    transfer.begin(next);
    this.isLeaving = transfer.isUnderWay;
  }

  /** Makes a removed leader idle once its transfer has ended, whether or not the transfer succeeded. */
  finishLeaving(): void {
    if (!this.isLeaving) return;
    this.isLeaving = false;
    this.updateIdleRole();
  }

  /** Returns the other member with the highest matchIndex, or null if no other member may lead. */
  private mostUpToDate(): NodeId | null {
    const { others, progress } = this.raft;
    let best: NodeId | null = null;
    for (const other of others) {
      if (!mayLead(progress[other]!)) continue;
      if (best === null || progress[other]!.matchIndex > progress[best]!.matchIndex) best = other;
    }
    return best;
  }

  /**
   * Keeps replicating to removed servers until they learn of their removal. The removed servers then become idle and
   * stop requesting votes.
   */
  private notifyRemoved(removed: readonly NodeId[]): void {
    const { raft } = this;
    if (removed.length === 0) return;
    this.setNonVoters([...this.nonVoters, ...removed]);
    raft.startRound();
    this.removalRound = raft.round;
    for (const server of removed) raft.sendAppendEntries(server);
  }

  /**
   * Stops replicating to a removed server once that server has stored the configuration that removes it, and has
   * acknowledged a request sent after that configuration committed.
   */
  noteAnswer(from: NodeId, { term, success, index, round }: AppendEntriesReply): void {
    const { raft } = this;
    if (this.nonVoters.length === 0 || raft.role !== 'leader') return;
    if (from === this.newcomer?.server || term < raft.currentTerm.value) return;
    const knows = success && round >= this.removalRound && index >= this.committed.index;
    if (knows) this.stopReplicatingTo(from);
  }

  private stopReplicatingTo(server: NodeId): void {
    this.setNonVoters(this.nonVoters.filter((node) => node !== server));
  }

  /** Drops pending changes. The caller has to resubmit them to the next leader. */
  stopLeading(): void {
    this.changes = [];
    this.endCatchUp();
    this.setNonVoters([]);
  }
}
