import { version } from '../../core/base/version.ts';
import type { CheckReport } from '../../report/index.ts';
import { type CheckedHistory, type HistoryPicture, historyDocument, historyReport } from './report/histories/index.ts';
import type { JudgedHistory } from './report/warnings.ts';

/** Builds the report of a history of non-transactional operations, which may have been checked in a worker. */
export function reportOf(checked: CheckedHistory, picture: HistoryPicture | null): JudgedHistory {
  const report: CheckReport = {
    ...judgedHistory(checked),
    text: (how) => historyReport(checked, how),
    document: () => historyDocument(checked, version),
    picture,
  };
  const hasNothingToCheck =
    checked.counts.ok === 0 && report.verdicts.every(({ verdict }) => verdict === 'inconclusive');
  return { report, warnings: checked.warnings, onlyClient: checked.onlyClient, hasNothingToCheck };
}

function judgedHistory({
  file,
  model,
  judgements,
  lineOf,
}: CheckedHistory): Pick<CheckReport, 'file' | 'model' | 'verdicts'> {
  const verdicts = judgements.map(({ condition, verdict, detail, events, linearizability }) => {
    const last = linearizability?.violation?.event ?? events.at(-1);
    const line = last === undefined ? null : lineOf(last);
    return { name: condition, verdict, detail, line };
  });
  return { file, model, verdicts };
}
