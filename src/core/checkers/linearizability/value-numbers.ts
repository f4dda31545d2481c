import type { Json } from '../../models/model.ts';
import { Interner } from './interner.ts';

/** Non-negative integers below this limit are encoded directly. */
const SMALL = 2 ** 30;

/** Assigns the same ID to equal values. Small integers, which are the most common values, need no memory. */
export class ValueNumbers {
  private readonly others: Interner;

  constructor(hashOf?: (value: Json) => number) {
    this.others = new Interner(hashOf);
  }

  get bytes(): number {
    return this.others.bytes;
  }

  numberOf(value: Json): number {
    if (typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < SMALL) return 2 * value;
    return 2 * this.others.idOf(value) + 1;
  }

  valueOf(number: number): Json {
    return number % 2 === 0 ? number / 2 : this.others.values[(number - 1) / 2]!;
  }
}
