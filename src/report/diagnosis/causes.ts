import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { changeOf } from '../counterexample/disk-changes.ts';
import { clientTypeOf } from '../counterexample/message-fields.ts';
import type { Senders } from './senders.ts';
import { type Step, triggerOf } from './step.ts';

/** A step that another step depends on. `distance` is 1 for a direct cause, and greater for less relevant causes. */
export interface Cause {
  readonly step: Step;
  readonly distance: number;
  /** The relevant trace row of the step that is the cause, or null if no particular row is relevant. */
  readonly row: TraceRow | null;
}

interface Noted {
  readonly step: Step;
  readonly row: TraceRow;
}

const DIRECT = 1;
const REMOTE = 2;

/**
 * Finds the causes of each step, which include:
 *   - the step that sent its message, and the first delivery of a duplicated message
 *   - the votes that elected a leader
 *   - the write of a committed entry, and any later truncation of that entry
 *   - for a replicated write, the sender's original write
 *   - any conflicting vote or entry
 */
export class Causes {
  private readonly senders: Senders;
  private readonly leaderRole: string | null;
  /** The votes that were cast, grouped by epoch. */
  private readonly votes = new Map<unknown, Noted[]>();
  /** The disk writes, grouped by node and variable. A variable is a disk cell, a map key or a log index. */
  private readonly written = new Map<string, Noted[]>();
  private readonly nodes = new Set<string>();
  /** The steps in which each node became leader. */
  private readonly entries = new Map<string, Noted[]>();
  /** The commits, grouped by node. */
  private readonly commits = new Map<string, Noted[]>();
  /** The log truncations, grouped by node. */
  private readonly cuts = new Map<string, Noted[]>();
  /** The steps that handled each message, keyed by message ID. A duplicated message is handled in several steps. */
  private readonly handled = new Map<unknown, Step[]>();

  constructor(steps: readonly Step[], senders: Senders, leaderRole: string | null) {
    this.senders = senders;
    this.leaderRole = leaderRole;
    for (const step of steps) {
      for (const { row } of step.rows) this.note(step, row);
      const { kind, id } = triggerOf(step);
      if (kind === 'deliver' && id !== undefined) this.handled.getOrInsert(id, []).push(step);
    }
  }

  private note(step: Step, row: TraceRow): void {
    const { kind, node } = row;
    if (node === null) return;
    if (kind === 'role' && row.role === this.leaderRole) this.entries.getOrInsert(node, []).push({ step, row });
    else if (kind === 'vote') this.votes.getOrInsert(row.epoch, []).push({ step, row });
    else if (kind === 'truncate') this.cuts.getOrInsert(node, []).push({ step, row });
    else if (kind === 'commit' || kind === 'apply') this.commits.getOrInsert(node, []).push({ step, row });
    else {
      const variable = variableOf(row);
      if (variable === null) return;
      this.nodes.add(node);
      this.written.getOrInsert(`${node} ${variable}`, []).push({ step, row });
    }
  }

  /**
   * @param focus the rows of the step whose causes are wanted. If the list is empty, only the causes of the step as a
   * whole are returned.
   */
  of(step: Step, focus: readonly TraceRow[]): readonly Cause[] {
    const trigger = triggerOf(step);
    const sent = trigger.kind === 'deliver' ? this.senders.of(trigger) : null;
    const behind = focus.flatMap((row) => this.ofRow(row, step, sent));
    const awaited = this.senders.awaitedBy(step).map((each) => because(each));
    // Omit the sending step if an earlier step of the sender already explains the message's content.
    const carried = sent !== null && behind.some((cause) => cause.step.node === sent.node);
    const leaderRole = answersClient(step) ? this.electionOf(step) : [];
    const twins = (this.handled.get(trigger.id) ?? []).filter(({ index }) => index < step.index);
    return [
      ...twins.map((each) => because(each)),
      ...behind,
      ...awaited,
      ...leaderRole,
      ...(sent === null || carried ? [] : [because(sent)]),
    ];
  }

  private ofRow(row: TraceRow, step: Step, sent: Step | null): readonly Cause[] {
    switch (row.kind) {
      case 'role':
        return row.role === this.leaderRole ? this.votesBehind(row, step) : [];
      case 'vote':
        return this.rivalVotes(row, step);
      case 'commit':
      case 'apply':
        return this.behindCommit(row, step, sent);
      case 'append':
      case 'map':
      case 'cell':
        return this.behindWrite(row, step, sent);
      default:
        return [];
    }
  }

