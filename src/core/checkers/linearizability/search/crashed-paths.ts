import { scramble } from '../hash-json.ts';
import { ILLEGAL, type Transitions } from '../transitions.ts';
import type { Layout } from './layout.ts';

/**
 * The maximum number of path endpoints that may be reached from one starting state. Above this limit, the search gives
 * up to save memory.
 */
const MOST_ENDS = 5_000;

/**
 * These limits apply when crashed operations may repeat any number of times. If an object, such as a queue, has many
 * more states than there are operation classes, it is assumed to have infinitely many states.
 */
const STATES_OF_CLASS = 2;
const STATES_OF_ANY = 16;

/**
 * A state that is reachable through crashed operations alone, together with the counts of the crashed operations used
 * to reach it.
 */
export interface PathEnd {
  readonly state: number;
  readonly counters: Int32Array;
  /** The last operation on the path, and the endpoint of the path without that operation (null if there is none). */
  readonly operation: number;
  readonly before: PathEnd | null;
  /** True if an operation on the path overwrites the state. */
  readonly overwrites: boolean;
}

const NONE: ReadonlyMap<number, readonly PathEnd[]> = new Map();

interface Start {
  readonly state: number;
  readonly counters: Int32Array;
  /**
   * The path endpoints, keyed by state. This field is null if they have not been computed since the last crashed
   * operation was invoked.
   */
  targets: Map<number, readonly PathEnd[]> | null;
}

/**
 * Computes the paths, or sequences of crashed operations, that can occur between two other operations. A configuration
 * can still follow a path later, so the resulting states need not be stored as separate configurations. Paths are
 * cached, because they depend only on the state and on the crashed operations already used.
 */
export class CrashedPaths {
  /** The number of steps spent computing paths. */
  steps = 0;
  /** True if the number of path endpoints exceeded the limit, in which case some paths are missing. */
  overflowed = false;
  /** True if every crashed operation is limited to taking effect at most once. */
  readonly countsAll: boolean;
  private readonly counted: Uint8Array;
  private readonly layout: Layout;
  private readonly transitions: Transitions;
  /** The number of crashed operations invoked so far in each class. */
  private readonly available: Int32Array;
  private readonly starts = new Map<number, Start[]>();
  private ends = 0;

  /**
   * @param counted for each class, 1 if its operations take effect at most once, or 0 if they can repeat without limit
   */
  constructor(layout: Layout, transitions: Transitions, counted: Uint8Array) {
    this.counted = counted;
    this.countsAll = !counted.includes(0);
    this.layout = layout;
    this.transitions = transitions;
    this.available = new Int32Array(layout.classes.length);
  }

  get bytes(): number {
    return this.ends * (120 + 4 * this.layout.counterWords);
  }

  /** Records that one more crashed operation of the given class has been invoked. */
  called(number: number): void {
    this.available[number]!++;
    this.starts.clear();
    this.ends = 0;
  }

  /**
   * Returns the states that crashed operations can reach from the configuration at `words[at]`, together with the
   * minimal paths to each state.
   */
  targets(words: Int32Array, at: number): ReadonlyMap<number, readonly PathEnd[]> {
    const start = this.startOf(words, at);
    if (this.overflowed) return start.targets ?? NONE;
    start.targets ??= this.explore(start);
    return start.targets;
  }

  /**
   * Returns true if crashed operations can take the first configuration to the state of the second, without exceeding
   * the usage counters of the second.
   */
  lead(from: Int32Array, fromAt: number, to: Int32Array, toAt: number): boolean {
    const ends = this.targets(from, fromAt).get(to[toAt]!);
    const first = toAt + this.layout.counters;
    return ends?.some(({ counters }) => this.atMost(counters, 0, to, first)) ?? false;
  }

  /** Returns true if no counter on the left exceeds the corresponding counter on the right. */
  atMost(left: Int32Array, leftAt: number, right: Int32Array, rightAt: number): boolean {
    const { guards } = this.layout;
    for (let word = 0; word < guards.length; word++) {
      const guard = guards[word]!;
      // If a counter in `left` is larger than its counterpart in `right`, the subtraction clears that counter's guard
      // bit.
      if ((((right[rightAt + word]! | guard) - left[leftAt + word]!) & guard) !== guard) return false;
    }
    return true;
  }

