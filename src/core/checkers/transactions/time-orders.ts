import type { DependencyGraph } from './dependency-graph.ts';
import { PROCESS, REALTIME } from './digraph.ts';
import { FAIL, type TransactionLog } from './transaction-log.ts';
import { NONE } from './versions.ts';

/** Adds an edge from each committed transaction to the next committed transaction of the same process. */
export function addProcessOrder(log: TransactionLog, committed: Uint8Array, graph: DependencyGraph): void {
  const latest = new Map<number, number>();
  for (let transaction = 0; transaction < log.length; transaction++) {
    if (committed[transaction] === 0) continue;
    const process = log.process.at(transaction);
    const before = latest.get(process);
    if (before !== undefined) graph.addEdge(before, transaction, PROCESS);
    latest.set(process, transaction);
  }
}

/**
 * Orders each transaction before all transactions that were invoked after it completed. Auxiliary nodes represent
 * points in time, so only three edges per transaction are needed. Each point links to the next point. A transaction
 * links to the first point after its completion, and is linked from the last point before its invocation.
 */
export function addRealtimeOrder(log: TransactionLog, graph: DependencyGraph): void {
  let moment = NONE;
  let answered: number[] = [];
  for (let place = 0; place < log.orders; place++) {
    const entry = log.order.at(place);
    if (entry < 0) {
      answered.push(-1 - entry);
      continue;
    }
    if (log.outcome.at(entry) === FAIL) continue;
    if (answered.length > 0) {
      const next = graph.addNode();
      for (const transaction of answered) graph.addEdge(transaction, next, REALTIME);
      if (moment !== NONE) graph.addEdge(moment, next, REALTIME);
      moment = next;
      answered = [];
    }
    if (moment !== NONE) graph.addEdge(moment, entry, REALTIME);
  }
}
