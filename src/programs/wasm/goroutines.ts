/**
 * Makes a suspended Go program print its goroutines, by calling the function with which its runtime reports a panic.
 * Adding code to the program instead would move its data, and so change its runs.
 */
import type { GoExports } from './go-module.ts';
import type { Memory } from './memory.ts';

/** The offsets of fields in the runtime's `g` and `m`, on which Go's own assembly code relies too. */
const G = { stackHigh: 8, m: 48, savedSp: 56, savedPc: 64 };
const M = { g0: 0 };

/**
 * The caller must restore the memory afterwards.
 *
 * @param filter the code address of a function that selects every goroutine, which Go 1.25 and later need
 */
export function printGoroutines({ sp, g, traceback }: GoExports, memory: Memory, filter: number): void {
  const [top, current] = [sp.value, g.value];
  const running = Number(current);
  const system = memory.get64(memory.get64(running + G.m) + M.g0);
  // A goroutine that is blocked in a system call has not saved its position. Its return address is on top of its stack.
  memory.set64(running + G.savedPc, memory.get64(top));
  memory.set64(running + G.savedSp, top + 8);
  // The frame has a return address, the goroutine to omit, a pointer to the filter's closure, and that closure.
  const frame = memory.get64(system + G.stackHigh) - 32;
  for (const [index, value] of [0, system, frame + 24, filter].entries()) memory.set64(frame + 8 * index, value);
  [sp.value, g.value] = [frame, BigInt(system)];
  try {
    traceback?.(0);
  } finally {
    [sp.value, g.value] = [top, current];
  }
}
