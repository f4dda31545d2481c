/** States an invariant of the simulated machine. A violation is a bug in splitbrain, which no program can cause. */
export function assert(condition: unknown, invariant: string): asserts condition {
  if (!condition) throw new Error(`the simulated machine has broken an invariant: ${invariant}`);
}
