/**
 * The number of cells in each hash table slot. A slot holds three hash words, the state ID + 1 (0 if the slot is
 * empty), and the index of the first counter record.
 */
const CELLS = 5;

/**
 * The set of visited configurations. A configuration consists of the linearized live operations, the state, and the
 * number of crashed operations used per class. Using fewer crashed operations never rules out a continuation. A
 * configuration therefore counts as visited if the set has one that differs only in having equal or lower counts. The
 * set is an open-addressing hash table, with each slot's counters chained in a second array.
 */
export class Visited {
  /** The guard bits of each counter word (see Layout). */
  private readonly guards: Int32Array;
  private cells = new Int32Array(256 * CELLS);
  private mask = 255;
  private size = 0;
  /**
   * The counter records, numbered from 1. Each record holds the index of the next record in its chain (or 0), followed
   * by the packed counters.
   */
  private counts: Int32Array;
  private last = 0;
  private comparisons = 0;

  constructor(guards: Int32Array) {
    this.guards = guards;
    this.counts = new Int32Array(256 * (guards.length + 1));
  }

  get bytes(): number {
    return this.cells.byteLength + this.counts.byteLength;
  }

  /**
   * Returns the cost of the comparisons since the last call, in search steps. Comparisons count towards the budget
   * because a chain of counter records can keep growing throughout the search.
   */
  takeSteps(): number {
    const steps = this.comparisons >> 3;
    this.comparisons &= 7;
    return steps;
  }

  /** Records a configuration and returns true if it is new. */
  add(first: number, second: number, third: number, state: number, counters: Int32Array): boolean {
    const { cells, mask } = this;
    let slot = (first ^ Math.imul(state, 0x9e3779b1)) & mask;
    for (let cell = slot * CELLS; cells[cell + 3] !== 0; cell = slot * CELLS) {
      if (
        cells[cell] === first &&
        cells[cell + 1] === second &&
        cells[cell + 2] === third &&
        cells[cell + 3] === state + 1
      ) {
        if (this.isKnown(cells[cell + 4]!, counters)) return false;
        cells[cell + 4] = this.addCounts(cells[cell + 4]!, counters);
        return true;
      }
      slot = (slot + 1) & mask;
    }
    this.place(slot, first, second, third, state + 1, this.addCounts(0, counters));
    if (++this.size * 2 > mask) this.grow();
    return true;
  }

  /** Returns true if some record in the chain has an equal or lower count for every class. */
  private isKnown(number: number, counters: Int32Array): boolean {
    const { counts, guards } = this;
    const stride = guards.length + 1;
    for (let known = number; known !== 0 || guards.length === 0; known = counts[known * stride]!) {
      this.comparisons++;
      let word = 0;
      for (; word < guards.length; word++) {
        const guard = guards[word]!;
        // If a recorded counter is larger than the current one, the subtraction clears that counter's guard bit.
        if ((((counters[word]! | guard) - counts[known * stride + 1 + word]!) & guard) !== guard) break;
      }
      if (word === guards.length) return true;
    }
    return false;
  }

  private addCounts(next: number, counters: Int32Array): number {
    if (counters.length === 0) return 0;
    const stride = counters.length + 1;
    const at = ++this.last * stride;
    if (at === this.counts.length) {
      const counts = new Int32Array(at * 2);
      counts.set(this.counts);
      this.counts = counts;
    }
    this.counts[at] = next;
    this.counts.set(counters, at + 1);
    return this.last;
  }

  private place(slot: number, first: number, second: number, third: number, mark: number, counts: number): void {
    const cell = slot * CELLS;
    this.cells[cell] = first;
    this.cells[cell + 1] = second;
    this.cells[cell + 2] = third;
    this.cells[cell + 3] = mark;
    this.cells[cell + 4] = counts;
  }

  private grow(): void {
    const old = this.cells;
    this.mask = this.mask * 2 + 1;
    this.cells = new Int32Array((this.mask + 1) * CELLS);
    for (let cell = 0; cell < old.length; cell += CELLS) {
      const mark = old[cell + 3]!;
      if (mark === 0) continue;
      let slot = (old[cell]! ^ Math.imul(mark - 1, 0x9e3779b1)) & this.mask;
      while (this.cells[slot * CELLS + 3] !== 0) slot = (slot + 1) & this.mask;
      this.place(slot, old[cell]!, old[cell + 1]!, old[cell + 2]!, mark, old[cell + 4]!);
    }
  }
}
