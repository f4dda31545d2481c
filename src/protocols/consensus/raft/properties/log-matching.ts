import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { isEqual } from '../../../../core/sim/plain-data.ts';
import type { Entry, Snapshot } from '../messages.ts';

/**
 * A sequence of consecutive entries seen in some server's log. The logs of all servers form a tree: they start on the
 * first branch, and a log that diverges continues on a new branch.
 */
class Branch {
  private entries: Entry[] = [];
  /** Number of leading entries that have been discarded to save memory. */
  private forgotten = 0;
  /** The server that first appended each range of entries. */
  readonly writers: { readonly from: number; readonly node: NodeId }[] = [];
  /** The parent branch, or null if there is none or it is unknown. */
  readonly trunk: Branch | null;
  /** Number of log entries that precede this branch. */
  readonly start: number;

  constructor(trunk: Branch | null, start: number) {
    this.trunk = trunk;
    this.start = start;
  }

  get end(): number {
    return this.start + this.forgotten + this.entries.length;
  }

  /** Returns the entry at `index`, null if it has been discarded, or undefined if the index is outside this branch. */
  at(index: number): Entry | null | undefined {
    const place = index - this.start - this.forgotten - 1;
    if (place >= 0) return this.entries[place];
    return index > this.start ? null : undefined;
  }

  forgetBefore(index: number): void {
    const count = Math.min(this.entries.length, index - this.start - this.forgotten - 1);
    if (count <= 0) return;
    this.entries = this.entries.slice(count);
    this.forgotten += count;
  }

  push(entry: Entry, node: NodeId): void {
    this.entries.push(entry);
    if (this.writers.at(-1)?.node !== node) this.writers.push({ from: this.end, node });
  }

  writerOf(index: number): NodeId {
    return this.writers.findLast(({ from }) => from <= index)!.node;
  }
}

/** Branches are indexed by blocks of this many entries, because a long run has one for nearly every failover. */
const BLOCK_LENGTH = 256;

const blockOf = (index: number): number => Math.floor(index / BLOCK_LENGTH);

/** A server's log, represented as a prefix of a branch and its ancestors. */
interface Place {
  branch: Branch;
  length: number;
}

/**
 * Checks Log Matching in constant time per append. Identical logs share a branch, so each entry is stored once. Two
 * logs match up to an index if they are on the same branch at that index.
 */
class LogMatching implements Listener {
  private readonly context: PropertyContext;
  private readonly branches: Branch[] = [new Branch(null, 0)];
  private readonly branchesByBlock = new Map<number, Branch[]>();
  private readonly logs: Place[];
  /** Length of the longest log seen so far. */
  private longest = 0;
  /** The branches have discarded their entries before this index. */
  private firstKept = 0;

  constructor(context: PropertyContext) {
    this.context = context;
    this.logs = eachOf(context.world.servers, () => ({ branch: this.branches[0]!, length: 0 }));
  }

  onAppend(node: NodeId, name: string, index: number, entry: unknown): void {
    if (name === 'log') this.extend(node, index, entry as Entry);
  }

  onTruncate(node: NodeId, name: string, length: number): void {
    if (name === 'log') this.cut(node, length);
  }

  private cut(node: NodeId, length: number): void {
    const log = this.logs[node]!;
    if (length >= log.length) return;
    log.length = length;
    while (length <= log.branch.start && log.branch !== this.branches[0]) {
      log.branch = log.branch.trunk ?? this.branches[0]!;
    }
  }

  /**
   * If an installed snapshot covers entries that this server never had, the server moves to the branch that contains
   * them.
   */
  onCompact(node: NodeId, name: string, firstKept: number): void {
    if (name !== 'log') return;
    const length = firstKept - 1;
    if (this.logs[node]!.length < length) this.skipTo(node, length);
    this.forget();
  }

  private skipTo(node: NodeId, length: number): void {
    const snapshot = this.context.world.diskOf(node).cell<Snapshot | null>('snapshot', null).value;
    const branch = this.find(length, ({ term }) => term === snapshot?.lastTerm) ?? this.grow(null, length);
    this.logs[node] = { branch, length };
  }

  /**
   * Discards the entries that precede every log. An empty log does not count, because a server that never joins would
   * otherwise keep every entry in memory.
   */
  private forget(): void {
    const { world } = this.context;
    const logs = world.servers.map((server) => world.diskOf(server).log('log'));
    const first = Math.min(...logs.map(({ firstIndex, length }) => (length < firstIndex ? this.longest : firstIndex)));
    for (const branch of this.branches) branch.forgetBefore(first);
    this.firstKept = Math.max(this.firstKept, first);
  }

  /** A crash loses unsynced writes, including truncations, so the log is reloaded from disk. */
  onCrash(node: NodeId): void {
    if (this.logs[node] === undefined) return;
    const log = this.context.world.diskOf(node).log<Entry>('log');
    this.cut(node, log.firstIndex - 1);
    for (let index = log.firstIndex; index <= log.length; index += 1) this.extend(node, index, log.at(index)!);
  }

