import type { ServerView } from '../../../core/protocol/examples.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { StateGoal } from '../goals/state-goal.ts';
import type { NodeState, Transition } from '../state/local-state.ts';
import { type Action, CRASH, DELIVER, FINISH_SYNC, PAUSE, RESTART } from './action.ts';
import type { Budgets } from './budgets.ts';
import { AN_OUTCOME, THE_STATE } from './search-goal.ts';
import type { PathStep, PathTo, PropertyMonitor, TransitionSystem, Violation } from './system.ts';
import { Integers, KeySet } from './tables.ts';

export interface Finding {
  readonly property: string;
  readonly message: string;
  readonly path: readonly PathStep[];
}

/** All states at one search depth, stored consecutively in a single list of integers. */
export class Layer {
  readonly numbers = new Integers();
  /** The offset of each state. */
  readonly starts = new Integers();
  /** The index of the layer's first state in the whole search. */
  readonly first: number;

  constructor(first: number) {
    this.first = first;
  }
}

export const NONE = -1;

/** The state was reached by a transition that consumed its message. */
export const TAKEN = 0;
/** The state was reached by a transition that left its message in flight. */
export const KEPT = 1;
/** The state was reached by a reply whose only effect was to add in-flight messages. */
export const REPLY = 2;
/** The state was reached by dropping a message. */
export const LOST = 3;
/** The state was reached by delaying a message. */
export const LATE = 4;
/** The state was reached by advancing the clocks of all servers. */
export const CLOCKS_ADVANCED = 5;
const KINDS = 6;

/** The number of states after which the search stops looking beyond an outcome that held at the start. */
const STATES_PAST_OUTCOME = 10_000;

/** The membership changes that a node in `role` may be asked to make. */
export interface MembershipChanges {
  readonly role: string | null;
  readonly changes: readonly (readonly number[])[];
}

export interface SearchOptions {
  readonly budgets: Budgets;
  /** If set, the search stops when two nodes have this role at the same time. */
  readonly leaderRole?: string | null;
  readonly stateGoal?: StateGoal | null;
  /** If set, a server's timers stop firing once its rank exceeds all initial ranks. */
  readonly rankOf?: ((server: ServerView) => number) | undefined;
  /** The search continues on other paths if this function returns false for a violation. */
  readonly counts?: ((finding: Finding) => boolean) | undefined;
  /** The operator's commands. Each membership change has one action per server. */
  readonly changes?: MembershipChanges;
}

/**
 * Searches the global state space. A state is a list of integers: the local state of each node, the observer state, the
 * budget usage, and the messages in flight. Only a 64-bit hash and a parent pointer are kept for each visited state.
 * Subclasses define the search order.
 */
export abstract class Search {
  /** The number of successors generated, including revisited states. */
  generated = 1;
  /** The number of steps, or deviations, that lead to the current layer. */
  depth = 0;
  /**
   * The search has tried all runs with up to this many steps or deviations. The value is -1 if no depth has been
   * completed.
   */
  covered = -1;
  finding: Finding | null = null;
  /** The first path to each outcome, if the goal collects outcomes. */
  readonly outcomes = new Map<string, Finding>();
  /** True if a path was ended at an outcome, so that later outcomes are not ruled out. */
  hasStoppedPaths = false;
  private readonly stateGoal: StateGoal | null;
  private readonly rankOf: SearchOptions['rankOf'];
  private readonly counts: SearchOptions['counts'];
  initialViews: readonly ServerView[] = [];
  protected readonly runner: TransitionSystem;
  protected readonly observers: PropertyMonitor;
  protected readonly budgets: Budgets;
  private readonly leaderRole: string | null;
  private readonly changes: MembershipChanges;
  protected readonly nodes: number;
  /** The number of integers that precede the in-flight messages in a state. */
  protected readonly fixed: number;
  protected readonly keys = new KeySet();
  private readonly parents = new Integers();
  private readonly vias = new Integers();
  protected layer = new Layer(0);
  protected next = this.layer;
  /** The current state: its offset, length, index and hash. */
  protected base = 0;
  protected length = 0;
  private index = 0;
  protected readonly key = new Int32Array(2);
  protected readonly syncs: readonly number[];
  private readonly restarts: readonly number[];
  private readonly crashes: readonly number[];
  private readonly pauses: readonly number[];
  /** The state of each node when the search begins. */
  private initial: readonly NodeState[] = [];

