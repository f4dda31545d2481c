import { Column } from '../../../models/column.ts';
import { isArray } from '../../../models/json.ts';
import type { Json } from '../../../models/model.ts';
import { scramble } from '../hash-json.ts';
import type { Kind } from '../kinds.ts';
import { ILLEGAL, type States } from '../states.ts';
import { ValueNumbers } from '../value-numbers.ts';

/** A three-word hash that identifies a set (see ZobristKeys). */
type Name = readonly [number, number, number];

/** The value of `base` that indicates that a set was not derived from another set. */
const NO_SET = -1;

/** The memory limit, in bytes, for cached subset tests. */
const NOTES = 2 ** 25;

/** The result of a read, together with a cache that records which known sets are subsets of that result. */
interface Answer {
  readonly members: Int32Array;
  /** For each known set: 1 if it is a subset of `members`, 2 if it is not, and 0 if it has not been tested. */
  notes: Uint8Array;
}

/**
 * Represents the states of a large set compactly. Each state stores only the member that it adds to an earlier state.
 */
export class LongSet implements States {
  steps = 0;
  readonly initial: number;
  private readonly kinds: readonly Kind[];
  private readonly members = new ValueNumbers();
  private readonly names = [new Column(Int32Array), new Column(Int32Array), new Column(Int32Array)] as const;
  /**
   * For each set, the set that it was derived from and the member that was added. For a set that a read returned, these
   * columns hold NO_SET and the read's operation kind instead.
   */
  private readonly base = new Column(Int32Array);
  private readonly added = new Column(Int32Array);
  private table = new Int32Array(64);
  /** A cache of read results, keyed by operation kind and ordered from least to most recently used. */
  private readonly answers = new Map<number, Answer>();
  private readonly returnedSets = new Map<number, number>();

  constructor(initial: readonly Json[], kinds: readonly Kind[]) {
    this.kinds = kinds;
    this.initial = initial.reduce<number>(
      (set, value) => this.with(set, this.members.numberOf(value)),
      this.numberOf([0, 0, 0], NO_SET, NO_SET),
    );
  }

  get bytes(): number {
    return 20 * this.base.length + this.table.byteLength + this.members.bytes;
  }

  step(state: number, kind: number): number {
    this.steps += 2;
    const { operation, expectation, preserves, isRepeated } = this.kinds[kind]!;
    // An addition never fails.
    if (expectation === 'refused') return ILLEGAL;
    if (preserves) return expectation === 'done' || this.returnedSet(kind) === state ? state : ILLEGAL;
    const member = this.members.numberOf((operation.value ?? null) as Json);
    return (isRepeated || this.initial !== 0) && this.has(state, member) ? state : this.with(state, member);
  }

  mayBecome(state: number, kind: number): boolean {
    this.steps++;
    const answer = this.answerOf(kind);
    if (answer === null) return false;
    if (answer.notes.length < this.base.length) {
      const notes = new Uint8Array(2 * this.base.length);
      notes.set(answer.notes);
      answer.notes = notes;
    }
    const { members, notes } = answer;
    let set = state;
    for (; notes[set] === 0 && this.base.at(set) !== NO_SET; set = this.base.at(set)) {
      this.steps++;
      if (!includes(members, this.added.at(set))) break;
    }
    const found = notes[set]! || (this.base.at(set) === NO_SET && this.isPart(set, members) ? 1 : 2);
    for (let each = state; each !== set; each = this.base.at(each)) notes[each] = found;
    notes[set] = found;
    return found === 1;
  }

  canLeadTo(kind: number, state: number): boolean {
    return this.has(state, this.members.numberOf((this.kinds[kind]!.operation.value ?? null) as Json));
  }

  valueOf(state: number): Json {
    const values: Json[] = [];
    let set = state;
    for (; this.base.at(set) !== NO_SET; set = this.base.at(set)) values.push(this.members.valueOf(this.added.at(set)));
    const kind = this.added.at(set);
    return [...(kind === NO_SET ? [] : (this.kinds[kind]!.returned as readonly Json[])), ...values.reverse()];
  }

