import { scramble } from '../hash-json.ts';
import type { CrashedPaths } from './crashed-paths.ts';
import type { Layout } from './layout.ts';
import type { OpenOperations } from './open-operations.ts';

/** The sentinel that is stored in place of a configuration's state once another configuration dominates it. */
export const DOMINATED = -1;

/** Flags returned by the quick comparison, which indicate which of two configurations may dominate the other. */
const EXISTING_MAY = 1;
const NEW_MAY = 2;

/**
 * The cost of computing the states that crashed operations can reach, expressed as an equivalent number of comparisons.
 */
const COMPARISONS_OF_PATHS = 12;

/**
 * A set of configurations, stored in one array, in which no configuration dominates another. Configuration A dominates
 * B if every continuation of B is also possible from A. This has three requirements:
 *   - A has the same state as B, or can reach it through crashed operations without using more of any class than B.
 *   - Every open read that is linearized in B is also linearized in A.
 *   - A has linearized the same open writes as B, or can do so because they are hidden (see Frontier).
 */
export class Configurations {
  /**
   * Holds `count` configurations, each of which takes `stride` words (see Layout). Dominated configurations are marked
   * but not removed.
   */
  words: Int32Array;
  count = 0;
  /** The number of comparisons so far. Slower work is counted as an equivalent number of comparisons. */
  comparisons = 0;
  private readonly layout: Layout;
  private readonly open: OpenOperations;
  private readonly paths: CrashedPaths | null;
  /**
   * The buckets of the hash table. Each bucket holds 1 + the index of the configuration that was added to it most
   * recently, and `chain` links that configuration to the previous one in the bucket.
   */
  private buckets = new Int32Array(64);
  private chain: Int32Array;

  /** @param paths the effects of crashed operations, or null if there are none */
  constructor(layout: Layout, open: OpenOperations, paths: CrashedPaths | null) {
    this.layout = layout;
    this.open = open;
    this.paths = paths;
    this.chain = new Int32Array(32);
    this.words = new Int32Array(32 * layout.stride);
  }

  get bytes(): number {
    return this.words.byteLength + this.chain.byteLength + this.buckets.byteLength;
  }

  clear(): void {
    if (this.count * 16 < this.buckets.length) this.forgetOneByOne();
    else this.buckets.fill(0);
    this.count = 0;
  }

  /** Adds a copy of the configuration at `source[from]` and returns its index, or returns -1 if it is dominated. */
  add(source: Int32Array, from: number): number {
    const { stride } = this.layout;
    const bucket = this.bucketOf(source, from);
    let last = 0;
    for (let link = this.buckets[bucket]!; link !== 0;) {
      const at = (link - 1) * stride;
      const before = this.chain[link - 1]!;
      this.comparisons++;
      const order = this.compare(source, from, at);
      if ((order & EXISTING_MAY) !== 0 && this.dominates(this.words, at, source, from)) return -1;
      if ((order & NEW_MAY) !== 0 && this.dominates(source, from, this.words, at)) {
        this.words[at] = DOMINATED;
        if (last === 0) this.buckets[bucket] = before;
        else this.chain[last - 1] = before;
        link = before;
        continue;
      }
      last = link;
      link = before;
    }
    return this.append(source, from, bucket);
  }

  private append(source: Int32Array, from: number, bucket: number): number {
    const { stride } = this.layout;
    if (this.count === this.chain.length) {
      this.grow();
      bucket = this.bucketOf(source, from);
    }
    const at = this.count * stride;
    for (let word = 0; word < stride; word++) this.words[at + word] = source[from + word]!;
    this.chain[this.count] = this.buckets[bucket]!;
    this.buckets[bucket] = this.count + 1;
    return this.count++;
  }

  private bucketOf(source: Int32Array, from: number): number {
    // If the history has crashed operations, a configuration can dominate one that has a different state, so the state
    // is left out of the hash.
    let hash = this.paths === null ? Math.imul(source[from]!, 0x9e3779b1) : 0;
    for (let word = 0; word < this.layout.slotWords; word++) {
      hash = scramble(hash ^ (source[from + 1 + word]! & this.open.bound[word]!));
    }
    return hash & (this.buckets.length - 1);
  }

  /** Uses cheap tests to determine which of two configurations may dominate the other. */
  private compare(source: Int32Array, from: number, at: number): number {
    const { words, paths } = this;
    let order = EXISTING_MAY | NEW_MAY;
    if (paths === null) {
      if (source[from] !== words[at]) return 0;
    } else {
      const { counters, guards } = this.layout;
      for (let word = 0; word < guards.length && order !== 0; word++) {
        const guard = guards[word]!;
        const left = words[at + counters + word]!;
        const right = source[from + counters + word]!;
        // If the subtrahend is the larger counter, the subtraction clears that counter's guard bit.
        if ((((right | guard) - left) & guard) !== guard) order &= ~EXISTING_MAY;
        if ((((left | guard) - right) & guard) !== guard) order &= ~NEW_MAY;
      }
      // Reaching a different state requires at least one more crashed operation.
      if (paths.countsAll && order === (EXISTING_MAY | NEW_MAY) && source[from] !== words[at]) return 0;
    }
    const { bound } = this.open;
    for (let word = 0; word < bound.length; word++) {
      if (((source[from + 1 + word]! ^ words[at + 1 + word]!) & bound[word]!) !== 0) return 0;
    }
    return order;
  }

  private dominates(left: Int32Array, leftAt: number, right: Int32Array, rightAt: number): boolean {
    if (!this.coversSlots(left, leftAt, right, rightAt)) return false;
    if (left[leftAt] === right[rightAt]) return true;
    this.comparisons += COMPARISONS_OF_PATHS;
    return this.paths!.lead(left, leftAt, right, rightAt);
  }

  private coversSlots(left: Int32Array, leftAt: number, right: Int32Array, rightAt: number): boolean {
    const { readers, overwriters } = this.open;
    const { hidden, slotWords } = this.layout;
    for (let word = 0; word < slotWords; word++) {
      const leftDone = left[leftAt + 1 + word]!;
      const rightDone = right[rightAt + 1 + word]!;
      const differs = (leftDone ^ rightDone) | right[rightAt + hidden + word]!;
      const missing =
        (~leftDone & rightDone & readers[word]!) | (~left[leftAt + hidden + word]! & differs & overwriters[word]!);
      if (missing !== 0) return false;
    }
    return true;
  }

  private grow(): void {
    const words = new Int32Array(this.words.length * 2);
    words.set(this.words);
    this.words = words;
    this.chain = new Int32Array(this.chain.length * 2);
    this.buckets = new Int32Array(this.buckets.length * 2);
    for (let number = 0; number < this.count; number++) {
      const at = number * this.layout.stride;
      if (words[at] === DOMINATED) continue;
      const bucket = this.bucketOf(words, at);
      this.chain[number] = this.buckets[bucket]!;
      this.buckets[bucket] = number + 1;
    }
  }

  private forgetOneByOne(): void {
    for (let number = 0; number < this.count; number++) {
      const at = number * this.layout.stride;
      if (this.words[at] !== DOMINATED) this.buckets[this.bucketOf(this.words, at)] = 0;
    }
  }
}
