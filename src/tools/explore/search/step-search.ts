import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Transition } from '../state/local-state.ts';
import { DELIVER } from './action.ts';
import { KEPT, Layer, mixHigh, mixLow, NONE, partOf, REPLY, Search, type SearchOptions, TAKEN } from './search.ts';
import type { PathStep, PropertyMonitor, TransitionSystem } from './system.ts';
import type { Integers } from './tables.ts';

const NOTHING = new Int32Array(0);

export interface StepOptions extends SearchOptions {
  /** A message may be delivered any number of times, so in-flight messages form a set. */
  readonly isSet?: boolean;
  /** Applies partial-order reduction. Requires `isSet`. */
  readonly isReduced?: boolean;
  /** Lets time pass on all servers at any step, and not only on a server whose timer fires. */
  readonly advancesClocks?: boolean;
  /** Completes each disk sync before any other event. */
  readonly syncsFirst?: boolean;
  /** Delivers all messages to running nodes before a timer fires. */
  readonly isTimely?: boolean;
}

/** A breadth-first search over all possible orders of events. The order in which messages were sent is ignored. */
export class StepSearch extends Search {
  private readonly isSet: boolean;
  private readonly isReduced: boolean;
  private readonly advancesClocks: boolean;
  private readonly syncsFirst: boolean;
  private readonly isTimely: boolean;
  /** True if partial-order reduction selected the current transition. */
  private isReplying = false;

  constructor(runner: TransitionSystem, observers: PropertyMonitor, options: StepOptions) {
    super(runner, observers, options);
    this.isSet = options.isSet ?? false;
    this.isReduced = options.isReduced ?? false;
    this.advancesClocks = options.advancesClocks ?? false;
    this.syncsFirst = options.syncsFirst ?? false;
    this.isTimely = options.isTimely ?? false;
  }

  /** Runs the search. Replies that partial-order reduction selects do not count as steps. */
  *run(most = Number.POSITIVE_INFINITY): Interruptible<void> {
    this.begin(this.isSet);
    while (this.layer.starts.length > 0 && this.depth < most && this.finding === null) {
      const answered = new Set<number>();
      if (this.isReduced) {
        yield* this.through(this.layer, (at) => {
          if (this.answer()) answered.add(at);
        });
      }
      const next = new Layer(this.keys.size);
      yield* this.through(next, (at) => {
        if (!answered.has(at)) this.expand();
      });
      if (this.finding !== null) return;
      this.layer = next;
      this.depth += 1;
      this.covered = this.depth;
    }
    // The states at the depth limit are not expanded, but a run may still end in one of them.
    yield* this.through(this.layer, () => {});
  }

  protected override findKey({ cells }: Integers, start: number, end: number): void {
    this.key.fill(0);
    for (let at = start; at < end; at += 1) this.addPart(cells[at]!, Math.min(at - start, this.fixed));
  }

  private addPart(number: number, place: number): void {
    const part = partOf(number, place);
    this.key[0]! += mixHigh(part);
    this.key[1]! += mixLow(part);
  }

  private removePart(number: number, place: number): void {
    const part = partOf(number, place);
    this.key[0]! -= mixHigh(part);
    this.key[1]! -= mixLow(part);
  }

  /** Generates the successor states for every enabled action. */
  private expand(): void {
    const { runner, base, length, fixed, budgets } = this;
    const { actions } = runner;
    const { numbers } = this.layer;
    const { cells } = numbers;
    this.findKey(numbers, base, base + length);
    if (this.syncsFirst && this.finishSync()) return;
    const mayRepeat = budgets.allows(budgets.duplicates, this.spent());
    let hasDelivered = false;
    for (let at = fixed; at < length; at += 1) {
      const id = cells[base + at]!;
      if (!this.isSet && this.isKnownBefore(id, at)) continue;
      const { node } = actions[id]!;
      const local = cells[base + node]!;
      if (!runner.nodes.all[local]!.isUp) continue;
      const ways = runner.after(local, id);
      for (let way = 0; way < ways.length; way += 1) {
        const transition = ways[way]!;
        // A message that has no effect stays in flight, because it may have an effect in a later state.
        if (transition.isIdle) continue;
        hasDelivered = true;
        this.reach(transition, this.isSet ? NONE : at, NONE);
        if (mayRepeat && !this.isSet) this.reach(transition, NONE, budgets.duplicates);
      }
    }
    if (this.isTimely && hasDelivered) return;
    this.expandNodes();
    this.expandRetries();
    this.expandChanges();
    this.expandFaults();
    if (this.advancesClocks) this.rest();
  }

