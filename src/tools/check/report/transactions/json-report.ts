import type { Anomaly, ExplainedTransaction } from '../../../../core/checkers/transactions/index.ts';
import { headDocument, type JsonObject } from '../../../../report/reporters/json-report.ts';
import { millisecondsOf } from '../histories/json-report.ts';
import type { CheckedTransactions } from './checked-transactions.ts';

/**
 * Builds the JSON report of `check` for transactions. Times are in milliseconds, or null if the history has no
 * timestamps.
 */
export function transactionsDocument(
  checked: CheckedTransactions,
  aboutOf: (anomaly: Anomaly) => string,
  version: string,
): JsonObject {
  const { file, format, model, ignored, result, judgement, remarks } = checked;
  const { ok, fail, info, open, processes, keys, reads } = result.counts;
  return {
    ...headDocument(version),
    history: { file, format, model, operations: { ok, fail, info, open }, processes, keys, reads, ignored },
    verdict: judgement.verdict,
    level: judgement.level,
    detail: judgement.detail,
    strongest: result.strongest,
    refuted: [...result.refuted],
    anomalies: result.anomalies.map((anomaly) => anomalyDocument(anomaly, aboutOf(anomaly))),
    shortest: result.shortest,
    remarks: [...remarks],
  };
}

function anomalyDocument({ name, refutes, count, message, transactions, cycle }: Anomaly, about: string): JsonObject {
  return {
    name,
    about,
    refutes: [...refutes],
    count,
    message,
    transactions: transactions.map(transactionDocument),
    cycle: cycle.map(({ from, to, kind, key, why }) => ({ from, to, kind, key, why })),
  };
}

function transactionDocument(transaction: ExplainedTransaction): JsonObject {
  const { name, process, who, steps, outcome, calledLine, endedLine, calledUs, endedUs } = transaction;
  return {
    name,
    process,
    who,
    steps,
    outcome,
    lines: endedLine === null ? [calledLine] : [calledLine, endedLine],
    invokedMs: millisecondsOf(calledUs),
    endedMs: endedUs === null ? null : millisecondsOf(endedUs),
  };
}
