import { NEVER, type ObjectHistory } from '../object-history.ts';
import { type CrashedClass, crashedClasses } from './crashed.ts';

/**
 * The memory layout of a frontier configuration in 32-bit words. It holds the state, a "linearized" bit and a "hidden"
 * bit for each open live operation (see Frontier), a counter for each class of crashed operations, and a derivation
 * node, which comparisons ignore. The top bit of each counter is a guard that stays 0, so one subtraction compares all
 * counters in a word.
 */
export interface Layout {
  /** The number of words per configuration. */
  readonly stride: number;
  /**
   * The number of words in a bitmap that has one bit per operation slot. The bitmap of linearized operations starts at
   * word 1.
   */
  readonly slotWords: number;
  /** The offset, in words, at which the bitmap of hidden operations starts. */
  readonly hidden: number;
  /** The offset of the first word that holds counters, and the number of such words. */
  readonly counters: number;
  readonly counterWords: number;
  /** The offset of the word that holds the configuration's node in the derivation tree. */
  readonly origin: number;
  readonly classes: readonly CrashedClass[];
  /**
   * These arrays locate the counter of each operation class. The arrays give the counter's word (relative to
   * `counters`), its bit offset and its unshifted mask.
   */
  readonly counterWord: Int32Array;
  readonly counterShift: Int32Array;
  readonly counterMask: Int32Array;
  /** The guard bits of each counter word. */
  readonly guards: Int32Array;
}

export function layoutOf(history: ObjectHistory): Layout {
  const slotWords = Math.max(1, Math.ceil(mostOpen(history) / 32));
  const classes = crashedClasses(history);
  const counterWord = new Int32Array(classes.length);
  const counterShift = new Int32Array(classes.length);
  const counterMask = new Int32Array(classes.length);
  const guards: number[] = [];
  let shift = 32;
  classes.forEach(({ operations }, number) => {
    const bits = 32 - Math.clz32(operations.length);
    if (shift + bits + 1 > 32) {
      guards.push(0);
      shift = 0;
    }
    counterWord[number] = guards.length - 1;
    counterShift[number] = shift;
    counterMask[number] = (1 << bits) - 1;
    guards[guards.length - 1]! |= 1 << (shift + bits);
    shift += bits + 1;
  });
  const counters = 1 + 2 * slotWords;
  return {
    stride: counters + guards.length + 1,
    slotWords,
    hidden: 1 + slotWords,
    counters,
    counterWords: guards.length,
    origin: counters + guards.length,
    classes,
    counterWord,
    counterShift,
    counterMask,
    guards: Int32Array.from(guards),
  };
}

/** Returns the maximum number of live operations that are open at once. */
function mostOpen({ entries, returnAt }: ObjectHistory): number {
  let open = 0;
  let most = 0;
  for (const entry of entries) {
    if (entry < 0) open--;
    else if (returnAt[entry] !== NEVER && ++open > most) most = open;
  }
  return most;
}
