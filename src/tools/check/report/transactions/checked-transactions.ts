import type {
  LevelVerdict,
  TransactionModel,
  TransactionsResult,
} from '../../../../core/checkers/transactions/index.ts';
import type { HistoryFormat } from '../../readers/records/record-source.ts';

/** A transaction history file and the results of checking it. */
export interface CheckedTransactions {
  /** The path as it was given, with forward slashes. */
  readonly file: string;
  readonly format: HistoryFormat | null;
  readonly model: TransactionModel;
  /** The number of lines that were ignored because they come from processes other than clients. */
  readonly ignored: number;
  readonly result: TransactionsResult;
  readonly judgement: LevelVerdict;
  /** Notes on how the history was interpreted. */
  readonly remarks: readonly string[];
}
