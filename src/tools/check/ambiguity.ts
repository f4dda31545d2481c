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

/** The result to report, and why it is inconclusive, if the readings disagree. */
interface Comparison<Result> {
  readonly result: Result;
  readonly disagreement: string | null;
}

/**
 * A verdict stands only if both readings share it. The second reading is checked only if it could change the verdict.
 * A shared failure is reported under the weaker reading, whose counterexample holds under both.
 */
export function compareReadings<Result>(
  ambiguity: Ambiguity | null,
  result: Result,
  judgeSecond: () => Result,
  verdictOf: (result: Result) => Verdict,
): Comparison<Result> {
  const verdict = verdictOf(result);
  if (ambiguity === null || verdict === 'inconclusive') return { result, disagreement: null };
  const { first, second, advice, isSecondWeaker } = ambiguity;
  if (verdict === 'pass' && isSecondWeaker) return { result, disagreement: null };
  const other = unlessMalformed(judgeSecond);
  const otherVerdict = other === null ? 'inconclusive' : verdictOf(other);
  if (otherVerdict === verdict) return { result: isSecondWeaker ? other! : result, disagreement: null };
  const disagreement = `the history ${PREDICATES[verdict]} if ${first}, but ${PREDICATES[otherVerdict]} if ${second}. ${advice}`;
  return { result, disagreement };
}

/** Like `compareReadings`, for the verdict of a condition. An inconclusive result has no counterexample. */
export function sharedVerdict(
  ambiguity: Ambiguity | null,
  judgement: ConditionVerdict,
  judgeSecond: () => ConditionVerdict,
): ConditionVerdict {
  const { result, disagreement } = compareReadings(ambiguity, judgement, judgeSecond, ({ verdict }) => verdict);
  if (disagreement === null) return result;
  return {
    condition: result.condition,
    verdict: 'inconclusive',
    detail: disagreement,
    events: [],
    linearizability: null,
  };
}

/** The values of a failed operation are not validated, so they may be invalid once it has another outcome. */
function unlessMalformed<Result>(judge: () => Result): Result | null {
  try {
    return judge();
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}
