import type { ObjectHistory } from '../object-history.ts';
import { ILLEGAL, type Transitions } from '../transitions.ts';
import { EntryList } from './entry-list.ts';
import { type Layout, layoutOf } from './layout.ts';
import { NO_READ, nextReads } from './lookahead.ts';
import { type QueueOrder, queueOrder } from './queue-order.ts';
import { type Blocked, type Search, type SearchVerdict, STATES_KEPT } from './search.ts';
import { earlierTwins } from './twins.ts';
import { Visited } from './visited.ts';
import { WordBlock } from './word-block.ts';
import { type ZobristKeys, zobristKeys } from './zobrist.ts';

/**
 * The types of choice on the search stack. When the search backtracks, it tries alternatives to live and crashed
 * operations, but never to reads.
 */
const READ = 0;
const LIVE = 1;
const CRASHED = 2;

/** The next phase of the search in the current configuration. */
type Phase = 'reads' | 'live' | 'crashed' | 'back';

/**
 * A depth-first search for a linearization (Wing & Gong 1993, with the visited set of Lowe 2017). In each
 * configuration, the search first linearizes all legal reads, which is safe because they do not change the state. Next,
 * the search tries the completed operations that were invoked before the first pending return, and then the operations
 * that never returned. If none of them succeeds, the search backtracks. The stack is an array, so long histories need
 * no recursion.
 */
export class DepthFirst implements Search {
  steps = 0;
  private readonly history: ObjectHistory;
  private readonly transitions: Transitions;
  private readonly list: EntryList;
  private readonly keys: ZobristKeys;
  private readonly visited: Visited;
  private readonly twins: Int32Array;
  private readonly queueOrder: QueueOrder | null;
  private readonly nextReads: Int32Array | null;
  private readonly layout: Layout;
  /** The number of crashed operations that took effect in each class. */
  private readonly used: Int32Array;
  /** The counts from `used`, packed into 32-bit words. */
  private readonly counters: Int32Array;

  // The stack of search choices. Each entry records the type of choice, the chosen operation or class, the previous
  // state and the pending return event.
  private depth = 0;
  private readonly choice: Int32Array;
  private readonly chosen: Int32Array;
  private readonly stateBefore: Int32Array;
  private readonly dueAt: Int32Array;

  // The current configuration: the state and a three-word hash of the linearized live operations.
  private state: number;
  private first = 0;
  private second = 0;
  private third = 0;

  private phase: Phase = 'reads';
  private entry: number;
  /** The position in the history of the first return event whose operation is not yet linearized. */
  private due = -1;
  private nextClass = 0;

  private deepest = -1;
  private deepestStates: number[] = [];

  constructor(history: ObjectHistory, transitions: Transitions) {
    this.history = history;
    this.transitions = transitions;
    const { operations, entries } = history;
    const block = new WordBlock(9 * operations + 2 * entries.length + 2);
    this.list = new EntryList(history, block);
    this.keys = zobristKeys(operations, block);
    this.twins = earlierTwins(history, block);
    this.queueOrder = queueOrder(history, transitions);
    this.nextReads = nextReads(history, transitions);
    this.layout = layoutOf(history);
    this.used = new Int32Array(this.layout.classes.length);
    this.counters = new Int32Array(this.layout.counterWords);
    this.visited = new Visited(this.layout.guards);
    this.choice = block.take(operations);
    this.chosen = block.take(operations);
    this.stateBefore = block.take(operations);
    this.dueAt = block.take(operations);
    this.state = transitions.initial;
    this.entry = this.list.next[this.list.end]!;
  }

  get bytes(): number {
    return this.visited.bytes + this.history.operations * 48;
  }

  run(steps: number): SearchVerdict {
    while (this.steps < steps) {
      if (this.phase === 'reads') {
        if (this.takeReads()) return 'linearizable';
      } else if (this.phase === 'live') this.tryLive();
      else if (this.phase === 'crashed') this.tryCrashed();
      else if (!this.takeBack()) return 'not-linearizable';
      this.steps += this.transitions.takeSteps() + this.visited.takeSteps();
    }
    return 'running';
  }

  blocked(): Blocked {
    const mayBeMore = this.deepestStates.length === STATES_KEPT;
    return { entry: this.deepest, states: this.deepestStates, mayBeMore, isEarliest: true };
  }

  /** Rejects the order just found, so that the next `run` looks for another. */
  reject(): void {
    this.phase = 'back';
  }

  order(): number[] {
    const order: number[] = [];
    const used = new Int32Array(this.used.length);
    for (let i = 0; i < this.depth; i++) {
      const chosen = this.chosen[i]!;
      order.push(this.choice[i] === CRASHED ? this.layout.classes[chosen]!.operations[used[chosen]!++]! : chosen);
    }
    return order;
  }

  /** Linearizes every legal read before the first pending return. Returns true if no returns remain. */
  private takeReads(): boolean {
    const { list, history, transitions, state } = this;
    const { entries, kind } = history;
    let entry = list.next[list.end]!;
    for (; entry !== list.end; entry = list.next[entry]!) {
      const operation = entries[entry]!;
      if (operation < 0) break;
      this.steps++;
      const itsKind = kind[operation]!;
      if (transitions.preserves[itsKind] === 0 || transitions.step(state, itsKind) === ILLEGAL) continue;
      this.push(READ, operation);
      this.flip(operation);
      entry = list.previous[entry]!;
      list.lift(operation);
    }
    if (entry === list.end) return true;
    this.due = entry;
    this.noteBlocked(entry);
    this.phase = 'live';
    this.entry = list.next[list.end]!;
    return false;
  }

