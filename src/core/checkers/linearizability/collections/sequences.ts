import { Column } from '../../../models/column.ts';
import type { Json } from '../../../models/model.ts';
import { ValueNumbers } from '../value-numbers.ts';
import { PairNumbers } from './pair-numbers.ts';

/** The ID of the empty sequence. */
export const EMPTY = 0;

/**
 * A table of interned sequences. Each sequence is stored as a shorter sequence plus a last value, so that common
 * prefixes are shared. Each sequence also has a jump pointer, which allows any prefix to be found in logarithmic time
 * (Myers, "An Applicative Random-Access Stack", 1983).
 */
export class Sequences {
  private readonly members = new ValueNumbers();
  /** Each sequence's prefix and last value. */
  private readonly parts = new PairNumbers();
  private readonly length = new Column(Int32Array);
  private readonly far = new Column(Int32Array);

  constructor() {
    this.parts.numberOf(-1, -1);
    this.length.push(0);
    this.far.push(EMPTY);
  }

  get bytes(): number {
    return this.parts.bytes + 8 * this.parts.length + this.members.bytes;
  }

  lengthOf(sequence: number): number {
    return this.length.at(sequence);
  }

  memberOf(value: Json): number {
    return this.members.numberOf(value);
  }

  /** Returns the sequence extended by one member. */
  with(sequence: number, member: number): number {
    const known = this.parts.length;
    const longer = this.parts.numberOf(sequence, member);
    if (longer < known) return longer;
    const far = this.far.at(sequence);
    const farther = this.far.at(far);
    const isAsFar = this.lengthOf(sequence) - this.lengthOf(far) === this.lengthOf(far) - this.lengthOf(farther);
    this.length.push(this.lengthOf(sequence) + 1);
    this.far.push(isAsFar ? farther : sequence);
    return longer;
  }

  of(values: readonly Json[]): number {
    return values.reduce<number>((sequence, value) => this.with(sequence, this.memberOf(value)), EMPTY);
  }

  /** Returns the prefix of the given length, or the whole sequence if it is shorter. */
  beginning(sequence: number, length: number): number {
    let found = sequence;
    while (this.lengthOf(found) > length) {
      const far = this.far.at(found);
      found = this.lengthOf(far) >= length ? far : this.parts.first.at(found);
    }
    return found;
  }

  /** Returns the last member of a nonempty sequence. */
  last(sequence: number): number {
    return this.parts.second.at(sequence);
  }

  /** Returns the values starting at index `from`. */
  valuesOf(sequence: number, from = 0): readonly Json[] {
    const values: Json[] = [];
    for (let rest = sequence; this.lengthOf(rest) > from; rest = this.parts.first.at(rest))
      values.push(this.members.valueOf(this.last(rest)));
    return values.reverse();
  }
}
