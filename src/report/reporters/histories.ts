import type { Verdict } from '../../core/runner/scenario-result.ts';
import { worstVerdict } from '../../core/verdicts/verdicts.ts';
import { plural } from '../terminal/text.ts';
import type { CheckContext, CheckReport, HistoryCase } from './reporter.ts';

/** Returns the verdicts of a history, followed by its warnings. */
export function casesOf({ verdicts, warnings = [] }: CheckReport): readonly HistoryCase[] {
  return [...verdicts, ...warnings];
}

/** Returns the worst verdict across all conditions and denied warnings of one or more histories. */
export function worstOf(reports: readonly CheckReport[]): Verdict {
  return worstVerdict(reports.flatMap(casesOf).flatMap(({ verdict }) => (verdict === 'not-judged' ? [] : verdict)));
}

/**
 * Formats the reports for one or more histories. If there are several histories, each one that passes takes a single
 * line, and a summary follows.
 */
export function historiesReport(
  reports: readonly CheckReport[],
  layout: Pick<CheckContext, 'painter' | 'columns'>,
): string {
  if (reports.length < 2) return reports.map((report) => report.text(layout)).join('');
  const texts = reports.map((report) => report.text({ ...layout, isOneOfMany: true }));
  const isLine = (text: string | undefined) => text?.indexOf('\n') === text!.length - 1;
  // Single-line reports are printed on consecutive lines, and longer reports are separated by a blank line.
  const blocks = texts.map((text, index) => (isLine(text) && isLine(texts[index + 1] ?? '') ? text : `${text}\n`));
  return `${blocks.join('')}${historyTotals(reports.map((report) => worstOf([report])))}\n`;
}

/** Counts the verdicts of several histories, as in `3 histories: 1 fail, 2 pass`. */
export function historyTotals(verdicts: readonly Verdict[]): string {
  const counts = (['fail', 'inconclusive', 'pass'] as const).map((verdict) => {
    const count = verdicts.filter((each) => each === verdict).length;
    return count === 0 ? [] : [`${count} ${verdict}`];
  });
  return `${plural(verdicts.length, 'history', 'histories')}: ${counts.flat().join(', ')}`;
}