  constructor(
    runner: TransitionSystem,
    observers: PropertyMonitor,
    { budgets, leaderRole, changes, stateGoal, rankOf, counts }: SearchOptions,
  ) {
    this.runner = runner;
    this.observers = observers;
    this.budgets = budgets;
    this.stateGoal = stateGoal ?? null;
    this.rankOf = rankOf;
    this.counts = counts;
    this.leaderRole = leaderRole ?? null;
    this.changes = changes ?? { role: null, changes: [] };
    const { servers, clients } = runner.simulation;
    this.nodes = servers.length + clients.length;
    this.fixed = this.nodes + 2;
    const each = (kind: Action['kind'], isTorn = false) =>
      servers.map((node) => runner.action(kind, node, '', { isTorn }).id);
    this.syncs = each(FINISH_SYNC);
    this.restarts = each(RESTART);
    this.crashes = each(CRASH, budgets.tornWrites);
    this.pauses = each(PAUSE);
  }

  /** Searches runs with at most this many steps or deviations. */
  abstract run(most?: number): Interruptible<void>;

  /** Hashes the state in the given range into `key`. */
  protected abstract findKey(numbers: Integers, start: number, end: number): void;

  /** Adds the state that results from a transition. `taken` is the position of the delivered message. */
  protected abstract reach(transition: Transition, taken: number, budget: number): void;

  /** How many states were found. */
  get states(): number {
    return this.keys.size;
  }

  /** Whether every state within the budgets was visited. */
  get isComplete(): boolean {
    return this.states > 0 && this.layer.starts.length === 0 && this.finding === null;
  }

  // --- states --------------------------------------------------------------------------------------------------------

  /** If `isSet`, in-flight messages form a set. */
  protected begin(isSet = false): void {
    const { locals, sends, observer } = this.observers.start();
    this.initial = locals.map((local) => this.runner.nodes.all[local]!);
    this.initialViews = this.initial.flatMap(({ view }) => view ?? []);
    const { finding } = this.observers;
    if (finding !== null) this.finding = { ...finding, path: [] };
    const { numbers, starts } = this.layer;
    starts.push(0);
    const messages = isSet ? new Set(sends) : sends;
    for (const number of [...locals, observer, 0, ...messages]) numbers.push(number);
    this.findKey(numbers, 0, numbers.length);
    this.keys.add(this.key[0]!, this.key[1]!);
    this.parents.push(-1);
    this.vias.push(-1);
  }

  /** Expands every state in a layer and writes the successors to `next`. The layer may grow during the expansion. */
  protected *through(next: Layer, expand: (at: number) => void): Interruptible<void> {
    const { starts } = this.layer;
    this.next = next;
    for (let at = 0; at < starts.length && this.finding === null; at += 1) {
      if (at % this.runner.expansionsPerTurn === 0) yield 'events';
      this.enter(at);
      this.checkEnd();
      if (this.finding === null && !this.checkGoal()) expand(at);
    }
  }

  private enter(at: number): void {
    const { starts, numbers, first } = this.layer;
    this.base = starts.cells[at]!;
    this.length = (at + 1 < starts.length ? starts.cells[at + 1]! : numbers.length) - this.base;
    this.index = first + at;
    this.runner.focus?.(this.pathTo(this.index));
  }

