import type { Moment, PropertyContext } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import { isEqual } from '../../../../core/sim/plain-data.ts';
import type { World } from '../../../../core/sim/world.ts';
import { type Ballot, compareBallots, epochOf, isSameBallot } from '../ballot.ts';
import { quorumOf } from '../quorums.ts';
import { isSameValue, type Value, type Vote } from '../vote.ts';

/** A vote that is durable on its acceptor's disk. */
export interface CastVote extends Vote {
  readonly acceptor: NodeId;
  readonly slot: number;
  /** The time at which the vote was written, which can be earlier than the time it became durable. */
  readonly atUs: Microseconds;
}

/** Returns the acceptors. If no server has that role, all servers are acceptors. */
export function acceptorsOf(world: World): readonly NodeId[] {
  const named = world.servers.filter((node) => world.plays(node, 'acceptor'));
  return named.length === 0 ? world.servers : named;
}

/** Receives each vote as it is cast. */
export interface VoteWatcher {
  /** `before` holds the earlier votes in the same slot and ballot. */
  voteCast(vote: CastVote, before: readonly CastVote[]): void;
}

/** Receives each value as it is chosen. */
export interface ChoiceWatcher {
  /** Called once for each ballot in which a quorum votes for a value. */
  valueChosen(vote: CastVote, first: CastVote): void;
}

interface Written {
  /** Single-decree Paxos stores its vote in a cell, and Multi-Paxos stores one vote per slot in a map. */
  readonly kind: 'cell' | 'map';
  readonly slot: number;
  readonly vote: Vote;
  readonly atUs: Microseconds;
}

/**
 * A history variable with every vote ever cast, as (slot, ballot, acceptor, value). A vote counts as cast once it is
 * durable, regardless of what happens to the node afterwards. A value is chosen once a quorum has voted for it in the
 * same ballot, whether or not any node knows this.
 */
export class VotesCast implements Listener {
  acceptors: number;
  /** @internal */
  quorum: number;
  protected readonly world: World;
  private readonly voteWatchers: VoteWatcher[] = [];
  private readonly choiceWatchers: ChoiceWatcher[] = [];
  /** Each node's unsynced writes, in order. Writes other than votes are recorded as null. */
  private readonly pending: (Written | null)[][];
  /**
   * All votes, grouped by slot and then by ballot. A livelock has thousands of ballots, so they are kept in ascending
   * order and searched from the end.
   */
  private readonly slots: CastVote[][][] = [];
  /** For each slot, the vote that first completed a quorum. */
  private readonly chosen: CastVote[] = [];
  /**
   * The time of the proposer's latest role change, keyed by encoded ballot. For a leader, this is when phase 1
   * completed.
   */
  private readonly enteredUs = new Map<number, Microseconds>();

  constructor(world: World, options: PropertyContext['options']) {
    this.world = world;
    this.acceptors = acceptorsOf(world).length;
    this.quorum = quorumOf(2, options, this.acceptors);
    this.pending = eachOf(world.servers, () => []);
  }

  get instancesChosen(): number {
    return Object.keys(this.chosen).length;
  }

  get instancesVoted(): number {
    return Object.keys(this.slots).length;
  }

  watchVotes(watcher: VoteWatcher): void {
    this.voteWatchers.push(watcher);
  }

  watchChoices(watcher: ChoiceWatcher): void {
    this.choiceWatchers.push(watcher);
  }

  /** Returns the vote that first completed a quorum in this instance, or undefined if no value has been chosen. */
  chosenIn(slot: number): CastVote | undefined {
    return this.chosen[slot];
  }

  /** @internal Returns the votes in an instance, grouped by ballot. */
  ballotsIn(slot: number): readonly (readonly CastVote[])[] {
    return this.slots[slot] ?? [];
  }

  /** Returns the votes for a value in an instance, across all ballots. */
  votesFor(slot: number, value: Value): readonly CastVote[] {
    return this.ballotsIn(slot)
      .flat()
      .filter((vote) => isSameValue(vote.value, value));
  }

  /** Returns true if the same instance has votes in any other ballot. */
  hasOtherBallots({ slot, ballot }: CastVote): boolean {
    return this.ballotsIn(slot).some((votes) => votes.length > 0 && !isSameBallot(votes[0]!.ballot, ballot));
  }

  /** Returns the acceptor's highest-ballot vote below the given ballot in the same instance. */
  latestBefore({ slot, ballot }: CastVote, acceptor: NodeId): CastVote | null {
    const isEarlier = (vote: CastVote) => vote.acceptor === acceptor && compareBallots(vote.ballot, ballot) < 0;
    const latest = this.ballotsIn(slot).findLast((votes) => votes.some(isEarlier));
    return latest?.find(isEarlier) ?? null;
  }

