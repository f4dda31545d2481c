/**
 * Tests run many kinds of simulation briefly, so V8 soon discards most of the code that it optimises. With these flags,
 * it optimises later, and knows more of the types by then.
 */
export const compilerFlags = [
  '--invocation-count-for-maglev=1500',
  '--invocation-count-for-turbofan=30000',
  '--no-lazy-feedback-allocation',
  '--max-valid-polymorphic-map-count=10',
];

/** The V8 flags of Vitest's workers. They already occupy every core, so parallel garbage collection only adds work. */
export const engineFlags = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--no-parallel-scavenge',
  ...compilerFlags,
];