  /**
   * Checks what the properties would report if the run ended in the current state. A reported failure counts as a
   * violation only in a final state. In any other state, the protocol might still recover, for example through a retry
   * that the budgets exclude, so the property is inconclusive.
   */
  private checkEnd(): void {
    const { observers, base } = this;
    const { cells } = this.layer.numbers;
    const violation = observers.atEnd(cells[base + this.fixed - 2]!, cells, base);
    if (violation === null) return;
    if (this.isFinal()) this.report(violation, this.pathTo(this.index).steps);
    else
      observers.undecided.set(
        violation.property,
        'its end-of-run check fails only in unfinished runs, where the protocol might still recover',
      );
  }

  /**
   * Returns true if the current state reaches the goal, which ends its path. The search continues past an outcome that
   * held at the start, because the question is then whether another one can follow.
   */
  private checkGoal(): boolean {
    const { stateGoal, runner, base } = this;
    if (stateGoal === null) return false;
    const [first] = this.outcomes.values();
    const beganWithOutcome = first?.path.length === 0;
    if (beganWithOutcome && this.states > STATES_PAST_OUTCOME) {
      this.hasStoppedPaths = true;
      return true;
    }
    const { cells } = this.layer.numbers;
    const views = this.syncs.map((_, node) => runner.nodes.all[cells[base + node]!]!.view!);
    const reached = stateGoal.reachedIn(views, this.initialViews);
    for (const message of reached) {
      if (this.outcomes.has(message)) continue;
      const path = this.simplified(this.pathTo(this.index).steps);
      if (stateGoal.collects) this.outcomes.set(message, { property: AN_OUTCOME, message, path });
      else this.finding = { property: THE_STATE, message, path };
    }
    if (!stateGoal.collects || reached.length === 0) return this.finding !== null;
    const isNew = reached.some((outcome) => this.outcomes.get(outcome)!.path.length > 0);
    this.hasStoppedPaths ||= isNew;
    return isNew;
  }

  /** Returns true if only a fault can change the current state. */
  private isFinal(): boolean {
    const { runner, base } = this;
    const state = this.layer.numbers.cells.subarray(base, base + this.length);
    const isQuiet = state.subarray(0, this.nodes).every((local) => {
      const { isUp, isSyncing, timers } = runner.nodes.all[local]!;
      return isUp && !isSyncing && timers.length === 0;
    });
    const hasNoEffect = (number: number) => {
      const id = number < 0 ? ~number : number;
      return runner.after(state[runner.actions[id]!.node]!, id).every(({ isIdle }) => isIdle);
    };
    return isQuiet && state.subarray(this.fixed).every(hasNoEffect);
  }

  /** Returns the budget usage of the current state after one more use of `budget`. */
  protected spent(budget = NONE): number {
    const spent = this.layer.numbers.cells[this.base + this.fixed - 1]!;
    return budget < 0 ? spent : spent + this.budgets.costs[budget]!;
  }

  /** Appends a copy of the current state with one node changed, one message removed and new messages added. */
  protected write(
    node: number,
    local: number,
    observer: number,
    spent: number,
    taken: number,
    sends: ArrayLike<number>,
  ): void {
    const { base, length, fixed } = this;
    const { numbers, starts } = this.next;
    const start = numbers.length;
    starts.push(start);
    numbers.reserve(start + length + sends.length);
    const { cells } = this.layer.numbers;
    const to = numbers.cells;
    for (let at = 0; at < fixed; at += 1) to[start + at] = cells[base + at]!;
    to[start + node] = local;
    to[start + fixed - 2] = observer;
    to[start + fixed - 1] = spent;
    let end = start + fixed;
    for (let at = fixed; at < length; at += 1) {
      if (at === taken) continue;
      to[end] = cells[base + at]!;
      end += 1;
    }
    for (let at = 0; at < sends.length; at += 1) {
      to[end] = sends[at]!;
      end += 1;
    }
    numbers.length = end;
  }

  /** Records a new state's parent and the transition or action that led to it. */
  protected note(number: number, kind: number): void {
    this.parents.push(this.index);
    this.vias.push(number * KINDS + kind);
  }