  /**
   * Returns the moment at which a node became the proposer of this ballot, or an empty list if it never reported doing
   * so.
   */
  proposerOf(ballot: Ballot): readonly Moment[] {
    const atUs = this.enteredUs.get(epochOf(ballot));
    return atUs === undefined ? [] : [{ node: ballot.node, atUs }];
  }

  /** Returns the largest number of votes that the value received in a single ballot. */
  mostVotesFor(slot: number, value: Value): number {
    return Math.max(0, ...this.ballotsIn(slot).map((votes) => countFor(votes, value)));
  }

  onRole(_: NodeId, { role, epoch }: Observations['role']): void {
    if (role !== 'follower') this.enteredUs.set(epoch, this.world.now());
  }

  onCell(node: NodeId, name: string, value: unknown): void {
    const isVote = name === 'accepted' && value !== null;
    this.note(node, isVote ? { kind: 'cell', slot: 1, vote: value as Vote, atUs: this.world.now() } : null);
  }

  onMap(node: NodeId, name: string, key: string | number, value: unknown): void {
    const isVote = name === 'accepted' && value !== undefined;
    this.note(node, isVote ? { kind: 'map', slot: key as number, vote: value as Vote, atUs: this.world.now() } : null);
  }

  onAppend(node: NodeId): void {
    this.note(node, null);
  }

  onTruncate(node: NodeId): void {
    this.note(node, null);
  }

  onCompact(node: NodeId): void {
    this.note(node, null);
  }

  private note(node: NodeId, written: Written | null): void {
    this.pending[node]?.push(written);
  }

  onDurable(node: NodeId, writes: number): void {
    this.castFirst(node, writes);
  }

  /** A crash with torn writes may preserve a prefix of the unsynced writes. */
  onCrash(node: NodeId, { lostWrites }: Observations['crash']): void {
    const pending = this.pending[node];
    if (pending === undefined) return;
    this.castFirst(node, Math.max(0, pending.length - lostWrites));
    pending.length = 0;
  }

  private castFirst(node: NodeId, writes: number): void {
    const pending = this.pending[node];
    for (let left = writes; left > 0; left -= 1) {
      const written = pending?.shift();
      if (written) this.cast(node, written);
    }
  }

  /** With zero disk latency, a node may act on its own vote in the same handler that cast it. */
  castInstantly(node: NodeId): void {
    const disk = this.world.diskOf(node);
    for (const written of this.pending[node]!) {
      if (written === null) continue;
      const durable =
        written.kind === 'cell'
          ? disk.cell<Vote | null>('accepted', null).durable
          : disk.map<Vote, number>('accepted').durable(written.slot);
      // The vote is recorded again at the end of the handler, which is harmless because duplicates are ignored.
      if (isEqual(durable, written.vote)) this.cast(node, written);
    }
  }

  protected cast(acceptor: NodeId, { slot, vote, atUs }: Omit<Written, 'kind'>): void {
    const votes = this.votesIn(slot, vote.ballot);
    if (votes.some((other) => other.acceptor === acceptor && isSameValue(other.value, vote.value))) return;
    const cast = { acceptor, slot, ballot: vote.ballot, value: vote.value, atUs };
    for (const watcher of this.voteWatchers) watcher.voteCast(cast, votes);
    votes.push(cast);
    if (countFor(votes, vote.value) === this.quorum) this.choose(cast);
  }

  private votesIn(slot: number, ballot: Ballot): CastVote[] {
    const ballots = this.slots[slot];
    const index = ballots?.findLastIndex((votes) => compareBallots(votes[0]!.ballot, ballot) <= 0) ?? -1;
    const nearest = index < 0 ? undefined : ballots?.[index];
    if (nearest !== undefined && isSameBallot(nearest[0]!.ballot, ballot)) return nearest;
    const votes: CastVote[] = [];
    if (ballots === undefined) this.slots[slot] = [votes];
    else ballots.splice(index + 1, 0, votes);
    return votes;
  }

  private choose(vote: CastVote): void {
    this.chosen[vote.slot] ??= vote;
    const first = this.chosen[vote.slot]!;
    for (const watcher of this.choiceWatchers) watcher.valueChosen(vote, first);
  }
}

function countFor(votes: readonly CastVote[], value: Value): number {
  let count = 0;
  for (const vote of votes) if (isSameValue(vote.value, value)) count += 1;
  return count;
}
