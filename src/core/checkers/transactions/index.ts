export { checkTransactions } from './check.ts';
export { checkLevel, type LevelVerdict } from './check-level.ts';
export { DEFAULT_BUDGET } from './cycle-anomalies.ts';
export { type AnomalyName, anomalyNamed, type Level, levels, type SessionLevel, sessionLevels } from './levels.ts';
export { type TransactionModel, transactionModels } from './micro-operations.ts';
export type { Anomaly, ExplainedEdge, ExplainedTransaction, TransactionsResult } from './result.ts';
export { TransactionLog } from './transaction-log.ts';