  /** Advances the clocks of all servers. Returns false if the state stays the same. */
  protected rest(): boolean {
    const { runner, base, fixed } = this;
    const { cells } = this.layer.numbers;
    const rested = this.syncs.map((_, node) => runner.nodes.rested(cells[base + node]!));
    if (rested.every((local, node) => local === cells[base + node])) return false;
    this.generated += 1;
    this.write(0, rested[0]!, cells[base + fixed - 2]!, this.spent(), NONE, []);
    const { numbers, starts } = this.next;
    numbers.cells.set(rested, starts.cells[starts.length - 1]!);
    this.settle(0, CLOCKS_ADVANCED);
    return true;
  }

  /** Discards the state that was just written if it has been visited before. */
  protected settle(number: number, kind: number): void {
    const { numbers, starts } = this.next;
    const start = starts.cells[starts.length - 1]!;
    this.findKey(numbers, start, numbers.length);
    if (this.keys.add(this.key[0]!, this.key[1]!)) {
      this.note(number, kind);
    } else {
      numbers.length = start;
      starts.length -= 1;
    }
  }

  // --- node events

  /** Generates the successor states for disk syncs, timer expirations and restarts. */
  protected expandNodes(): void {
    const { runner, base, budgets } = this;
    const { cells } = this.layer.numbers;
    const spent = this.spent();
    for (let node = 0; node < this.nodes; node += 1) {
      const number = cells[base + node]!;
      const local = runner.nodes.all[number]!;
      if (!local.isUp) {
        // A node that a worked example leaves down is part of the question, so it stays down.
        if (this.initial[node]!.isUp) this.reachAll(number, this.restarts[node]!, NONE);
        continue;
      }
      if (local.isSyncing) this.reachAll(number, this.syncs[node]!, NONE);
      if (this.isAhead(local)) continue;
      const { timers } = local;
      for (let at = 0; at < timers.length; at += 1) {
        const timer = timers[at]!;
        const budget = budgets.ofTimer(timer);
        if (budget !== budgets.retries && budgets.allows(budget, spent)) this.reachAll(number, timer.id, budget);
      }
    }
  }

  private isAhead({ view }: NodeState): boolean {
    const { rankOf } = this;
    if (rankOf === undefined || view === undefined) return false;
    return this.initialViews.every((initial) => rankOf(view) > rankOf(initial));
  }

  /** Generates the successor states for client retries. */
  protected expandRetries(): void {
    const { runner, base, budgets, syncs } = this;
    const { retries } = budgets;
    if (!budgets.allows(retries, this.spent())) return;
    const { cells } = this.layer.numbers;
    for (let node = syncs.length; node < this.nodes; node += 1) {
      const number = cells[base + node]!;
      for (const timer of runner.nodes.all[number]!.timers) {
        if (budgets.ofTimer(timer) === retries) this.reachAll(number, timer.id, retries);
      }
    }
  }

  protected expandFaults(): void {
    const { budgets, base } = this;
    const { cells } = this.layer.numbers;
    const spent = this.spent();
    for (const [faults, budget] of [
      [this.crashes, budgets.crashes],
      [this.pauses, budgets.pauses],
    ] as const) {
      if (!budgets.allows(budget, spent)) continue;
      for (let node = 0; node < faults.length; node += 1) {
        const local = cells[base + node]!;
        if (this.runner.nodes.all[local]!.isUp) this.reachAll(local, faults[node]!, budget);
      }
    }
  }

  protected expandChanges(): void {
    const { budgets, base, changes, runner } = this;
    const { cells } = this.layer.numbers;
    for (let change = 0; change < changes.changes.length; change += 1) {
      const budget = budgets.changes[change]!;
      if (!budgets.allows(budget, this.spent())) continue;
      for (const [node, action] of changes.changes[change]!.entries()) {
        const { id, isUp, role } = runner.nodes.all[cells[base + node]!]!;
        if (isUp && (changes.role === null || role === changes.role)) this.reachAll(id, action, budget);
      }
    }
  }

