import type { CheckingOptions } from '../../../../src/core/checkers/transactions/check.js';
import {
  checkTransactions,
  TransactionLog,
  type TransactionModel,
} from '../../../../src/core/checkers/transactions/index.js';
import type { HistoryEvent } from '../../../../src/core/workloads/history.js';

/** Checks a history whose events are on consecutive lines starting at 1. */
export function judge(history: readonly HistoryEvent[], model: TransactionModel, options: CheckingOptions = {}) {
  const log = new TransactionLog(model);
  for (const [index, event] of history.entries()) log.append(event, index + 1);
  return checkTransactions(log, options);
}
