import type { CheckingOptions } from '../../../../src/core/checkers/transactions/check.ts';
import {
  checkTransactions,
  TransactionLog,
  type TransactionModel,
} from '../../../../src/core/checkers/transactions/index.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';

/** Checks a history whose events are on consecutive lines starting at 1. */
export function judge(history: readonly HistoryEvent[], model: TransactionModel, options: CheckingOptions = {}) {
  const log = new TransactionLog(model);
  for (const [index, event] of history.entries()) log.append(event, index + 1);
  return checkTransactions(log, options);
}
