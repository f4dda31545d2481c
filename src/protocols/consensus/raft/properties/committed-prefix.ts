import { majorityOf } from '../../../../core/protocol/quorum.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import type { Configuration } from '../membership.ts';
import type { Entry } from '../messages.ts';
import { ServerDisks } from './server-disks.ts';
import { TermConfigurations } from './term-configurations.ts';

/** A range of consecutive log entries that were created in one term and were all committed in one term. */
export interface CommittedStretch {
  end: number;
  /** The term in which the entries were created. */
  readonly term: number;
  readonly committedIn: number;
}

/**
 * Computes the committed prefix of the log from the servers' disks, independently of their commit indexes. An entry
 * from term t is committed once a quorum of servers has persisted it while their current term was t. All earlier
 * entries are then committed too (sections 5.3 and 5.4.2). An entry that is merely stored on a quorum is not
 * necessarily committed, as Figure 8 (c) shows.
 */
export class CommittedPrefix implements Listener {
  /** Number of committed entries. */
  length = 0;
  /**
   * The ranges of committed entries, in log order. The number of ranges grows with the number of terms, not with the
   * length of the log.
   */
  private readonly stretches: CommittedStretch[] = [];
  private readonly world: World;
  private readonly disks: ServerDisks;
  private readonly configurations: TermConfigurations;
  /** For each term, the last index that each server persisted while it was in that term. */
  private readonly heldInTerm = new Map<number, number[]>();
  /** For each server, the last entry that the server wrote during the term in which that entry was created. */
  private readonly writtenInTerm: { term: number; index: number }[];

  constructor(world: World) {
    this.world = world;
    this.disks = new ServerDisks(world);
    this.configurations = new TermConfigurations(world);
    this.writtenInTerm = eachOf(world.servers, () => ({ term: 0, index: 0 }));
  }

  /** Returns the last range of entries that was committed before `term`, or undefined if there is none. */
  lastBefore(term: number): CommittedStretch | undefined {
    return this.stretches.findLast(({ committedIn }) => committedIn < term);
  }

  /** Returns the configurations in the log of the given term's leader, in log order. */
  configurationsOf(term: number): readonly Configuration[] {
    return this.configurations.of(term);
  }

  onRole(node: NodeId, observation: Observations['role']): void {
    this.configurations.onRole(node, observation);
  }

  onAppend(node: NodeId, name: string, index: number, entry: unknown): void {
    const { term } = entry as Entry;
    if (name === 'log' && this.disks.of(node).currentTerm.value === term) {
      this.writtenInTerm[node]!.term = term;
      this.writtenInTerm[node]!.index = index;
    }
    if (!this.configurations.onAppend(node, name, index, entry)) return;
    // A smaller configuration has a smaller quorum, so more entries may now be committed.
    const reached = this.replicatedIn(term, this.heldOf(term));
    if (reached > this.length) this.extend(reached, term, node);
  }

  onTruncate(node: NodeId, name: string, length: number): void {
    if (name === 'log') this.unwrite(node, length);
  }

  /**
   * A crash discards unsynced writes. A crash with torn writes preserves some of the unsynced writes, but no sync event
   * reports the preserved ones.
   */
  onCrash(node: NodeId): void {
    if (node >= this.world.servers.length) return;
    this.unwrite(node, this.disks.of(node).log.durableLength);
    this.onDurable(node);
  }

  private unwrite(node: NodeId, length: number): void {
    const written = this.writtenInTerm[node]!;
    written.index = Math.min(written.index, length);
  }

  onDurable(node: NodeId): void {
    if (node >= this.world.servers.length) return;
    const { log } = this.disks.of(node);
    const last = log.survivingLength;
    // The log can be empty after a snapshot. The entries that the snapshot covers were already committed.
    const term = last === 0 ? 0 : log.at(last)?.term;
    if (term === undefined) return;
    if (last === 0 || !this.wroteInTerm(node, last, term)) {
      this.forgetBeyond(node, last, term);
      return;
    }
    const held = this.heldOf(term);
    if (held[node] === last) return;
    held[node] = last;
    if (last <= this.length) return;
    const reached = this.replicatedIn(term, held);
    if (reached > this.length) this.extend(reached, term, node);
  }

  /**
   * Returns true if the server was in the entry's term when it wrote the entry. The same disk sync may also persist a
   * later term. Persisting both together is safe, because the entry is already in the log by the time the server votes
   * in that later term.
   */
  private wroteInTerm(node: NodeId, index: number, term: number): boolean {
    const written = this.writtenInTerm[node]!;
    return this.disks.of(node).currentTerm.durable === term || (written.term === term && written.index >= index);
  }

  /**
   * Returns the highest index that a quorum has persisted in the given term. The quorum may come from the configuration
   * in effect at that index or from a later one in the leader's log, because quorums of consecutive configurations
   * overlap (thesis, section 4.1).
   */
  private replicatedIn(term: number, held: readonly number[]): number {
    const configurations = this.configurations.of(term);
    let furthest = 0;
    let end = Number.POSITIVE_INFINITY;
    for (let at = configurations.length - 1; at >= 0 && end > this.length; at -= 1) {
      const { index, members } = configurations[at]!;
      const reached = heldByMajority(members, held, this.length);
      furthest = Math.max(furthest, Math.min(end, reached));
      end = index - 1;
    }
    return furthest;
  }

  private heldOf(term: number): number[] {
    const known = this.heldInTerm.get(term);
    if (known !== undefined) return known;
    const held = eachOf(this.world.servers, () => 0);
    this.heldInTerm.set(term, held);
    return held;
  }

  /** Stops counting a server as a replica of entries that were truncated from its durable log. */
  private forgetBeyond(node: NodeId, length: number, lastTerm: number): void {
    for (const [term, held] of this.heldInTerm) {
      if (held[node]! > length || (term > lastTerm && held[node]! > 0)) held[node] = term > lastTerm ? 0 : length;
    }
  }

  /** Looks for the entry on any server, because the server that completed the quorum may have compacted its log. */
  private entryElsewhere(index: number): Entry | undefined {
    for (const node of this.world.servers) {
      const entry = this.disks.of(node).log.at(index);
      if (entry !== undefined) return entry;
    }
    return undefined;
  }

  private extend(length: number, term: number, holder: NodeId): void {
    const { log } = this.disks.of(holder);
    for (let index = this.length + 1; index <= length; index += 1) {
      const entry = log.at(index) ?? this.entryElsewhere(index);
      if (entry === undefined) return;
      this.length = index;
      const last = this.stretches.at(-1);
      if (last !== undefined && last.term === entry.term && last.committedIn === term) last.end = index;
      else this.stretches.push({ end: index, term: entry.term, committedIn: term });
    }
  }
}

/** Returns the highest index that a majority holds, or `known` if that is higher. The result is usually close to `known`. */
function heldByMajority(members: readonly NodeId[], held: readonly number[], known: number): number {
  const quorum = majorityOf(members.length);
  for (let index = known; ; index += 1) {
    let ahead = 0;
    for (let at = 0; at < members.length; at += 1) if (held[members[at]!]! > index) ahead += 1;
    if (ahead < quorum) return index;
  }
}