  /**
   * Returns the step in which this step's node was elected leader. That election is a cause of any reply that the node
   * sends to a client as leader.
   */
  private electionOf(step: Step): readonly Cause[] {
    const entered = before(this.entries.get(step.node ?? ''), step).at(-1);
    return entered === undefined ? [] : [because(entered.step, REMOTE)];
  }

  /** Returns the votes that elected a leader, one per voter. */
  private votesBehind({ epoch, node }: TraceRow, step: Step): readonly Cause[] {
    const given = before(this.votes.get(epoch), step, true).filter(({ row }) => row.candidate === node);
    const first = new Map(given.map((vote) => [vote.row.node, vote] as const).reverse());
    return [...first.values()].map(because);
  }

  /** Returns the voter's other votes in the same epoch. */
  private rivalVotes({ epoch, node, candidate }: TraceRow, step: Step): readonly Cause[] {
    return before(this.votes.get(epoch), step)
      .filter(({ row }) => row.node === node && row.candidate !== candidate)
      .map(because);
  }

  /**
   * Returns the causes of a commit: the write of the log entry, and the earlier commit of that entry by the sender of
   * the message. If the sender had not committed the entry, the writes of the entry on other nodes are returned
   * instead.
   */
  private behindCommit({ node, index }: TraceRow, step: Step, sent: Step | null): readonly Cause[] {
    const entry = this.lastWrite(node, `log entry ${String(index)}`, step, true);
    const earlierCommit = this.commits.get(sent?.node ?? '')?.find(({ row }) => Number(row.index) >= Number(index));
    const causes = entry === null ? [] : [because(entry)];
    if (earlierCommit !== undefined && earlierCommit.step.index < step.index)
      return [...causes, because(earlierCommit)];
    return entry === null ? causes : [...causes, ...this.copiesOf(entry, step)];
  }

  /** Returns the writes of the same entry on other nodes. */
  private copiesOf({ row }: Noted, step: Step): readonly Cause[] {
    const variable = variableOf(row)!;
    return [...this.nodes].flatMap((node) => {
      const copy = node === row.node ? null : this.lastWrite(node, variable, step);
      if (copy === null || !isSame(copy.row, row)) return [];
      const cut = before(this.cuts.get(node), step).find((each) => isUndoneBy(copy, each));
      return [because(copy, REMOTE), ...(cut === undefined ? [] : [because(cut, REMOTE)])];
    });
  }

  /** Returns the sender's write of the same value, and any different log entry that this write replaces. */
  private behindWrite(row: TraceRow, step: Step, sent: Step | null): readonly Cause[] {
    const variable = variableOf(row)!;
    const causes: Cause[] = [];
    const origin = sent === null ? null : this.lastWrite(sent.node, variable, step);
    if (origin !== null && isSame(origin.row, row)) causes.push(because(origin));
    const previous = row.kind === 'append' ? this.lastWrite(row.node, variable, step) : null;
    if (previous !== null && !isSame(previous.row, row)) causes.push(because(previous, REMOTE));
    return causes;
  }

  private lastWrite(node: string | null, variable: string, step: Step, here = false): Noted | null {
    return before(this.written.get(`${node} ${variable}`), step, here).at(-1) ?? null;
  }
}

/** Returns true if a truncation removed this log entry. */
function isUndoneBy({ step, row }: Noted, cut: Noted): boolean {
  return cut.step.index > step.index && cut.row.name === row.name && Number(cut.row.length) < Number(row.index);
}

function answersClient({ rows }: Step): boolean {
  return rows.some(({ row }) => row.kind === 'send' && clientTypeOf(row.message) === 'Reply');
}

function because(cause: Step | Noted, distance = DIRECT): Cause {
  return 'row' in cause ? { ...cause, distance } : { step: cause, row: null, distance };
}

/**
 * Returns the records that belong to earlier steps. If `here` is true, the records of the given step are included too.
 */
function before(noted: readonly Noted[] = [], { index }: Step, here = false): readonly Noted[] {
  return noted.filter(({ step }) => step.index < index || (here && step.index === index));
}

function variableOf(row: TraceRow): string | null {
  return changeOf(row)?.variable ?? null;
}

function isSame(a: TraceRow, b: TraceRow): boolean {
  return JSON.stringify(changeOf(a)?.value) === JSON.stringify(changeOf(b)?.value);
}
