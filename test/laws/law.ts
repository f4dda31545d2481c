import type { Run } from './model/run.ts';

/** A rule from the manual or from physics. */
export interface Law {
  readonly name: string;
  /** The rule in one sentence. */
  readonly statement: string;
  /** The faults, modifiers and settings that the law checks, such as `crash`, `link.loss` or `network.fifo`. */
  readonly covers?: readonly string[];
}

/** Records one case of a law. `problem` is called only if the law does not hold. */
export type Claim = (holds: boolean, at: { readonly timeUs: number }, problem: () => string) => void;

/** A law that holds in every run of the probe, and is checked in every cell of the grid. */
export interface TraceLaw extends Law {
  check(run: Run, claim: Claim): void;
}

/** A law that needs its own scenarios or many seeds. */
export interface Experiment extends Law {
  test(): void;
}
