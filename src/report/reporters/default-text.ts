import type { ScenarioResult } from '../../runner/result.js';
import { historiesReport } from '../histories/combined-report.js';
import { defaultReport } from '../terminal/default-report.js';
import type { ReportContext, Reporter } from './reporter.js';

export const usual: Reporter = {
  name: 'default',
  about: 'A short terminal report. If there are several scenarios, those that passed get one row each.',
  extension: 'txt',
  isForPeople: true,
  needsCounterexamples: true,
  report: (results, context) => [textFor(results, context, false)],
  histories: historiesReport,
  command: (report, layout) => report.text(layout),
};

/** Returns the terminal report with a trailing newline, or an empty string if there is nothing to report. */
export function textFor(results: readonly ScenarioResult[], context: ReportContext, verbose: boolean): string {
  const { painter, columns, quiet, failureOf, skipped, unmatched, shard, comparison } = context;
  const isShard = shard !== null;
  const report = defaultReport(results, { painter, columns, quiet, verbose, failureOf, skipped, unmatched, isShard });
  const isShown = comparison !== undefined && (!quiet || comparison.verdict !== 'pass' || comparison.hasFindings);
  return [...(report === '' ? [] : [`${report}\n`]), ...(isShown ? [comparison.text(context)] : [])].join('\n');
}
