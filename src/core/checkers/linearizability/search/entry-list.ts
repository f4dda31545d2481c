import { NEVER, type ObjectHistory } from '../object-history.ts';
import type { WordBlock } from './word-block.ts';

/**
 * An array-based doubly linked list that holds the call and return events of the live operations that are not yet
 * linearized. An operation can be removed and restored in constant time (Wing & Gong 1993, with Knuth's technique for
 * restoring list nodes). `end` is the sentinel at both ends of the list.
 */
export class EntryList {
  readonly end: number;
  readonly next: Int32Array;
  readonly previous: Int32Array;
  private readonly history: ObjectHistory;
  private readonly lifted: Int32Array;

  /**
   * Allocates the list from `block`. The list needs two words per call or return, one word per operation and two
   * additional words.
   */
  constructor(history: ObjectHistory, block: WordBlock) {
    this.history = history;
    this.end = history.entries.length;
    this.next = block.take(this.end + 1);
    this.previous = block.take(this.end + 1);
    this.lifted = block.take(history.operations);
    let last = this.end;
    for (let entry = 0; entry < this.end; entry++) {
      const operation = history.entries[entry]!;
      if (operation >= 0 && history.returnAt[operation] === NEVER) continue;
      this.next[last] = entry;
      this.previous[entry] = last;
      last = entry;
    }
    this.next[last] = this.end;
    this.previous[this.end] = last;
  }

  isLifted(operation: number): boolean {
    return this.lifted[operation] === 1;
  }

  lift(operation: number): void {
    const { next, previous, history } = this;
    const call = history.callAt[operation]!;
    const end = history.returnAt[operation]!;
    this.lifted[operation] = 1;
    next[previous[call]!] = next[call]!;
    previous[next[call]!] = previous[call]!;
    next[previous[end]!] = next[end]!;
    previous[next[end]!] = previous[end]!;
  }

  /** Restores the most recently removed operation. */
  putBack(operation: number): void {
    const { next, previous, history } = this;
    const call = history.callAt[operation]!;
    const end = history.returnAt[operation]!;
    this.lifted[operation] = 0;
    next[previous[end]!] = end;
    previous[next[end]!] = end;
    next[previous[call]!] = call;
    previous[next[call]!] = call;
  }
}
