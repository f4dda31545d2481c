import type { RunResult } from './run-result.js';

type Judged = 'verdict' | 'violations' | 'inconclusive' | 'eventually' | 'marks';

/** The part of a result that is fixed when the run ends, whatever the experiments show. */
export type SealedResult = Omit<RunResult, Judged>;
