import { AnomalyExplainer } from './anomaly-explainer.ts';
import { DEFAULT_BUDGET, type NamedCycle, nameCycles } from './cycle-anomalies.ts';
import type { CycleEdge } from './cycles.ts';
import { DependencyGraph } from './dependency-graph.ts';
import { WW_UNSURE } from './digraph.ts';
import { type AnomalyName, anomalyNamed, type Level, levels, strongestOf } from './levels.ts';
import { ListDependencies } from './list-dependencies.ts';
import { findLostUpdates } from './lost-updates.ts';
import { findOrderAnomalies } from './order-anomalies.ts';
import { committedOf } from './outcomes.ts';
import { RegisterDependencies } from './register-dependencies.ts';
import { addRepeatedReads } from './repeated-reads.ts';
import type { Anomaly, TransactionCounts, TransactionsResult } from './result.ts';
import { findSingleReads, type ReadAnomaly } from './single-reads.ts';
import { addProcessOrder, addRealtimeOrder } from './time-orders.ts';
import { FAIL, INFO, OK, OPEN, type TransactionLog } from './transaction-log.ts';

export interface CheckingOptions {
  /** The maximum number of edges to follow in a search for short cycles or for an order. The default is 50 million. */
  readonly budget?: number;
}

/**
 * Determines which isolation levels a transaction history violates (Adya, "Weak Consistency: A Generalized Theory and
 * Optimistic Implementations for Distributed Transactions", 1999; Kingsbury & Alvaro, "Elle: Inferring Isolation
 * Anomalies from Experimental Observations", 2020). Time and memory are linear in the size of the history, except for
 * the searches for short cycles and for an order.
 */
export function checkTransactions(
  log: TransactionLog,
  { budget = DEFAULT_BUDGET }: CheckingOptions = {},
): TransactionsResult {
  const committed = committedOf(log);
  const graph = new DependencyGraph(log.length);
  if (log.model === 'list-append') new ListDependencies(log, committed, graph).add();
  else new RegisterDependencies(log, committed, graph).add();
  addRepeatedReads(log, committed, graph);
  addProcessOrder(log, committed, graph);
  addRealtimeOrder(log, graph);
  const dependencies = graph.build();
  const { cycles, shortest } = nameCycles(dependencies, findLostUpdates(log, committed), budget);
  const found = [...findSingleReads(log, committed), ...cycles.map((cycle) => findingOf(cycle))];
  const orders = findOrderAnomalies(log, committed, dependencies, found, budget);
  const anomalies = summarize(log, [...found, ...orders.anomalies]);
  const refuted = new Set(anomalies.flatMap(({ refutes }) => refutes));
  return {
    counts: countsOf(log),
    anomalies,
    refuted: levels.filter((level) => refuted.has(level)),
    undecided: orders.undecided,
    strongest: strongestOf(refuted),
    shortest,
  };
}

interface CycleFinding extends ReadAnomaly {
  readonly cycle: readonly CycleEdge[];
}

/** Rotates a cycle to start at the transaction that was invoked first. */
function findingOf({ name, edges }: NamedCycle): CycleFinding {
  const start = edges.reduce((best, edge, index) => (edge.from < edges[best]!.from ? index : best), 0);
  const cycle = [...edges.slice(start), ...edges.slice(0, start)];
  const transactions = cycle.map(({ from }) => from);
  const message = (explainer: AnomalyExplainer) => cycle.map((edge) => explainer.edge(edge).why).join('; ');
  return { name, refutes: refutedBy(name, cycle), transactions, message, cycle };
}

/**
 * Returns the isolation levels that a cycle violates. If a writer in the cycle may have aborted, the history contains
 * either this cycle or an aborted read. The read uncommitted level allows aborted reads, so that level is not violated.
 */
function refutedBy(name: AnomalyName, cycle: readonly CycleEdge[]): readonly Level[] {
  const { refutes } = anomalyNamed(name);
  const isSure = cycle.every(({ kind }) => kind !== WW_UNSURE);
  return isSure ? refutes : refutes.filter((level) => level !== 'read-uncommitted');
}

/**
 * Returns one example of each type of anomaly. The example that violates the most isolation levels is chosen, and ties
 * go to the example with the fewest transactions.
 */
function summarize(log: TransactionLog, found: readonly (ReadAnomaly | CycleFinding)[]): readonly Anomaly[] {
  const byName = Map.groupBy(found, ({ name }) => name);
  const anomalies = [...byName.values()].map((same) => {
    const example = same.reduce((best, each) =>
      each.refutes.length > best.refutes.length ||
      (each.refutes.length === best.refutes.length && each.transactions.length < best.transactions.length)
        ? each
        : best,
    );
    const exampleExplainer = new AnomalyExplainer(log, example.transactions);
    return {
      name: example.name,
      refutes: example.refutes,
      count: same.length,
      message: example.message(exampleExplainer),
      transactions: exampleExplainer.transactions(),
      cycle: 'cycle' in example ? example.cycle.map((edge) => exampleExplainer.edge(edge)) : [],
    };
  });
  return anomalies.sort((left, right) => right.refutes.length - left.refutes.length);
}

function countsOf(log: TransactionLog): TransactionCounts {
  const counts = { [OPEN]: 0, [OK]: 0, [FAIL]: 0, [INFO]: 0 };
  const processes = new Set<number>();
  for (let transaction = 0; transaction < log.length; transaction++) {
    counts[log.outcome.at(transaction) as keyof typeof counts]++;
    processes.add(log.process.at(transaction));
  }
  const { [OPEN]: open, [OK]: ok, [FAIL]: fail, [INFO]: info } = counts;
  return { ok, fail, info, open, processes: processes.size, keys: log.keys.length, reads: log.reads };
}
