/**
 * Matches the stack frames of the run's caller, which differ between a worker and the main thread. The lookbehind keeps
 * the search from starting again at each of many blank lines.
 */
const CALLER = /\n(?<!\n[^\S\n]*\n)\s+at (async )?(new )?(LiveRun|SteppedRun|runAfterEnd|resultOfRun)[. (][\s\S]*$/;

/** Matches the errors of JavaScript engines for an object that lacks a private field or method of its class. */
const PRIVATE_ACCESS = /private (member|field|method)|^Receiver must be an instance of class/;

/** Formats an exception with only the stack frames inside the run, so that the output is identical on every thread. */
export function stackWithinRun(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const stack = (error.stack ?? error.message).replace(CALLER, '');
  if (!(error instanceof TypeError && PRIVATE_ACCESS.test(error.message))) return stack;
  const advice = 'Messages and stored values are copied, and copies have no #private fields; use public fields';
  return stack.replace(/$/m, `. ${advice}`);
}
