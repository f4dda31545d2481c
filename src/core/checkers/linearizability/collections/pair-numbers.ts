import { Column } from '../../../models/column.ts';
import { scramble } from '../hash-json.ts';

/** Assigns consecutive IDs, starting at 0, to distinct pairs of integers. Each pair takes 16 to 24 bytes. */
export class PairNumbers {
  readonly first = new Column(Int32Array);
  readonly second = new Column(Int32Array);
  /** A hash table whose slots hold a pair's ID + 1, or 0 if empty. */
  private table = new Int32Array(64);

  get length(): number {
    return this.first.length;
  }

  get bytes(): number {
    return 8 * this.length + this.table.byteLength;
  }

  numberOf(first: number, second: number): number {
    const mask = this.table.length - 1;
    let place = scramble(Math.imul(first, 0x9e3779b1) ^ second) & mask;
    for (let known = this.table[place]!; known !== 0; known = this.table[place]!) {
      if (this.first.at(known - 1) === first && this.second.at(known - 1) === second) return known - 1;
      place = (place + 1) & mask;
    }
    this.first.push(first);
    this.second.push(second);
    this.table[place] = this.length;
    if (2 * this.length > this.table.length) this.grow();
    return this.length - 1;
  }

  private grow(): void {
    const table = new Int32Array(2 * this.table.length);
    const mask = table.length - 1;
    for (let number = 0; number < this.length; number++) {
      let place = scramble(Math.imul(this.first.at(number), 0x9e3779b1) ^ this.second.at(number)) & mask;
      while (table[place] !== 0) place = (place + 1) & mask;
      table[place] = number + 1;
    }
    this.table = table;
  }
}
