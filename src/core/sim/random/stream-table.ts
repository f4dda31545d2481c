import type { RollingHash } from '../hash.ts';

/** The number of values in one stream's state: three fractions and a carry. */
export const WIDTH = 4;

/** The number of hexadecimal digits in the hash that seeds a stream. */
const DIGITS = 16;

/**
 * Stores many random streams in one block of memory. The table is used for network links, because there can be
 * thousands of links and each one is used rarely. The generator is alea (Baagøe) and produces the same numbers as
 * `randomStream`, but each stream occupies half a cache line and needs no closure.
 */
export class StreamTable {
  readonly states: Float64Array;
  /** The seed characters of the two streams being initialized. */
  private readonly keys = new Uint8Array(2 * DIGITS);

  constructor(streams: number) {
    this.states = new Float64Array(WIDTH * streams);
  }

  /**
   * Seeds two streams from the hashes of their `seed/name` strings. Each seeding step depends on the previous step, so
   * interleaving two streams lets the CPU work on both in parallel.
   */
  open(one: number, hashOfOne: RollingHash, other: number, hashOfOther: RollingHash): void {
    const { states, keys } = this;
    hashOfOne.writeDigits(keys, 0);
    hashOfOther.writeDigits(keys, DIGITS);
    let mashOfOne = MASH_OF_BLANKS;
    let mashOfOther = MASH_OF_BLANKS;
    for (let part = 0; part < 3; part += 1) {
      for (let index = 0; index < DIGITS; index += 1) {
        mashOfOne = mashed(mashOfOne, keys[index]!);
        mashOfOther = mashed(mashOfOther, keys[DIGITS + index]!);
      }
      states[WIDTH * one + part] = fractionOf(part, mashOfOne);
      states[WIDTH * other + part] = fractionOf(part, mashOfOther);
    }
    states[WIDTH * one + 3] = 1;
    states[WIDTH * other + 3] = 1;
  }

  /** Returns a uniform 32-bit random number in [0, 1). */
  draw(stream: number): number {
    const { states } = this;
    const at = WIDTH * stream;
    const next = 2091639 * states[at]! + states[at + 3]! * STEP;
    const carry = next | 0;
    const drawn = next - carry;
    states[at] = states[at + 1]!;
    states[at + 1] = states[at + 2]!;
    states[at + 2] = drawn;
    states[at + 3] = carry;
    return drawn;
  }

  /**
   * Draws two values and stores them in `states`, at index `WIDTH * stream + 1` and the next index. The values are not
   * returned, because V8 allocates a heap number for a returned float.
   */
  drawTwo(stream: number): void {
    const { states } = this;
    const at = WIDTH * stream;
    const first = 2091639 * states[at]! + states[at + 3]! * STEP;
    const carry = first | 0;
    const second = 2091639 * states[at + 1]! + carry * STEP;
    states[at] = states[at + 2]!;
    states[at + 1] = first - carry;
    states[at + 3] = second | 0;
    states[at + 2] = second - states[at + 3]!;
  }
}

const STEP = 2 ** -32;
const TWO_TO_32 = 2 ** 32;

/**
 * Adds one character to the string hash of the Alea generator. Alea truncates with `>>> 0`, but the value is always
 * below 2³², so `floor` gives the same result. `floor` is a third faster because it avoids conversions between floats
 * and integers.
 */
function mashed(before: number, character: number): number {
  const sum = before + character;
  const first = 0.02519603282416938 * sum;
  const whole = Math.floor(first);
  const second = (first - whole) * whole;
  const rest = Math.floor(second);
  return rest + (second - rest) * TWO_TO_32;
}

/**
 * Returns the state of Alea's string hash after `count` space characters. Alea initializes each of its three state
 * fractions by hashing one space character, before it mixes in the seed.
 */
function mashOfBlanks(count: number): number {
  let mash = 0xefc8249d;
  for (let blank = 0; blank < count; blank += 1) mash = mashed(mash, 0x20);
  return mash;
}

/**
 * The generator's state fractions and hash state before the seed is mixed in. These initial values are the same for
 * every stream.
 */
const BLANK_FRACTIONS: readonly number[] = [1, 2, 3].map((count) => (mashOfBlanks(count) >>> 0) * STEP);
const MASH_OF_BLANKS = mashOfBlanks(3);

/** Returns an initial fraction with the seed mixed in. */
function fractionOf(part: number, mash: number): number {
  const fraction = BLANK_FRACTIONS[part]! - (mash >>> 0) * STEP;
  return fraction < 0 ? fraction + 1 : fraction;
}
