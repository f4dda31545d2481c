export type { CheckedTransactions } from './checked-transactions.ts';
export { transactionsReport } from './default-report.ts';
export { transactionsDocument } from './json-report.ts';
