import { instant } from '../../base/text/quantities.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { LivenessMonitor, Window, WindowOutcome } from './monitor.ts';
import type { LivenessProperty } from './property.ts';

interface Step {
  readonly group?: string;
  readonly slot?: number;
  readonly value?: unknown;
}

/** A sequence of decisions: one group of Paxos, or all transactions. */
class Decisions {
  /** The decided slots, and their values. */
  readonly decided = new Set<number>();
  readonly values = new Set<unknown>();
  /** The time at which each node first worked towards a new decision, since the latest one. */
  readonly waiting = new Map<NodeId, Microseconds>();
  /** The time of the latest decision. */
  decidedUs: Microseconds = 0;
}

interface OpenWindow {
  readonly boundUs: Microseconds;
  /** The window covers no wait that begins after this time. */
  closesUs: Microseconds;
  /** The time of its first decision. */
  decidedUs: Microseconds | null;
  /** True if only waits that began within the window keep it open. */
  isPostponed: boolean;
  /** Once the window has been cut short, the only groups whose later waits it still covers. */
  kept?: readonly Decisions[];
}

type Wait = readonly [node: NodeId, sinceUs: Microseconds];

const ONLY_SLOT = 1;

/**
 * Checks that proposals and votes are followed by a decision. Any new decision suffices, because a correct protocol may
 * abandon a single proposal. The limit counts from the start of the window or from the proposal, whichever is later.
 */
class SomeDecided implements LivenessMonitor {
  private readonly world: World;
  private readonly groups = new Map<string | undefined, Decisions>();
  private readonly transactions = new Decisions();
  private readonly open = new Map<number, OpenWindow>();
  private hasDecided = false;
  /** Under load, some vote is always undecided, so the extra time waits only for those of the run. */
  private endUs = Number.POSITIVE_INFINITY;

  constructor(world: World) {
    this.world = world;
  }

  onPaxosPropose(node: NodeId, step: Step): void {
    const group = this.groupOf(step);
    // A protocol with a single slot rightly ignores proposals after its decision.
    if (group.decided.size === 1 || group.waiting.has(node)) return;
    if (!group.values.has(step.value)) this.wait(group, node);
  }

  onPaxosPromise(node: NodeId, step: Step): void {
    const group = this.groupOf(step);
    // A new leader collects promises even if it has nothing to propose.
    if (step.slot !== undefined && !group.decided.has(step.slot)) this.wait(group, node);
  }

  onPaxosVote(node: NodeId, step: Step): void {
    const group = this.groupOf(step);
    if (!group.decided.has(step.slot ?? ONLY_SLOT)) this.wait(group, node);
  }

  onPaxosLearn(_node: NodeId, step: Step): void {
    const group = this.groupOf(step);
    group.values.add(step.value);
    this.decide(group, step.slot ?? ONLY_SLOT);
  }

  /** Once any transaction is decided, `ac5-termination` checks each of them. */
  onTransactionVoted(node: NodeId): void {
    if (this.transactions.decided.size === 0) this.wait(this.transactions, node);
  }

  onTransactionDecided(): void {
    this.decide(this.transactions, ONLY_SLOT);
  }

  /** A node that crashes may forget what it wanted to propose. */
  onCrash(node: NodeId): void {
    for (const { waiting } of this.groups.values()) waiting.delete(node);
  }

  onEnd(): void {
    this.endUs = Math.min(this.endUs, this.world.now());
  }

  begin({ id, fromUs, toUs }: Window): void {
    const decidedUs = this.waitingAt(fromUs).length === 0 ? fromUs : null;
    this.open.set(id, { boundUs: toUs - fromUs, closesUs: toUs, decidedUs, isPostponed: false });
  }

  end({ id, fromUs, toUs }: Window): WindowOutcome {
    const open = this.open.get(id)!;
    const covered = [...this.waitingAt(fromUs), ...this.waitingAt(open.closesUs, open.kept)];
    const dueUsOf = ([, sinceUs]: Wait) => Math.max(fromUs, sinceUs) + open.boundUs;
    const late = covered.filter((wait) => dueUsOf(wait) <= toUs);
    if (late.length === 0 && covered.length > 0) {
      open.isPostponed = true;
      return { kind: 'pending', untilUs: Math.min(...covered.map(dueUsOf)) };
    }
    this.open.delete(id);
    const tookUs = (open.decidedUs ?? fromUs) - fromUs;
    if (late.length === 0) return this.hasDecided ? { kind: 'met', tookUs } : { kind: 'idle' };
    const [first, sinceUs] = late[0]!;
    const message = `no node has reported a decision since ${this.world.nameOf(first)} proposed or voted at ${instant(sinceUs)}.`;
    return { kind: 'late', nodes: [...new Set(late.map(([node]) => node))], message };
  }

  /** Under load, some vote is always undecided. That suggests a stall only if its group has decided nothing in the window. */
  cutShort({ id, fromUs }: Window): boolean {
    const open = this.open.get(id)!;
    open.closesUs = Math.min(open.closesUs, this.world.now());
    open.kept = (open.kept ?? this.sequences).filter(({ decidedUs }) => decidedUs <= fromUs);
    return open.isPostponed && this.waitingAt(open.closesUs, open.kept).length === 0;
  }

  private get sequences(): readonly Decisions[] {
    return [...this.groups.values(), this.transactions];
  }

  private waitingAt(timeUs: Microseconds, sequences = this.sequences): readonly Wait[] {
    const { servers } = this.world;
    return sequences
      .flatMap(({ waiting }) => [...waiting])
      .filter(([node, sinceUs]) => sinceUs <= Math.min(timeUs, this.endUs) && servers.includes(node));
  }

  private groupOf({ group }: Step): Decisions {
    return this.groups.getOrInsertComputed(group, () => new Decisions());
  }

  private wait({ waiting }: Decisions, node: NodeId): void {
    if (!waiting.has(node)) waiting.set(node, this.world.now());
  }

  private decide(sequence: Decisions, slot: number): void {
    const { decided, waiting } = sequence;
    if (decided.has(slot)) return;
    decided.add(slot);
    waiting.clear();
    this.hasDecided = true;
    sequence.decidedUs = this.world.now();
    for (const open of this.open.values()) open.decidedUs ??= sequence.decidedUs;
  }
}

export const someDecided: LivenessProperty = {
  name: 'some-decided',
  about: 'after nodes have reported a proposal or a vote, some node reports a decision',
  source: 'Lamport, "Paxos Made Simple", 2001, section 2.4',
  isState: true,
  isDecision: true,
  whyIdle:
    'no reported proposal or vote was pending when the check began, ' +
    "and no node had reported a decision, such as 'paxos:learn' or 'transaction:decided', when it ended",
  create: ({ remaining }) => new SomeDecided(remaining),
};
