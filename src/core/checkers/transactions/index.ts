export { checkTransactions } from './check.js';
export { checkLevel, type LevelVerdict } from './check-level.js';
export { DEFAULT_BUDGET } from './cycle-anomalies.js';
export { type AnomalyName, anomalyNamed, type Level, levels, type SessionLevel, sessionLevels } from './levels.js';
export { type TransactionModel, transactionModels } from './micro-operations.js';
export type { Anomaly, ExplainedEdge, ExplainedTransaction, TransactionsResult } from './result.js';
export { TransactionLog } from './transaction-log.js';
