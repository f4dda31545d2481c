/** Conversions between the structures of Linux and the node's monotonic clock, which counts nanoseconds. */

import * as C from '../abi/constants.ts';
import { Timespec } from '../abi/structs.ts';
import { E, reject } from '../errno.ts';
import { int64, longs } from '../memory.ts';
import type { SharedClock } from '../tracer.ts';
import { DISTANT_NS, NEVER } from './scheduler.ts';
import type { Thread } from './tasks.ts';

/** The monotonic clock after each boot. Some runtimes treat a time of zero as missing. */
export const BOOT_NS = 1000e9;
/** How much longer Linux lets a sleep last by default. */
export const TIMER_SLACK_NS = 50_000;
/** The `unit` of a `timespec` and of a `timeval`. */
export const NANOSECONDS = 1;
export const MICROSECONDS = 1000;

/** About 146 years. */
const LONGEST_JUMP_NS = 2 ** 62;

export function isWallClock(id: number): boolean {
  return (
    id === C.CLOCK_REALTIME || id === C.CLOCK_REALTIME_COARSE || id === C.CLOCK_REALTIME_ALARM || id === C.CLOCK_TAI
  );
}

/** Reads a `timespec`, or a `timeval`. */
function timeAt({ memory }: Thread, address: number, unit: number): readonly [seconds: number, ns: number] {
  const view = memory.view(address, Timespec.size);
  const [seconds, ns] = [int64(view, 0), int64(view, Timespec.fields.tv_nsec.offset) * unit];
  return seconds < 0 || ns < 0 || (ns >= 1e9 && unit === NANOSECONDS) ? reject(E.EINVAL) : [seconds, ns];
}

export function durationAt(thread: Thread, address: number, unit = NANOSECONDS): number {
  const [seconds, ns] = timeAt(thread, address, unit);
  return seconds * 1e9 + ns;
}

/** Returns the end of a timeout. A null pointer means that there is none. */
export function deadlineAfter(thread: Thread, address: number, unit = NANOSECONDS): number {
  return address === 0 ? NEVER : limited(thread.kernel.clock.ns + durationAt(thread, address, unit));
}

/** Converts a point in time on one of the clocks. A null pointer means that there is none. */
export function deadlineAt(thread: Thread, address: number, isWall: boolean): number {
  if (address === 0) return NEVER;
  const [seconds, ns] = timeAt(thread, address, NANOSECONDS);
  const deadline = (seconds * 1e6 - (isWall ? thread.kernel.clock.wallOffsetUs : 0)) * 1000 + ns;
  // A jump of the wall clock can bring a distant deadline near.
  return isWall && deadline < LONGEST_JUMP_NS ? deadline : limited(deadline);
}

function limited(deadline: number): number {
  return deadline > DISTANT_NS ? NEVER : deadline;
}

/** Returns a `timespec`, or a `timeval`. */
export function timeOf(ns: number, unit = NANOSECONDS, seconds = 0): Uint8Array {
  const whole = Math.floor(ns / 1e9);
  return longs(seconds + whole, Math.floor((ns - whole * 1e9) / unit));
}

/** A Unix time in nanoseconds is too large for a number, so the offset's seconds are added last. */
export function wallTimeOf({ ns, wallOffsetUs }: SharedClock, unit = NANOSECONDS): Uint8Array {
  const seconds = Math.floor(wallOffsetUs / 1e6);
  return timeOf(ns + 1000 * (wallOffsetUs - seconds * 1e6), unit, seconds);
}
