import type { HistoryWarning } from '../../../checkers/histories/index.js';
import type { CheckReport } from '../../../report/reporters/reporter.js';
import { hang, printable, wrap } from '../../../report/terminal/text.js';
import { glyphOf } from '../../../report/terminal/verdict.js';

/** The report on the conditions of a history, and the warnings that `withWarnings` adds to it. */
export interface JudgedHistory {
  readonly report: CheckReport;
  readonly warnings: readonly HistoryWarning[];
  /** See `HistoryReader.onlyClient`. */
  readonly onlyClient: string | null;
  /** Set if the check is inconclusive, and no operation succeeded. */
  readonly hasNothingToCheck?: boolean;
}

const ONE_CLIENT: HistoryWarning = {
  message:
    'This file has only one client, and each file is checked separately. If the files come from one test, join them.',
  line: null,
};

/**
 * Adds the warnings to every form of the reports. With `denyWarnings`, a history that has a warning fails.
 *
 * @param skipped the files that are not histories. They have no report, so the last report names them.
 */
export function withWarnings(
  histories: readonly JudgedHistory[],
  skipped: readonly string[],
  denyWarnings: boolean,
): readonly CheckReport[] {
  const clients = histories.flatMap(({ onlyClient }) => onlyClient ?? []);
  // Files that all name the same client are separate tests.
  const mayBeOneTest = clients.length > 1 && clients.some((client) => client === '' || client !== clients[0]);
  return histories.map(({ report, warnings, onlyClient }, index) => {
    const all = [...warnings];
    if (mayBeOneTest && onlyClient !== null) all.push(ONE_CLIENT);
    if (index === histories.length - 1) all.push(...skipped.map(skippedFile));
    return warnedReport(report, all, denyWarnings && all.length > 0);
  });
}

function skippedFile(file: string): HistoryWarning {
  return {
    message: `${file} was skipped, because it is not a history that can be checked. Check it alone to see why, or move it.`,
    line: null,
  };
}

function warnedReport(report: CheckReport, warnings: readonly HistoryWarning[], isDenied: boolean): CheckReport {
  const verdict = isDenied ? 'fail' : 'not-judged';
  return {
    ...report,
    warnings: warnings.map(({ message, line }) => ({ name: 'warning', verdict, detail: message, line })),
    document: () => ({
      ...report.document(),
      ...(isDenied && { verdict }),
      warnings: warnings.map(({ message, line }) => ({ message, line })),
    }),
    text(layout) {
      const glyph = glyphOf(isDenied ? 'fail' : 'inconclusive', layout.painter);
      const lines = warnings.flatMap(({ message, line }) => {
        const place = line === null ? '' : `line ${line}: `;
        return hang(`${glyph} `, wrap(`warning: ${place}${printable(message)}`, layout.columns - 2));
      });
      const text = report.text({ ...layout, isDenied });
      return lines.length === 0 ? text : `${text}\n${lines.join('\n')}\n`;
    },
  };
}
