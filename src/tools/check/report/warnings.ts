import type { HistoryWarning } from '../../../core/histories/warnings.ts';
import type { CheckReport } from '../../../report/reporters/reporter.ts';
import { hang, printable, wrap } from '../../../report/terminal/text.ts';
import { glyphOf } from '../../../report/terminal/verdict.ts';

/** The report on the conditions of a history, and the warnings that `withWarnings` adds to it. */
export interface JudgedHistory {
  readonly report: CheckReport;
  readonly warnings: readonly HistoryWarning[];
  /** See `HistoryFile.onlyClient`. */
  readonly onlyClient: string | null;
  /** Set if the check is inconclusive, and no operation succeeded. */
  readonly hasNothingToCheck?: boolean;
}

const ONE_CLIENT: HistoryWarning = {
  message:
    'This file has only one client, and each file is checked separately. If the files come from one test, join them.',
  line: null,
  isDoubt: true,
};

/**
 * Adds the warnings to every form of the reports. A doubt that could hide a violation makes a history inconclusive that
 * would otherwise pass. With `denyWarnings`, a history that has a warning fails.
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
  // A failure stands, whatever else the file may hide.
  const hasPassed = report.verdicts.every(({ verdict }) => verdict === 'pass');
  const decides = ({ isDoubt = false }: HistoryWarning) => isDoubt && hasPassed && !isDenied;
  const overruledBy = isDenied ? 'fail' : warnings.some(decides) ? 'inconclusive' : undefined;
  return {
    ...report,
    warnings: warnings.map((warning) => {
      const { message: detail, line } = warning;
      if (decides(warning)) return { name: 'doubt', verdict: 'inconclusive', detail, line };
      return { name: 'warning', verdict: isDenied ? 'fail' : 'not-judged', detail, line };
    }),
    document: () => ({
      ...report.document(),
      ...(overruledBy !== undefined && { verdict: overruledBy }),
      warnings: warnings.map(({ message, line, isDoubt }) => ({ message, line, ...(isDoubt && { isDoubt }) })),
    }),
    text(layout) {
      const glyph = glyphOf(isDenied ? 'fail' : 'inconclusive', layout.painter);
      const lines = warnings.flatMap((warning) => {
        const label = decides(warning) ? '' : 'warning: ';
        const place = warning.line === null ? '' : `line ${warning.line}: `;
        return hang(`${glyph} `, wrap(`${label}${place}${printable(warning.message)}`, layout.columns - 2));
      });
      const text = report.text({ ...layout, overruledBy });
      return lines.length === 0 ? text : `${text}\n${lines.join('\n')}\n`;
    },
  };
}
