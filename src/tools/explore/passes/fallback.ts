import { rethrowIfInternal } from '../../../core/base/assert.ts';
import { Divergence } from '../replay/replay.ts';
import { type Fallback, opaqueConstruct, type Progress, withMain } from './progress.ts';
import { newSearch, type Setup } from './setup.ts';

/**
 * Replaces the main search with one by re-execution, which has not begun. Any error may be caused by state that a
 * snapshot cannot copy. If the error has a different cause, the same error will occur during re-execution.
 */
export function withoutSnapshots(setup: Setup, progress: Progress, error: unknown): Progress {
  rethrowIfInternal(error);
  const { outcomes, startDraws } = progress.main.runner;
  const opaque = opaqueConstruct(setup, progress);
  const fallback: Fallback =
    error instanceof Divergence
      ? { kind: 'divergence', message: error.message, opaque }
      : { kind: 'exception', message: String(error), opaque };
  return {
    ...withMain(progress, newSearch(setup, 're-execution', setup.levels[0]!, { startDraws })),
    sampled: [...progress.sampled, ...outcomes.sampled],
    part: null,
    fallback,
  };
}
