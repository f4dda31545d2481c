import { isEqual } from '../../core/sim/plain-data.ts';
import type { Track } from './tracks.ts';

/** A track that is still being recorded. The track is sent to the page as a plain object. */
export class Recording<T> implements Track<T> {
  readonly at: number[] = [];
  readonly values: T[] = [];

  /** Records that the track has the given value from this trace row onwards. Returns true if the value changed. */
  set(row: number, value: T): boolean {
    const last = this.values.length - 1;
    if (last >= 0 && isEqual(this.values[last], value)) return false;
    if (this.at[last] === row) this.values[last] = value;
    else {
      this.at.push(row);
      this.values.push(value);
    }
    return true;
  }
}

/** Assigns consecutive numbers to distinct values, so that each is stored once. */
export class Dictionary<T> {
  readonly values: T[] = [];
  private readonly numbers = new Map<string, number>();

  numberOf(key: string, value: T): number {
    return this.numbers.getOrInsertComputed(key, () => this.values.push(value) - 1);
  }
}
