import type { RunResult } from './run-result.ts';

type Judged = 'verdict' | 'violations' | 'inconclusive' | 'eventually' | 'marks' | 'invoked' | 'succeeded';

/** The part of a result that is fixed when the run ends. The extra time cannot change it. */
export type SealedResult = Omit<RunResult, Judged>;
