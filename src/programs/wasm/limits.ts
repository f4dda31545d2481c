/**
 * The limits on one WebAssembly node. They count instructions, calls and bytes instead of time, so a seed exceeds a
 * limit on every machine or on none.
 */
export const LIMITS = {
  /** The backward jumps that a program may execute in one event. */
  jumps: 500_000_000,
  /** The system calls that a program may make in one event. */
  calls: 2_000_000,
  /** The bytes that a program may write to standard output in one event. */
  stdout: 16 * 2 ** 20,
  memory: 512 * 2 ** 20,
} as const;

export function megabytes(bytes: number): string {
  return `${bytes / 2 ** 20} MB`;
}
