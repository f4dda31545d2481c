import { WordBlock } from './word-block.ts';

/**
 * Keys for hashing a set of operations, so that adding or removing an operation costs three XORs (Zobrist 1970). The
 * hash has 96 bits, so the probability of any collision among a million sets is about 10⁻¹⁷.
 */
export interface ZobristKeys {
  readonly first: Int32Array;
  readonly second: Int32Array;
  readonly third: Int32Array;
}

/**
 * Returns fixed keys for operations 0 to `count - 1`, so that searches are deterministic. Each key takes three words.
 */
export function zobristKeys(count: number, block = new WordBlock(3 * count)): ZobristKeys {
  const keys = { first: block.take(count), second: block.take(count), third: block.take(count) };
  // The keys come from the Xorshift128 generator (Marsaglia 2003), which is random enough for hashing and produces the
  // same values on every platform.
  let x = 0x075bcd15;
  let y = 0x159a55e5;
  let z = 0x1f123bb5;
  let w = 0x05491333;
  const draw = () => {
    const t = x ^ (x << 11);
    x = y;
    y = z;
    z = w;
    w = w ^ (w >>> 19) ^ t ^ (t >>> 8);
    return w;
  };
  for (let i = 0; i < count; i++) {
    keys.first[i] = draw();
    keys.second[i] = draw();
    keys.third[i] = draw();
  }
  return keys;
}