  /** Linearizes the first live operation at or after `entry` that leads to a new configuration. */
  private tryLive(): void {
    const { list, history, transitions, state, due } = this;
    for (let entry = this.entry; entry !== due; entry = list.next[entry]!) {
      const operation = history.entries[entry]!;
      const kind = history.kind[operation]!;
      this.steps++;
      if (transitions.preserves[kind] === 1) continue;
      if (this.mustWait(operation)) continue;
      const next = transitions.step(state, kind);
      if (next === ILLEGAL || !this.hasFuture(next) || !this.enter(operation, next)) continue;
      this.push(LIVE, operation);
      list.lift(operation);
      this.state = next;
      this.phase = 'reads';
      return;
    }
    this.phase = 'crashed';
    this.nextClass = 0;
  }

  /** Returns true if another operation must be linearized first. */
  private mustWait(operation: number): boolean {
    const twin = this.twins[operation]!;
    if (twin >= 0 && !this.list.isLifted(twin)) return true;
    return this.queueOrder?.some(operation, (before) => !this.list.isLifted(before)) ?? false;
  }

  /** Linearizes a crashed operation from class `nextClass` or later, if it leads to a new configuration. */
  private tryCrashed(): void {
    const { layout, used, history, transitions, state, due } = this;
    for (let number = this.nextClass; number < layout.classes.length; number++) {
      const { kind, operations } = layout.classes[number]!;
      this.steps++;
      const operation = operations[used[number]!];
      if (operation === undefined || history.callAt[operation]! > due) continue;
      const next = transitions.step(state, kind);
      if (next === ILLEGAL || next === state || next === transitions.unread || !this.hasFuture(next)) continue;
      this.use(number, 1);
      if (!this.isNew(next)) {
        this.use(number, -1);
        continue;
      }
      this.push(CRASHED, number);
      this.state = next;
      this.phase = 'reads';
      return;
    }
    this.phase = 'back';
  }

  /** Returns true if a grow-only object can still reach the states that upcoming reads returned. */
  private hasFuture(state: number): boolean {
    const { list, history, transitions, nextReads, due } = this;
    if (nextReads === null) return true;
    const next = nextReads[due]!;
    if (next !== NO_READ && !transitions.mayBecome(state, history.kind[next]!)) return false;
    for (let entry = list.next[list.end]!; entry !== due; entry = list.next[entry]!) {
      const operation = history.entries[entry]!;
      const kind = history.kind[operation]!;
      this.steps++;
      if (transitions.preserves[kind] === 0 || operation === history.unforeseen) continue;
      if (!transitions.mayBecome(state, kind)) return false;
    }
    return true;
  }

  /** Backtracks to the last choice that has an alternative. Returns false if the search is exhausted. */
  private takeBack(): boolean {
    while (this.depth > 0) {
      this.depth--;
      const chosen = this.chosen[this.depth]!;
      const choice = this.choice[this.depth]!;
      if (choice === CRASHED) {
        this.use(chosen, -1);
        this.resume('crashed');
        this.nextClass = chosen + 1;
        return true;
      }
      this.list.putBack(chosen);
      this.flip(chosen);
      if (choice === READ) continue;
      this.resume('live');
      this.entry = this.list.next[this.history.callAt[chosen]!]!;
      return true;
    }
    return false;
  }

  private push(choice: number, chosen: number): void {
    this.choice[this.depth] = choice;
    this.chosen[this.depth] = chosen;
    this.stateBefore[this.depth] = this.state;
    this.dueAt[this.depth] = this.due;
    this.depth++;
  }

  private resume(phase: Phase): void {
    this.phase = phase;
    this.state = this.stateBefore[this.depth]!;
    this.due = this.dueAt[this.depth]!;
  }

  /** Adds an operation to the linearized set if the resulting configuration is new, and returns true if it was. */
  private enter(operation: number, state: number): boolean {
    this.flip(operation);
    if (this.isNew(state)) return true;
    this.flip(operation);
    return false;
  }

  private isNew(state: number): boolean {
    return this.visited.add(this.first, this.second, this.third, state, this.counters);
  }

  /** Increments or decrements the count of crashed operations that took effect in a class. */
  private use(number: number, change: number): void {
    this.used[number]! += change;
    this.counters[this.layout.counterWord[number]!]! += change << this.layout.counterShift[number]!;
  }

  private flip(operation: number): void {
    this.first ^= this.keys.first[operation]!;
    this.second ^= this.keys.second[operation]!;
    this.third ^= this.keys.third[operation]!;
  }

  private noteBlocked(due: number): void {
    if (due < this.deepest) return;
    if (due > this.deepest) {
      this.deepest = due;
      this.deepestStates = [];
    }
    if (this.deepestStates.length < STATES_KEPT && !this.deepestStates.includes(this.state)) {
      this.deepestStates.push(this.state);
    }
  }
}