  private get mostStates(): number {
    return STATES_OF_ANY + STATES_OF_CLASS * this.layout.classes.length;
  }

  private startOf(words: Int32Array, at: number): Start {
    const { counterWords } = this.layout;
    const first = at + this.layout.counters;
    let hash = words[at]!;
    for (let word = 0; word < counterWords; word++) hash = scramble(hash) ^ words[first + word]!;
    const bucket = this.starts.get(hash);
    const known = bucket?.find(({ state, counters }) => {
      return state === words[at] && counters.every((counter, word) => counter === words[first + word]);
    });
    if (known !== undefined) return known;
    const start = { state: words[at]!, counters: words.slice(first, first + counterWords), targets: null };
    if (bucket === undefined) this.starts.set(hash, [start]);
    else bucket.push(start);
    this.ends++;
    return start;
  }

  private explore({ state, counters }: Start): Map<number, readonly PathEnd[]> {
    const found = new Map<number, PathEnd[]>();
    const queue: PathEnd[] = [];
    // Explore paths that overwrite the state first, because they may hide the effects of more operations than other
    // paths to the same state do.
    for (const which of ['replacing', 'bound'] as const) {
      this.extend(state, counters, null, state, which, found, queue);
      this.follow(state, found, queue);
    }
    return found;
  }

  /** Extends the paths in the queue, including paths that are added along the way, until the queue is empty. */
  private follow(root: number, found: Map<number, PathEnd[]>, queue: PathEnd[]): void {
    for (let next = 0; next < queue.length && !this.overflowed; next++) {
      const end = queue[next]!;
      // This endpoint may have been replaced by an endpoint that uses fewer operations.
      if (found.get(end.state)!.includes(end)) this.extend(end.state, end.counters, end, root, 'bound', found, queue);
    }
    queue.length = 0;
  }

  /**
   * Adds every path endpoint that one more crashed operation can reach from the given state. An overwriting operation
   * is applied only at the start of a path, because it would erase the effects of all earlier operations on the path.
   */
  private extend(
    state: number,
    counters: Int32Array,
    before: PathEnd | null,
    root: number,
    which: 'replacing' | 'bound',
    found: Map<number, PathEnd[]>,
    queue: PathEnd[],
  ): void {
    const { classes, counterWord, counterShift, counterMask } = this.layout;
    for (let number = 0; number < classes.length; number++) {
      const { kind, operations } = classes[number]!;
      const word = counterWord[number]!;
      const shift = counterShift[number]!;
      const used = (counters[word]! >>> shift) & counterMask[number]!;
      if (used >= this.available[number]!) continue;
      const replaces = this.transitions.overwrites[kind] === 1;
      if (replaces !== (which === 'replacing')) continue;
      this.steps++;
      const next = this.transitions.step(state, kind);
      if (next === ILLEGAL || next === state || next === root) continue;
      // Skip states that no read observes, because they do not allow any additional operation to be linearized.
      if (next === this.transitions.unread) continue;
      const use = this.counted[number]! << shift;
      counters[word]! += use;
      if (this.isWorthIt(next, counters, found)) {
        const overwrites = replaces || (before?.overwrites ?? false);
        const end = { state: next, counters: counters.slice(), operation: operations[used]!, before, overwrites };
        this.insert(end, found, queue);
      }
      counters[word]! -= use;
    }
  }

  /** Returns true unless an existing path reaches this state with a subset of the same operations. */
  private isWorthIt(state: number, counters: Int32Array, found: Map<number, PathEnd[]>): boolean {
    const ends = found.get(state);
    if (ends === undefined) return true;
    for (const end of ends) {
      if (this.atMost(end.counters, 0, counters, 0)) return false;
    }
    return true;
  }

  private insert(end: PathEnd, found: Map<number, PathEnd[]>, queue: PathEnd[]): void {
    const ends = found.get(end.state);
    if (ends === undefined) found.set(end.state, [end]);
    else if (ends.some(({ counters }) => this.atMost(end.counters, 0, counters, 0))) {
      const kept = ends.filter(({ counters }) => !this.atMost(end.counters, 0, counters, 0));
      found.set(end.state, [...kept, end]);
    } else ends.push(end);
    if (queue.length >= MOST_ENDS || (!this.countsAll && found.size > this.mostStates)) {
      this.overflowed = true;
      return;
    }
    queue.push(end);
    this.ends++;
  }
}