  /** Returns false if no disk is syncing. */
  private finishSync(): boolean {
    const { runner, base, syncs } = this;
    const { cells } = this.layer.numbers;
    const node = syncs.findIndex((_, server) => runner.nodes.all[cells[base + server]!]!.isSyncing);
    if (node >= 0) this.reachAll(cells[base + node]!, syncs[node]!, NONE);
    return node >= 0;
  }

  /**
   * Delivers a message whose only effect is to send a new message. No other event order needs to be tried, because the
   * original message stays in flight and every enabled action remains enabled. In terms of partial-order reduction,
   * this delivery forms a stubborn set that contains one transition.
   */
  private answer(): boolean {
    const { runner, observers, base, length, fixed } = this;
    const { numbers } = this.layer;
    const { cells } = numbers;
    const observer = cells[base + fixed - 2]!;
    for (let at = fixed; at < length; at += 1) {
      const id = cells[base + at]!;
      const local = cells[base + runner.actions[id]!.node]!;
      if (!runner.nodes.all[local]!.isUp) continue;
      const ways = runner.after(local, id);
      const transition = ways[0]!;
      if (ways.length > 1 || transition.next !== transition.before || this.newAmong(transition.sends).length === 0)
        continue;
      if (observers.after(observer, transition, cells, base) !== observer && observers.finding === null) continue;
      this.findKey(numbers, base, base + length);
      this.isReplying = true;
      this.reach(transition, NONE, NONE);
      this.isReplying = false;
      return true;
    }
    return false;
  }

  /** Whether the same message occurs at an earlier position. */
  private isKnownBefore(id: number, at: number): boolean {
    const { cells } = this.layer.numbers;
    for (let before = this.base + this.fixed; before < this.base + at; before += 1)
      if (cells[before] === id) return true;
    return false;
  }

  /** The distinct messages that are not yet in flight. */
  private newAmong(sends: Int32Array): Int32Array {
    let count = 0;
    for (let at = 0; at < sends.length; at += 1) if (this.isNewAt(sends, at)) count += 1;
    // Usually either all or none of the messages are new, and neither case needs an allocation.
    if (count === sends.length) return sends;
    return count === 0 ? NOTHING : sends.filter((_, at) => this.isNewAt(sends, at));
  }

  private isNewAt(sends: Int32Array, at: number): boolean {
    return !this.isKnownBefore(sends[at]!, this.length) && sends.indexOf(sends[at]!) === at;
  }

  protected override reach(transition: Transition, taken: number, budget: number): void {
    const kind = this.isReplying ? REPLY : taken === NONE ? KEPT : TAKEN;
    const observer = this.observe(transition, kind);
    if (observer === null) return;
    const { base, fixed, key } = this;
    const high = key[0]!;
    const low = key[1]!;
    const { cells } = this.layer.numbers;
    const { node } = transition.action;
    const spent = this.spent(budget);
    const sends = this.isSet ? this.newAmong(transition.sends) : transition.sends;
    this.replacePart(node, transition.next.id);
    this.replacePart(fixed - 2, observer);
    this.replacePart(fixed - 1, spent);
    if (taken >= 0) this.removePart(cells[base + taken]!, fixed);
    for (let at = 0; at < sends.length; at += 1) this.addPart(sends[at]!, fixed);
    if (this.keys.add(key[0]!, key[1]!)) {
      this.note(transition.id, kind);
      this.write(node, transition.next.id, observer, spent, taken, sends);
    }
    key[0] = high;
    key[1] = low;
  }

  private replacePart(place: number, number: number): void {
    const before = this.layer.numbers.cells[this.base + place]!;
    if (before === number) return;
    this.removePart(before, place);
    this.addPart(number, place);
  }

  /**
   * Removes each reply step from a path if none of the messages that it sends is delivered later. With `isSet`, marks a
   * message as duplicated if it is delivered again later.
   */
  protected override simplified(path: readonly PathStep[]): readonly PathStep[] {
    const heard = new Set<number>();
    const steps: PathStep[] = [];
    for (const step of path.toReversed()) {
      const { action, transition, isReply } = step;
      if (isReply && !step.isRested && !transition!.sends.some((id) => heard.has(id))) continue;
      steps.push(this.isSet ? { ...step, isCopied: action.kind === DELIVER && heard.has(action.id) } : step);
      if (action.kind === DELIVER) heard.add(action.id);
    }
    return steps.reverse();
  }
}
