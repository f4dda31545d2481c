export type { CheckedTransactions } from './checked-transactions.js';
export { transactionsReport } from './default-report.js';
export { transactionsDocument } from './json-report.js';
