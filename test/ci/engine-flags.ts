import { LESS_COMPILATION } from '../../src/io/v8.ts';

/** The V8 flags of Vitest's workers. They already occupy every core, so parallel garbage collection only adds work. */
export const engineFlags = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--no-parallel-scavenge',
  ...LESS_COMPILATION,
];