  private extend(node: NodeId, index: number, entry: Entry): void {
    const log = this.logs[node]!;
    log.length = index;
    if (index <= this.longest) this.context.compared?.();
    const next = log.branch.at(index);
    let conflicting: NodeId | undefined;
    if (next === undefined || !isSame(next, entry)) conflicting = this.extendOffBranch(node, index, entry);
    if (index <= this.firstKept) conflicting ??= this.findConflictOnDisks(node, index, entry);
    if (conflicting !== undefined) this.mismatch(node, index, entry, conflicting);
  }

  /** Compares an entry with the servers' logs, because the branches have discarded its index or the previous one. */
  private findConflictOnDisks(node: NodeId, index: number, entry: Entry): NodeId | undefined {
    const { world } = this.context;
    const previous = world
      .diskOf(node)
      .log<Entry>('log')
      .at(index - 1);
    return world.servers.find((server) => {
      const log = world.diskOf(server).log<Entry>('log');
      const other = log.at(index);
      if (other?.term !== entry.term) return false;
      if (!isSame(other, entry)) return true;
      return previous !== undefined && !isSame(log.at(index - 1) ?? null, previous);
    });
  }

  /**
   * Handles an appended entry that is missing from the server's branch or differs from the entry on that branch. Returns
   * the server that wrote a conflicting entry, if there is one.
   */
  private extendOffBranch(node: NodeId, index: number, entry: Entry): NodeId | undefined {
    const log = this.logs[node]!;
    const { branch } = log;
    if (branch.at(index) !== undefined) {
      const other = this.branchesNear(index).find(
        (one) => one.trunk === branch && one.start === index - 1 && isSame(one.at(index)!, entry),
      );
      log.branch = other ?? this.grow(branch, index - 1);
      if (other !== undefined) return undefined;
    }
    const conflicting = index > this.longest ? undefined : this.find(index, ({ term }) => term === entry.term);
    if (conflicting !== undefined && isSame(conflicting.at(index)!, entry) && this.isOneLog(conflicting, node, index)) {
      log.branch = conflicting;
      return undefined;
    }
    log.branch.push(entry, node);
    const { start, end } = log.branch;
    if (end === start + 1 || end % BLOCK_LENGTH === 0) this.branchesNear(end).push(log.branch);
    if (index > this.longest) this.longest = index;
    return conflicting?.writerOf(index);
  }

  /**
   * Returns true if the server's log matches another branch of the log tree at every index known to both. After a
   * snapshot, or with an empty log, a server can receive entries whose predecessors have been compacted by all other
   * servers. The checker cannot tell immediately which branch such entries belong to.
   */
  private isOneLog(other: Branch, node: NodeId, index: number): boolean {
    const log = this.context.world.diskOf(node).log<Entry>('log');
    let branch: Branch | null = other;
    for (let at = index - 1; at >= log.firstIndex; at -= 1) {
      while (branch !== null && at <= branch.start) branch = branch.trunk;
      const entry = branch?.at(at);
      if (entry == null) return true;
      if (!isSame(entry, log.at(at)!)) return false;
    }
    return true;
  }

  private grow(trunk: Branch | null, start: number): Branch {
    const branch = new Branch(trunk, start);
    this.branches.push(branch);
    return branch;
  }

  private branchesNear(index: number): Branch[] {
    return this.branchesByBlock.getOrInsert(blockOf(index), []);
  }

  /** Finds a branch whose entry at `index` satisfies the predicate. */
  private find(index: number, isWanted: (entry: Entry) => boolean): Branch | undefined {
    return this.branchesNear(index).find((branch) => {
      const entry = branch.at(index);
      return entry !== undefined && entry !== null && isWanted(entry);
    });
  }

  private mismatch(node: NodeId, index: number, { term }: Entry, other: NodeId): void {
    const { world } = this.context;
    reportViolation(
      this.context,
      [other, node],
      {
        text: `the logs of ${world.nameOf(other)} and ${world.nameOf(node)} both have an entry of term ${term} at index ${index}, but differ at or before that index.`,
        epochs: [term],
        indexes: [index],
      },
      world.now(),
      undefined,
      index,
    );
  }
}

function isSame(one: Entry | null, other: Entry): boolean {
  return one === null || one === other || isEqual(one, other);
}

export const logMatching: PropertyDefinition = {
  name: 'log-matching',
  about: 'If two logs contain an entry with the same index and term, they are identical up to that entry.',
  source: 'Ongaro & Ousterhout 2014, Figure 3 and section 5.3',
  subject: { callback: 'onAppend', whyIdle: 'no server appended an entry' },
  whyUnfailable: 'no two logs had an entry at the same index',
  create: (context) => new LogMatching(context),
};
