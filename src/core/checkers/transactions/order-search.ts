import { cyclicComponents } from './components.ts';
import { type Digraph, REALTIME } from './digraph.ts';
import type { Events } from './events.ts';
import { eachStep } from './outcomes.ts';
import { type Mismatch, type Repair, Replay } from './replay.ts';
import { type AddedEdge, TopologicalOrder } from './topological-order.ts';
import { type TransactionLog, WRITE } from './transaction-log.ts';

/** A step of this search takes much longer than one of the search for cycles, which has the same budget. */
const STEP_COST = 10;

/** Each further event that is explained restores this much of the budget, so that length alone does not exhaust it. */
const REFUND_PER_EVENT = 10_000;

/** If no order exists, the result has the mismatches that cannot all be repaired. */
export type OrderResult = 'found' | 'out-of-budget' | readonly Mismatch[];

/**
 * Searches for an order of events that respects the dependencies of these kinds and explains every read. Those
 * dependencies must leave the events without a cycle.
 */
export function findOrder(
  log: TransactionLog,
  committed: Uint8Array,
  events: Events,
  kinds: number,
  budget: number,
): OrderResult {
  const search = (predecessors: Digraph): OrderResult =>
    new OrderSearch(log, committed, events, predecessors).run(budget);
  // Most stores commit writes in real-time order even if their reads are stale, and such an order is much easier to find.
  if ((kinds & REALTIME) === 0) {
    const inTime = events.predecessors(kinds, timelineOfWriters(log, committed));
    if (cyclicComponents(inTime, kinds | REALTIME).length === 0 && search(inTime) === 'found') return 'found';
  }
  return search(events.predecessors(kinds, []));
}

function timelineOfWriters(log: TransactionLog, committed: Uint8Array): readonly number[] {
  const writers = new Set<number>();
  eachStep(log, committed, WRITE, (transaction) => writers.add(transaction));
  const timeline = Array.from({ length: log.orders }, (_, place) => log.order.at(place));
  return timeline.filter((entry) => writers.has(entry < 0 ? -1 - entry : entry));
}

/** The assumption that the first repair of a mismatch is right. */
interface Guess {
  readonly number: number;
  readonly mismatch: Mismatch;
  isWrong: boolean;
}

/** A repair that is necessary if all of its guesses are right. */
class Deduction implements AddedEdge {
  readonly from: number;
  readonly to: number;
  readonly mismatch: Mismatch;
  readonly guesses: readonly Guess[];
  /** The cycle that ruled out the other repair. */
  readonly causes: readonly Deduction[];

  constructor([from, to]: Repair, mismatch: Mismatch, guesses: readonly Guess[], causes: readonly Deduction[]) {
    this.from = from;
    this.to = to;
    this.mismatch = mismatch;
    this.guesses = guesses;
    this.causes = causes;
  }

  isWithdrawn(): boolean {
    return this.guesses.some(({ isWrong }) => isWrong);
  }
}

/**
 * Replays the transactions in the order of their responses, and repairs each mismatch. If a repair closes a cycle, only
 * the latest guess behind that cycle is reversed, so the work on unrelated parts of the history is kept.
 */
class OrderSearch {
  private readonly order: TopologicalOrder<Deduction>;
  private readonly replay: Replay;
  private guesses = 0;

  constructor(log: TransactionLog, committed: Uint8Array, events: Events, predecessors: Digraph) {
    this.order = new TopologicalOrder(predecessors, commitsByResponse(log, events));
    this.replay = new Replay(log, committed, events, this.order.positionOf);
  }

  run(budget: number): OrderResult {
    const { order, replay } = this;
    let furthest = 0;
    let limit = budget;
    while (replay.position < order.nodes.length) {
      const mismatch = replay.execute(order.nodes[replay.position]!);
      if (mismatch === null) continue;
      const spent = order.steps * STEP_COST;
      if (replay.position > furthest) {
        limit = Math.min(limit + REFUND_PER_EVENT * (replay.position - furthest), spent + budget);
        furthest = replay.position;
      }
      if (spent > limit) return 'out-of-budget';
      const contradiction = this.repair(mismatch);
      if (contradiction !== null) return mismatchesBehind(contradiction);
    }
    return 'found';
  }

  /** Changes the order and returns null, or returns a cycle that depends on no guess. */
  private repair(mismatch: Mismatch): readonly Deduction[] | null {
    let cycle = this.add(this.firstRepairOf(mismatch));
    while (cycle !== null) {
      const guesses = guessesBehind(cycle);
      const latest = guesses.sort((left, right) => left.number - right.number).pop();
      if (latest === undefined) return cycle;
      latest.isWrong = true;
      cycle = this.add(new Deduction(latest.mismatch.repairs[1], latest.mismatch, guesses, cycle));
    }
    return null;
  }

  /** The first repair is a guess, unless the second would close a cycle. */
  private firstRepairOf(mismatch: Mismatch): Deduction {
    const [first, second] = mismatch.repairs;
    const cycle = this.order.cycleWith(new Deduction(second, mismatch, [], []));
    if (cycle !== null) return new Deduction(first, mismatch, guessesBehind(cycle), cycle);
    return new Deduction(first, mismatch, [{ number: this.guesses++, mismatch, isWrong: false }], []);
  }

  private add(deduction: Deduction): readonly Deduction[] | null {
    const firstMoved = this.order.positionOf[deduction.to]!;
    const cycle = this.order.add(deduction);
    if (cycle === null) this.replay.rewind(firstMoved);
    return cycle;
  }
}

function* commitsByResponse(log: TransactionLog, events: Events): Generator<number> {
  for (let place = 0; place < log.orders; place++) {
    const entry = log.order.at(place);
    if (entry < 0) yield events.commitOf(-1 - entry);
  }
}

function guessesBehind(cycle: readonly Deduction[]): Guess[] {
  return [...new Set(cycle.flatMap(({ guesses }) => guesses))];
}

function mismatchesBehind(cycle: readonly Deduction[]): readonly Mismatch[] {
  const deductions = new Set(cycle);
  for (const { causes } of deductions) for (const cause of causes) deductions.add(cause);
  return Array.from(deductions, ({ mismatch }) => mismatch);
}
