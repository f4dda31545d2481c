import type { ObjectHistory } from '../object-history.ts';
import type { Transitions } from '../transitions.ts';
import { type CrashedClass, crashedClasses } from './crashed.ts';
import { Frontier } from './frontier.ts';
import type { Blocked, Search, SearchVerdict } from './search.ts';

/**
 * A frontier search that counts crashed operations only when necessary (counterexample-guided abstraction refinement,
 * Clarke et al. 2000). At first, each crashed operation may take effect any number of times. This over-approximation is
 * much cheaper to search, because only the state matters. If the over-approximation has no linearization, the history
 * has none either. If the order found uses some operations too often or before their calls, the search restarts and
 * counts the operations of those classes.
 */
export class Refinement implements Search {
  private readonly history: ObjectHistory;
  private readonly transitions: Transitions;
  private readonly classes: readonly CrashedClass[];
  private readonly keepOrder: boolean;
  /**
   * For each class of crashed operations, the value is 1 if each operation in the class may take effect at most once.
   */
  private readonly counted: Uint8Array;
  /** The class of each crashed operation. */
  private readonly classOf = new Map<number, number>();
  private search: Frontier;
  private stepsBefore = 0;
  private found: number[] | null = null;

  constructor(history: ObjectHistory, transitions: Transitions, keepOrder: boolean) {
    this.history = history;
    this.transitions = transitions;
    this.classes = crashedClasses(history);
    this.classes.forEach(({ operations }, number) => {
      for (const operation of operations) this.classOf.set(operation, number);
    });
    this.keepOrder = keepOrder;
    this.counted = new Uint8Array(this.classes.length);
    this.search = this.start();
  }

  get steps(): number {
    return this.stepsBefore + this.search.steps;
  }

  get bytes(): number {
    return this.search.bytes;
  }

  run(steps: number): SearchVerdict {
    while (this.steps < steps) {
      const verdict = this.search.run(steps - this.stepsBefore);
      if (verdict === 'running' || verdict === 'not-linearizable') return verdict;
      if (!this.counted.includes(0)) {
        this.found = this.search.order();
        return verdict;
      }
      // If crashed operations can repeat without limit, the object may have infinitely many states.
      if (verdict === 'gave-up') this.counted.fill(1);
      else if (this.holds(this.search.order()!)) return 'linearizable';
      this.stepsBefore += this.search.steps;
      this.search = this.start();
    }
    return 'running';
  }

  blocked(): Blocked {
    return this.search.blocked();
  }

  order(): number[] | null {
    return this.found;
  }

  private start(): Frontier {
    const { history, transitions, counted } = this;
    return new Frontier(history, transitions, this.keepOrder || counted.includes(0), counted.slice());
  }

  /**
   * Returns true if an order remains valid when each crashed operation is used at most once, in invocation order within
   * its class. If the order is not valid, the method starts counting the operations of the classes that were overused.
   */
  private holds(order: readonly number[]): boolean {
    const { history, counted, classes } = this;
    const used = new Int32Array(classes.length);
    const assigned: number[] = [];
    let last = order[0] ?? 0;
    const overused = new Set<number>();
    for (const operation of order) {
      const number = this.classOf.get(operation) ?? -1;
      const actual = number < 0 ? operation : classes[number]!.operations[used[number]!++];
      if (actual === undefined) overused.add(number);
      else if (history.callAt[actual]! > history.callAt[last]!) last = actual;
      // Every operation linearized so far must have been invoked before this one returns.
      if (history.callAt[last]! > history.returnAt[operation]!) overused.add(this.classOf.get(last)!);
      assigned.push(actual ?? operation);
    }
    for (const number of overused) counted[number] = 1;
    this.found = assigned;
    return overused.size === 0;
  }
}
