import type { ConditionVerdict } from '../../core/checkers/check-history.ts';
import { UsageError } from '../../core/options/usage-error.ts';

type Verdict = ConditionVerdict['verdict'];

/** A part of a file that can be read in two ways. */
export interface Ambiguity {
  /** The two readings, each as a clause that can follow "if". */
  readonly first: string;
  readonly second: string;
  /** A sentence that says how to state the meaning. */
  readonly advice: string;
  /** Whether every history that passes under the first reading also passes under the second. */
  readonly isSecondWeaker: boolean;
}

const PREDICATES: Readonly<Record<Verdict, string>> = {
  pass: 'passes',
  fail: 'fails',
  inconclusive: 'cannot be decided',
};

/**
 * A verdict stands only if both readings share it. The second reading is checked only if it could change the verdict.
 *
 * @returns why the result is inconclusive, or null if the verdict of the first reading stands
 */
export function disagreement(ambiguity: Ambiguity | null, verdict: Verdict, judgeSecond: () => Verdict): string | null {
  if (ambiguity === null || verdict === 'inconclusive') return null;
  if (verdict === 'pass' && ambiguity.isSecondWeaker) return null;
  const other = unlessMalformed(judgeSecond);
  if (other === verdict) return null;
  const { first, second, advice } = ambiguity;
  return `the history ${PREDICATES[verdict]} if ${first}, but ${PREDICATES[other]} if ${second}. ${advice}`;
}

/** Like `disagreement`, for the verdict of a condition. An inconclusive result has no counterexample. */
export function sharedVerdict(
  ambiguity: Ambiguity | null,
  judgement: ConditionVerdict,
  judgeSecond: () => ConditionVerdict,
): ConditionVerdict {
  const detail = disagreement(ambiguity, judgement.verdict, () => judgeSecond().verdict);
  if (detail === null) return judgement;
  return { condition: judgement.condition, verdict: 'inconclusive', detail, events: [], linearizability: null };
}

/** The values of a failed operation are not validated, so they may be invalid once it has another outcome. */
function unlessMalformed(judge: () => Verdict): Verdict {
  try {
    return judge();
  } catch (error) {
    if (error instanceof UsageError) return 'inconclusive';
    throw error;
  }
}
