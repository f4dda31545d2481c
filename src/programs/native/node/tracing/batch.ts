import { BATCH } from '../guest/images.ts';
import { type Linux, set64 } from './linux.ts';

/** The number of a call and its six arguments. A batch is a count, followed by the calls. */
const LONGS_PER_CALL = 7;

/**
 * A fixed sequence of the supervisor's system calls. A foreign call that converts seven numbers costs about as much as
 * a system call, so the frequent sequences are prepared in memory, and `guest/batch.c` performs them.
 */
export class Batch {
  private readonly address: number;
  private readonly words: Int32Array;
  private readonly perform: (address: number) => number;

  /** @param calls the number and the arguments of each call */
  constructor(linux: Linux, calls: readonly (readonly number[])[]) {
    const { address, buffer } = linux.allocate(BigInt64Array.BYTES_PER_ELEMENT * (1 + LONGS_PER_CALL * calls.length));
    this.address = address;
    this.words = new Int32Array(buffer);
    this.perform = linux.functionOf(Buffer.from(BATCH, 'base64'), 'long', ['long']);
    set64(this.words, 0, calls.length);
    for (const [call, values] of calls.entries())
      for (const [position, value] of values.entries()) this.set(call, position, value);
  }

  /** @param position 0 for the number of the call, 1 for its first argument, and so on */
  set(call: number, position: number, value: number): void {
    set64(this.words, 1 + LONGS_PER_CALL * call + position, value);
  }

  /** Returns the result of the last call, or the negative error number of the first one that fails. */
  run(): number {
    return this.perform(this.address);
  }
}
