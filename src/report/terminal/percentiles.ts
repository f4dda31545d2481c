import type { Statistics } from '../../core/runner/scenario-result.ts';

export type Column = 'p50' | 'p90' | 'p99' | 'max';

/** With fewer samples, a percentile is only the maximum under another name. */
export const LEAST_SAMPLES: Readonly<Record<Column, number>> = { p50: 2, p90: 10, p99: 100, max: 1 };

export function supports({ count }: Pick<Statistics, 'count'>, column: Column): boolean {
  return count >= LEAST_SAMPLES[column];
}

/** The columns that at least one row of a table supports. */
export function columnsFor(rows: readonly Statistics[]): readonly Column[] {
  return (Object.keys(LEAST_SAMPLES) as Column[]).filter((column) => rows.some((row) => supports(row, column)));
}

export function isAllCensored({ count, censored }: Statistics): boolean {
  return censored === count;
}

/** Whether a row has anything to show: a finished sample, or a lower limit. */
export function hasFigures(statistics: Statistics): boolean {
  return !isAllCensored(statistics) || (statistics.lowerLimits?.max ?? 0) > 0;
}
