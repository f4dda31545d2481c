/** The status that wait(2) reports. The status of a process that a signal has killed is the signal's number. */

const SIGNAL_MASK = 0x7f;
const CODE_MASK = 0xff;
const CODE_SHIFT = 8;

export const CONTINUED = 0xffff;

export function exitedWith(code: number): number {
  return (code & CODE_MASK) << CODE_SHIFT;
}

export function stoppedBy(signal: number): number {
  return (signal << CODE_SHIFT) | SIGNAL_MASK;
}

/** WIFSTOPPED. */
export function isStop(status: number): boolean {
  return (status & CODE_MASK) === SIGNAL_MASK;
}

/** WEXITSTATUS, and also WSTOPSIG. */
export function exitCodeOf(status: number): number {
  return status >> CODE_SHIFT;
}

/** WTERMSIG, which is 0 if the process has exited. */
export function fatalSignalOf(status: number): number {
  return status & SIGNAL_MASK;
}
