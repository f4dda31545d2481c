import { deniedWarnings } from '../../../core/runner/facts/facts.ts';
import type { HuntResult } from '../generate/result.ts';

/** Turns every warning of a hunt into a failure, as `--deny-warnings` asks. */
export function withDeniedWarnings(result: HuntResult): HuntResult {
  const configurations = result.configurations?.map(withDeniedWarnings);
  const diagnostics = deniedWarnings(result.diagnostics);
  const fails =
    diagnostics.some(({ severity }) => severity === 'fail') ||
    configurations?.some(({ verdict }) => verdict === 'fail');
  return {
    ...result,
    verdict: fails ? 'fail' : result.verdict,
    diagnostics,
    ...(result.stops && { stops: deniedWarnings(result.stops) }),
    ...(configurations && { configurations }),
  };
}
