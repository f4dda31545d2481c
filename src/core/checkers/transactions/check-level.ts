import { type Level, refutes, type SessionLevel } from './levels.ts';
import type { TransactionsResult } from './result.ts';

/**
 * The verdict for one isolation level. The verdict is `inconclusive` if nothing in the history could have violated the
 * level, or if the search for an order ran out of budget.
 */
export interface LevelVerdict {
  readonly level: Level | SessionLevel;
  readonly verdict: 'pass' | 'fail' | 'inconclusive';
  /** An explanation of the verdict, as one sentence without a final period. */
  readonly detail: string;
}

/** Checks whether a history violates an isolation level. */
export function checkLevel(
  { anomalies, strongest, undecided, counts }: TransactionsResult,
  level: Level | SessionLevel,
): LevelVerdict {
  const names = anomalies.filter((anomaly) => refutes(anomaly, level)).map(({ name }) => name);
  if (names.length > 0) {
    const left =
      strongest === null
        ? 'the history refutes every level'
        : `the strongest level that is not refuted is ${strongest}`;
    return { level, verdict: 'fail', detail: `refuted by ${inWords(names)}; ${left}` };
  }
  if (counts.reads === 0) {
    const why = counts.ok === 0 ? 'no transaction committed' : 'nothing was read, so nothing can be refuted';
    return { level, verdict: 'inconclusive', detail: why };
  }
  if (undecided.includes(level))
    return { level, verdict: 'inconclusive', detail: 'the search for an order of the transactions ran out of budget' };
  const more = strongest === level ? '' : `; the strongest level that is not refuted is ${strongest}`;
  return {
    level,
    verdict: 'pass',
    detail: `not refuted by ${counts.ok} transactions with ${counts.reads} reads${more}`,
  };
}

function inWords(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}
