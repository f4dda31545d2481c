import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Transition } from '../state/local-state.ts';
import { KEPT, LATE, Layer, LOST, mixHigh, mixLow, NONE, partOf, Search, TAKEN } from './search.ts';
import type { Integers } from './tables.ts';

const NOTHING: readonly number[] = [];

/**
 * A delay-bounded search. The search tries the default schedule first, then all executions with one deviation from that
 * schedule, then all executions with two deviations, and so on. In-flight messages are kept in the order in which they
 * were sent. Delayed messages are stored as negative numbers and are unordered.
 */
export class DeviationSearch extends Search {
  /**
   * The node whose disk syncs next in the current state, and the position of the next message to deliver. Each field is
   * NONE if there is no such event.
   */
  private syncing = NONE;
  private front = NONE;

  *run(most = Number.POSITIVE_INFINITY): Interruptible<void> {
    this.begin();
    for (;;) {
      // Successors on the default schedule are added to the current layer, so the layer grows while it is being
      // expanded.
      yield* this.through(this.layer, () => this.followDefault());
      if (this.finding !== null) return;
      this.covered = this.depth;
      if (this.depth >= most) return;
      const next = new Layer(this.keys.size);
      yield* this.through(next, () => this.deviate());
      if (this.finding !== null) return;
      this.layer = next;
      if (next.starts.length === 0) return;
      this.depth += 1;
    }
  }

  protected override findKey({ cells }: Integers, start: number, end: number): void {
    const { fixed } = this;
    let high = 0;
    let low = 0;
    let place = 0;
    for (let at = start; at < end; at += 1) {
      const number = cells[at]!;
      const isLate = number < 0 && place >= fixed;
      const part = partOf(number, isLate ? fixed : place < fixed ? place : place + 1);
      if (!isLate) place += 1;
      high = (high + mixHigh(part)) | 0;
      low = (low + mixLow(part)) | 0;
    }
    this.key[0] = high;
    this.key[1] = low;
  }

  private look(): void {
    const { runner, base, length } = this;
    const { cells } = this.layer.numbers;
    this.syncing = this.syncs.findIndex((_, node) => runner.nodes.all[cells[base + node]!]!.isSyncing);
    this.front = NONE;
    for (let at = this.fixed; at < length && this.front === NONE; at += 1) if (cells[base + at]! >= 0) this.front = at;
  }

  /**
   * Follows the default schedule, in which disk syncs finish first, then messages arrive in order, then time passes,
   * and then timers fire.
   */
  private followDefault(): void {
    this.look();
    const { runner, base, syncing, front } = this;
    if (syncing >= 0) {
      this.take(runner.after(this.layer.numbers.cells[base + syncing]!, this.syncs[syncing]!), NONE);
    } else if (front >= 0) {
      this.deliver(front);
    } else if (!this.rest()) {
      this.deliverLate();
      this.expandNodes();
      this.expandChanges();
    }
  }

  /** Generates a successor state for every possible deviation from the default schedule. */
  private deviate(): void {
    this.look();
    const { budgets, syncing, front } = this;
    const spent = this.spent();
    if (front >= 0) {
      if (syncing >= 0) this.deliver(front);
      this.drop(front, LATE);
      if (budgets.allows(budgets.duplicates, spent)) this.deliver(front, budgets.duplicates, true);
    }
    this.deliverLate();
    this.expandNodes();
    this.expandChanges();
    this.expandRetries();
    this.expandFaults();
    if (budgets.allows(budgets.crashes, spent)) this.crashMidHandler();
  }

  /** Crashes the node that acts next in the middle of its handler, before it has sent all its messages. */
  private crashMidHandler(): void {
    const { runner, base, syncing, front, budgets } = this;
    const { cells } = this.layer.numbers;
    const id = syncing >= 0 ? this.syncs[syncing]! : front >= 0 ? cells[base + front]! : NONE;
    if (id === NONE) return;
    const { node } = runner.actions[id]!;
    const local = cells[base + node]!;
    if (node >= this.syncs.length || !runner.nodes.all[local]!.isUp) return;
    const most = Math.max(...runner.after(local, id).map(({ sends }) => sends.length));
    for (let sent = 0; sent < most; sent += 1) {
      const crashing = runner.crashing(runner.actions[id]!, sent);
      this.take(runner.after(local, crashing.id), syncing >= 0 ? NONE : front, budgets.crashes);
    }
  }

  private deliverLate(): void {
    const { base, length, fixed } = this;
    const { cells } = this.layer.numbers;
    for (let at = fixed; at < length; at += 1) if (cells[base + at]! < 0) this.deliver(at);
  }

  /** Delivers a message. If `isCopied` is true, a delayed duplicate stays in flight. */
  private deliver(at: number, budget = NONE, isCopied = false): void {
    const { runner, base } = this;
    const number = this.layer.numbers.cells[base + at]!;
    const id = number < 0 ? ~number : number;
    const local = this.layer.numbers.cells[base + runner.actions[id]!.node]!;
    if (!runner.nodes.all[local]!.isUp) {
      if (number >= 0) this.drop(at, LOST);
      return;
    }
    const ways = runner.after(local, id);
    for (let way = 0; way < ways.length; way += 1) this.reach(ways[way]!, at, budget, isCopied ? [~id] : NOTHING);
  }

  private take(ways: readonly Transition[], taken: number, budget = NONE): void {
    for (let way = 0; way < ways.length; way += 1) this.reach(ways[way]!, taken, budget);
  }

  /** Drops a message because its receiver is down, or delays the message, possibly forever. */
  private drop(at: number, kind: typeof LOST | typeof LATE): void {
    this.generated += 1;
    const { base, fixed } = this;
    const { cells } = this.layer.numbers;
    const id = cells[base + at]!;
    this.write(0, cells[base]!, cells[base + fixed - 2]!, this.spent(), at, kind === LATE ? [~id] : NOTHING);
    this.settle(id, kind);
  }

  protected override reach(transition: Transition, taken: number, budget: number, late = NOTHING): void {
    const kind = late.length > 0 ? KEPT : TAKEN;
    const observer = this.observe(transition, kind);
    if (observer === null) return;
    const { action, next } = transition;
    const sends = late.length > 0 ? [...transition.sends, ...late] : transition.sends;
    this.write(action.node, next.id, observer, this.spent(budget), taken, sends);
    this.settle(transition.id, kind);
  }
}
