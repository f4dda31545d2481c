import type { ConditionVerdict } from '../../../../core/checkers/check-history.ts';
import type { HistoryWarning } from '../../../../core/histories/warnings.ts';
import type { HistoryFormat } from '../../readers/records/record-source.ts';
import type { Excerpt } from './excerpt.ts';

/** A history file and the results of checking it. */
export interface CheckedHistory {
  /** The path as it was given, with forward slashes. */
  readonly file: string;
  readonly format: HistoryFormat | null;
  readonly model: string;
  /** The operations that the report shows. */
  readonly excerpt: Excerpt;
  /** Returns the one-based line number of an event. */
  readonly lineOf: (event: number) => number;
  readonly counts: HistoryCounts;
  readonly judgements: readonly ConditionVerdict[];
  /** Notes on how the history was interpreted, and suggestions. */
  readonly remarks: readonly string[];
  readonly warnings: readonly HistoryWarning[];
  /** The field that was taken as the outcome because of its values. */
  readonly inferredOutcome?: string | null;
  /** See `HistoryFile.onlyClient`. */
  readonly onlyClient: string | null;
}

export interface HistoryCounts {
  /** The number of operations with each outcome. `open` operations never completed. */
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  readonly open: number;
  readonly processes: number;
  readonly keys: number;
  /** The number of lines that were ignored because they come from processes other than clients. */
  readonly ignored: number;
}

export type CheckVerdict = ConditionVerdict['verdict'];

/** Returns the events that the report shows. */
export function shownEvents(judgements: readonly ConditionVerdict[]): readonly number[] {
  return judgements.flatMap(({ events, linearizability }) => {
    const { violation = null, witness = null } = linearizability ?? {};
    const around = violation === null ? [] : [violation.event, ...violation.open];
    return [...events, ...around, ...(witness ?? []).flatMap(({ order }) => order)];
  });
}
