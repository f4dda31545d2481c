/**
 * The V8 flags of Vitest's workers. Tests run many kinds of simulation briefly, so V8 soon discards most of the code that
 * it optimises. The workers already occupy every core, so parallel garbage collection only adds work.
 */
export const engineFlags = [
  '--min-semi-space-size=32',
  '--max-semi-space-size=32',
  '--no-parallel-scavenge',
  ...(process.versions.node.startsWith('20.')
    ? [
        '--interrupt-budget=400000',
        '--max-valid-polymorphic-map-count=10',
        '--max-inlined-bytecode-size-cumulative=300',
      ]
    : []),
];
