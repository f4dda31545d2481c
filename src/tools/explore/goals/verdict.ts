import type { Verdict } from '../../../core/runner/scenario-result.ts';
import { explorationVerdict } from '../../../core/verdicts/exploration.ts';
import { verdictOfFact } from '../../../core/verdicts/verdicts.ts';
import type { ExplorationResult } from '../result.ts';
import { AN_OUTCOME } from '../search/search-goal.ts';

/** A list of outcomes passes only if it is complete, even if it is empty. */
export function verdictOfSearch(result: Omit<ExplorationResult, 'verdict'>): Verdict {
  if (result.question.goal !== AN_OUTCOME || result.found !== null) return explorationVerdict(result);
  return result.searched?.isComplete ? 'pass' : verdictOfFact('search-incomplete');
}
