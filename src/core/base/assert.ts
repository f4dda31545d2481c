/** A bug in splitbrain, which no scenario or program can cause. It is never reported as the result of a run. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/** @param invariant what is always true, as a sentence */
export function assert(condition: unknown, invariant: string): asserts condition {
  if (!condition) throw new InvariantError(`the simulator has broken an invariant: ${invariant}`);
}

/** Code that blames an exception on the user's code calls this first, because that code calls the simulator too. */
export function rethrowIfInternal(error: unknown): void {
  if (error instanceof InvariantError) throw error;
}
