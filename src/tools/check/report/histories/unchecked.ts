import { headDocument } from '../../../../report/reporters/json-report.ts';
import type { CheckReport } from '../../../../report/reporters/reporter.ts';
import { printable } from '../../../../report/terminal/text.ts';
import { badge } from '../../../../report/terminal/verdict.ts';
import type { JudgedHistory } from '../warnings.ts';

/**
 * Creates the report for a file that could not be read as a history. The report ensures that the file is still counted
 * in a summary of several files.
 */
export function uncheckedHistory(file: string, reason: string, version: string): JudgedHistory {
  const detail = `not checked: ${reason}`;
  const operations = { ok: 0, fail: 0, info: 0, open: 0 };
  const report: CheckReport = {
    file,
    model: 'unknown',
    verdicts: [{ name: 'history', verdict: 'inconclusive', detail, line: null }],
    text: ({ painter }) => `${badge('inconclusive', painter)}  ${printable(file)}  ${printable(detail)}\n`,
    document: () => ({
      ...headDocument(version),
      history: { file, format: null, model: 'unknown', operations, processes: 0, keys: 0, ignored: 0 },
      verdict: 'inconclusive',
      conditions: [],
      remarks: [detail],
    }),
  };
  return { report, warnings: [], onlyClient: null };
}
