import { NEVER, type ObjectHistory } from '../object-history.ts';
import type { Transitions } from '../transitions.ts';
import { DepthFirst } from './depth-first.ts';
import { Refinement } from './refinement.ts';
import type { Blocked, Search } from './search.ts';

export type PortfolioVerdict = 'running' | 'linearizable' | 'not-linearizable' | 'out-of-memory';

/**
 * The length of a search's first turn, in steps per history event. This length is enough for a depth-first search that
 * rarely backtracks. The turn is shorter if there are crashed operations, because such a search either needs little
 * backtracking or needs far too much to finish.
 */
const FIRST_TURN = 40;
const FIRST_TURN_WITH_CRASHED = 10;
const LONGEST_FIRST_TURN = 2 ** 20;
const LONGEST_TURN = 2 ** 17;

/**
 * Runs two searches on one object in alternating turns. The depth-first search is faster at finding a linearization if
 * many exist, and the frontier search is faster at proving that none exists.
 */
export class SearchPortfolio {
  readonly history: ObjectHistory;
  readonly transitions: Transitions;
  private searches: Search[] = [];
  private waiting: (() => Search)[];
  private winner: Search | null = null;
  private turnLength: number;
  private stepsOfLosers = 0;

  constructor(history: ObjectHistory, transitions: Transitions, keepOrder: boolean) {
    this.history = history;
    this.transitions = transitions;
    this.waiting = [() => new DepthFirst(history, transitions), () => new Refinement(history, transitions, keepOrder)];
    const firstTurn = history.returnAt.includes(NEVER) ? FIRST_TURN_WITH_CRASHED : FIRST_TURN;
    this.turnLength = Math.min(LONGEST_FIRST_TURN, 1000 + firstTurn * history.entries.length);
  }

  get steps(): number {
    return this.searches.reduce((sum, search) => sum + search.steps, this.stepsOfLosers);
  }

  /** Gives each search one turn, using at most `budget` steps and `memory` bytes in total. */
  turn(budget: number, memory: number): PortfolioVerdict {
    let left = budget;
    for (const search of this.activeSearches()) {
      if (left <= 0) return 'running';
      const before = search.steps;
      const verdict = search.run(before + Math.min(left, this.turnLength));
      if (verdict === 'linearizable' || verdict === 'not-linearizable') return this.end(search, verdict);
      left -= search.steps - before;
      if (verdict === 'gave-up') this.drop(search);
    }
    this.turnLength = Math.min(LONGEST_TURN, this.turnLength * 2);
    return this.dropLarge(memory) ? 'running' : 'out-of-memory';
  }

  blocked(): Blocked {
    return this.winner!.blocked();
  }

  order(): number[] | null {
    return this.winner?.order() ?? null;
  }

  /** Releases the memory of the searches, and keeps only their step count. */
  release(): void {
    this.stepsOfLosers = this.steps;
    this.searches = [];
    this.waiting = [];
    this.winner = null;
  }

  /** Yields the running searches and then the waiting ones, which are started on demand. */
  private *activeSearches(): Generator<Search> {
    yield* [...this.searches];
    while (this.waiting.length > 0) {
      const search = this.waiting.shift()!();
      this.searches.push(search);
      yield search;
    }
  }

  private end(winner: Search, verdict: 'linearizable' | 'not-linearizable'): PortfolioVerdict {
    this.stepsOfLosers += this.searches.reduce((sum, search) => (search === winner ? sum : sum + search.steps), 0);
    this.searches = [winner];
    this.winner = winner;
    return verdict;
  }

  /** Drops the largest searches until the rest fit in memory. Returns false if none remain. */
  private dropLarge(memory: number): boolean {
    const total = () => this.searches.reduce((sum, search) => sum + search.bytes, this.transitions.bytes);
    while (this.searches.length > 0 && total() > memory) {
      this.drop(this.searches.reduce((left, right) => (right.bytes > left.bytes ? right : left)));
    }
    return this.searches.length > 0;
  }

  private drop(loser: Search): void {
    this.stepsOfLosers += loser.steps;
    this.searches = this.searches.filter((search) => search !== loser);
  }
}