  private has(state: number, member: number): boolean {
    let set = state;
    for (; this.base.at(set) !== NO_SET; set = this.base.at(set)) {
      this.steps++;
      if (this.added.at(set) === member) return true;
    }
    const kind = this.added.at(set);
    return kind !== NO_SET && includes(this.answerOf(kind)!.members, member);
  }

  /** Returns true if the given set, which must not be derived from another set, is a subset of `members`. */
  private isPart(set: number, members: Int32Array): boolean {
    const kind = this.added.at(set);
    return kind === NO_SET || this.answerOf(kind)!.members.every((member) => includes(members, member));
  }

  private with(set: number, member: number): number {
    const [first, second, third] = this.names;
    return this.numberOf(
      [
        first.at(set) ^ scramble(member ^ 0x2545f491),
        second.at(set) ^ scramble(member ^ 0x6c078965),
        third.at(set) ^ scramble(Math.imul(member, 0x9e3779b1) ^ 0x3c6ef372),
      ],
      set,
      member,
    );
  }

  /** Returns the ID of the set that a read returned, or ILLEGAL if the result is not a set. */
  private returnedSet(kind: number): number {
    const known = this.returnedSets.get(kind);
    if (known !== undefined) return known;
    const answer = this.answerOf(kind);
    const name = [0, 0, 0] as [number, number, number];
    for (const member of answer?.members ?? []) {
      name[0] ^= scramble(member ^ 0x2545f491);
      name[1] ^= scramble(member ^ 0x6c078965);
      name[2] ^= scramble(Math.imul(member, 0x9e3779b1) ^ 0x3c6ef372);
    }
    const set = answer === null ? ILLEGAL : this.numberOf(name, NO_SET, kind);
    this.returnedSets.set(kind, set);
    return set;
  }

  private answerOf(kind: number): Answer | null {
    const { returned } = this.kinds[kind]!;
    if (!isArray(returned)) return null;
    let answer = this.answers.get(kind);
    if (answer === undefined) {
      this.steps += returned.length;
      answer = {
        members: Int32Array.from(returned, (value) => this.members.numberOf(value)).sort(),
        notes: new Uint8Array(0),
      };
    } else this.answers.delete(kind);
    // Evict the least recently used results until the cache fits.
    this.answers.set(kind, answer);
    const most = Math.max(4, NOTES / (this.base.length + 4 * returned.length));
    for (const oldest of this.answers.keys()) {
      if (this.answers.size <= most) break;
      this.answers.delete(oldest);
    }
    return answer;
  }

  private numberOf(name: Name, base: number, added: number): number {
    const { names, table } = this;
    const mask = table.length - 1;
    let place = name[0] & mask;
    for (let known = table[place]!; known !== 0; known = table[place]!) {
      if (names.every((column, word) => column.at(known - 1) === name[word])) return known - 1;
      place = (place + 1) & mask;
    }
    names.forEach((column, word) => {
      column.push(name[word]!);
    });
    this.base.push(base);
    this.added.push(added);
    table[place] = this.base.length;
    if (2 * this.base.length > table.length) this.grow();
    return this.base.length - 1;
  }

  private grow(): void {
    const table = new Int32Array(2 * this.table.length);
    const mask = table.length - 1;
    for (let set = 0; set < this.base.length; set++) {
      let place = this.names[0].at(set) & mask;
      while (table[place] !== 0) place = (place + 1) & mask;
      table[place] = set + 1;
    }
    this.table = table;
  }
}

/** Searches a sorted array for a number. */
function includes(numbers: Int32Array, wanted: number): boolean {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (numbers[middle]! < wanted) low = middle + 1;
    else high = middle;
  }
  return numbers[low] === wanted;
}
