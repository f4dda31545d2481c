import type { AnomalyName, Level, SessionLevel } from './levels.ts';

/** A transaction that is part of an anomaly. */
export interface ExplainedTransaction {
  /** The name of the transaction in the description of the anomaly, such as `T1` or `T2`. */
  readonly name: string;
  readonly process: number;
  /** The name of the process, such as `alice` or `process 3`. */
  readonly who: string;
  /** The formatted steps, such as `append x 1 · r y [2]`. */
  readonly steps: string;
  readonly outcome: 'ok' | 'fail' | 'info' | 'open';
  /**
   * The line numbers of the invocation and the completion. The completion line is null if the transaction never
   * completed.
   */
  readonly calledLine: number;
  readonly endedLine: number | null;
  /** Times in microseconds, or 0 if the history has no timestamps. */
  readonly calledUs: number;
  readonly endedUs: number | null;
}

/** The reason why one transaction in a cycle precedes the next. */
export interface ExplainedEdge {
  readonly from: string;
  readonly to: string;
  readonly kind: 'ww' | 'wr' | 'rw' | 'process' | 'realtime';
  /** The key involved, or null for process order and real-time order. */
  readonly key: string | null;
  /**
   * An explanation of the dependency that includes the values involved. The explanation is one sentence without a final
   * period.
   */
  readonly why: string;
}

/** A phenomenon that some isolation levels forbid. */
export interface Anomaly {
  readonly name: AnomalyName;
  /** The levels that forbid the anomaly, from weakest to strongest. */
  readonly refutes: readonly Level[];
  /** The number of occurrences. For cycles, this is the number of strongly connected components. */
  readonly count: number;
  /** A description of one example of the anomaly, as one sentence without a final period. */
  readonly message: string;
  readonly transactions: readonly ExplainedTransaction[];
  /**
   * The edges of the cycle, which starts and ends at the anomaly's first transaction. The list is empty if the anomaly
   * is not a cycle.
   */
  readonly cycle: readonly ExplainedEdge[];
}

export interface TransactionCounts {
  readonly ok: number;
  readonly fail: number;
  readonly info: number;
  /** The number of transactions that never completed. */
  readonly open: number;
  readonly processes: number;
  readonly keys: number;
  /** The number of completed reads whose result is known. */
  readonly reads: number;
}

/** The result of checking a transaction history against all isolation levels. */
export interface TransactionsResult {
  readonly counts: TransactionCounts;
  /** The anomalies found, with the most severe first. */
  readonly anomalies: readonly Anomaly[];
  readonly refuted: readonly Level[];
  /** The levels for which the search for an order ran out of budget. */
  readonly undecided: readonly (Level | SessionLevel)[];
  /** The strongest isolation level that is not violated, or null if every level is violated. */
  readonly strongest: Level | null;
  /** True if each reported cycle is the shortest of its kind. */
  readonly shortest: boolean;
}