  protected reachAll(local: number, action: number, budget: number): void {
    const ways = this.runner.after(local, action);
    for (let way = 0; way < ways.length; way += 1) if (!ways[way]!.isIdle) this.reach(ways[way]!, NONE, budget);
  }

  // --- findings

  /** Returns the observer state after a transition, or null if the path ends at that transition. */
  protected observe(transition: Transition, kind: number): number | null {
    this.generated += 1;
    const { base, fixed, observers, leaderRole } = this;
    const { cells } = this.layer.numbers;
    const observer = observers.after(cells[base + fixed - 2]!, transition, cells, base);
    if (observers.finding !== null) {
      this.find(observers.finding, transition, kind);
      if (this.finding === null) observers.finding = null;
      return null;
    }
    if (leaderRole !== null && this.isSecondLeader(transition))
      this.find({ property: `two-${leaderRole}s`, message: 'reached' }, transition, kind);
    return this.finding === null ? observer : null;
  }

  private isSecondLeader({ before, next }: Transition): boolean {
    const { leaderRole, base } = this;
    if (next.role !== leaderRole || before.role === leaderRole) return false;
    const { cells } = this.layer.numbers;
    return this.syncs.some((_, node) => {
      const local = this.runner.nodes.all[cells[base + node]!]!;
      return node !== next.node && local.isUp && local.role === leaderRole;
    });
  }

  private find(violation: Violation, { id }: Transition, kind: number): void {
    const { steps } = this.steps([...this.viasTo(this.index), id * KINDS + kind]);
    this.report(violation, steps);
  }

  private report(violation: Violation, steps: readonly PathStep[]): void {
    if (this.finding !== null) return;
    const finding = { ...violation, path: this.simplified(steps) };
    if (this.counts?.(finding) !== false) this.finding = finding;
  }

  /** The path by which the search first reached the state with this number. */
  pathTo(state: number): PathTo {
    return this.steps(this.viasTo(state));
  }

  private viasTo(state: number): readonly number[] {
    const vias: number[] = [];
    for (let at = state; this.parents.cells[at]! >= 0; at = this.parents.cells[at]!) vias.push(this.vias.cells[at]!);
    return vias.reverse();
  }

  /** Simplifies a path for reporting. */
  protected simplified(path: readonly PathStep[]): readonly PathStep[] {
    return path;
  }

  private steps(vias: readonly number[]): PathTo {
    const { actions, transitions } = this.runner;
    const steps: PathStep[] = [];
    let isRested = false;
    for (const via of vias) {
      const kind = via % KINDS;
      const number = Math.floor(via / KINDS);
      if (kind === CLOCKS_ADVANCED) isRested = true;
      if (kind === CLOCKS_ADVANCED || kind === LATE) continue;
      const transition = kind === LOST ? null : transitions[number]!;
      const action = transition?.action ?? actions[number]!;
      const isCopied = action.kind === DELIVER && kind === KEPT;
      steps.push({ action, transition, isCopied, isReply: kind === REPLY, isRested });
      isRested = false;
    }
    return { steps, isRested };
  }
}

/** Combines one integer of a state with its position, for hashing. Unordered messages all use the same position. */
export function partOf(number: number, place: number): number {
  return (Math.imul(place + 1, 0x9e3779b1 | 0) + number) | 0;
}

/** Two 32-bit mixing functions (constants from Wellons, "Prospecting for Hash Functions", 2018). */
export function mixHigh(number: number): number {
  let mixed = Math.imul(number ^ (number >>> 16), 0x7feb352d);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x846ca68b);
  return mixed ^ (mixed >>> 16);
}

export function mixLow(number: number): number {
  let mixed = Math.imul(number ^ (number >>> 17), 0xed5ad4bb | 0);
  mixed = Math.imul(mixed ^ (mixed >>> 11), 0xac4c1b51 | 0);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x31848bab);
  return mixed ^ (mixed >>> 14);
}
