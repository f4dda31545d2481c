import type { AnomalyExplainer } from './anomaly-explainer.ts';
import { kindsOf } from './cycle-anomalies.ts';
import type { Digraph } from './digraph.ts';
import { Events } from './events.ts';
import { anomalyNamed, type Level, type OrderName, refutes, type SessionLevel, type Variant } from './levels.ts';
import { findOrder } from './order-search.ts';
import type { Mismatch } from './replay.ts';
import type { ReadAnomaly } from './single-reads.ts';
import { READ, type TransactionLog } from './transaction-log.ts';

type AnyLevel = Level | SessionLevel;

/** The levels that an order satisfies, and the anomaly that is reported if there is no such order. */
interface Requirement {
  readonly levels: readonly [AnyLevel, ...AnyLevel[]];
  readonly name: OrderName;
  readonly variant: Variant;
}

/** The strongest comes first, because its order also satisfies all the others. */
const requirements: readonly Requirement[] = [
  { levels: ['strict-serializable'], name: 'no-serial-order', variant: '-realtime' },
  { levels: ['strong-session-serializable'], name: 'no-serial-order', variant: '-process' },
  { levels: ['serializable', 'repeatable-read'], name: 'no-serial-order', variant: '' },
  { levels: ['strong-session-snapshot-isolation'], name: 'no-snapshot-order', variant: '-process' },
  { levels: ['snapshot-isolation'], name: 'no-snapshot-order', variant: '' },
];

/** The maximum number of mismatches that an anomaly describes. */
const MOST_MISMATCHES = 8;

export interface OrderAnomalies {
  readonly anomalies: readonly ReadAnomaly[];
  /** The levels whose search ran out of budget. */
  readonly undecided: readonly AnyLevel[];
}

/**
 * The dependencies give only a part of the order of versions, so a history without a cycle may still violate a level.
 * This function searches for an order for each level that the `known` anomalies do not refute.
 */
export function findOrderAnomalies(
  log: TransactionLog,
  committed: Uint8Array,
  graph: Digraph,
  known: readonly ReadAnomaly[],
  budget: number,
): OrderAnomalies {
  const anomalies = new Map<AnyLevel, ReadAnomaly>();
  const undecided: AnyLevel[] = [];
  const satisfied: AnyLevel[] = [];
  for (const { levels, name, variant } of requirements) {
    const absence = { name: `${name}${variant}` as const, refutes: anomalyNamed(`${name}${variant}`).refutes };
    if (known.some((anomaly) => refutes(anomaly, levels[0]))) continue;
    // An order for a stronger level also satisfies this one.
    if (satisfied.some((level) => refutes(absence, level))) continue;
    const hasSnapshots = name === 'no-snapshot-order';
    // With lists, every order that respects the dependencies is a valid serial order.
    if (log.model === 'list-append' && !hasSnapshots) {
      satisfied.push(levels[0]);
      continue;
    }
    const result = findOrder(log, committed, new Events(graph, hasSnapshots), kindsOf(variant), budget);
    if (result === 'found') satisfied.push(levels[0]);
    else if (result === 'out-of-budget') undecided.push(...levels);
    else {
      // An anomaly that needs fewer assumptions replaces those of the stronger levels.
      for (const level of anomalies.keys()) if (refutes(absence, level)) anomalies.delete(level);
      anomalies.set(levels[0], { ...absence, ...exampleOf(log, result) });
    }
  }
  const found = [...anomalies.values()];
  return { anomalies: found, undecided: undecided.filter((level) => !found.some((each) => refutes(each, level))) };
}

function exampleOf(
  log: TransactionLog,
  mismatches: readonly Mismatch[],
): Pick<ReadAnomaly, 'transactions' | 'message'> {
  const distinct = [...new Map(mismatches.map((each) => [`${each.step} ${each.rival}`, each])).values()];
  const shown = distinct.slice(0, MOST_MISMATCHES).sort((left, right) => left.step - right.step);
  const involved = shown.flatMap(({ step, rival }) => [log.transactionOf(step), writerAt(log, step), rival]);
  const more = distinct.length > shown.length ? `, and ${distinct.length - shown.length} more,` : '';
  const message = (explainer: AnomalyExplainer): string => {
    const demands = shown.map((mismatch) => demandOf(log, explainer, mismatch));
    return `${demands.join('; ')}; every way to meet these conditions${more} creates a cycle of dependencies`;
  };
  const transactions = [...new Set(involved)].sort((left, right) => left - right);
  return { transactions, message };
}

function demandOf(log: TransactionLog, explainer: AnomalyExplainer, { step, rival }: Mismatch): string {
  const [writer, other, key] = [explainer.nameOf(writerAt(log, step)), explainer.nameOf(rival), explainer.keyOf(step)];
  if (log.role.at(step) !== READ) return `${writer} and ${other} both wrote ${key}, so they must not overlap`;
  const reader = explainer.nameOf(log.transactionOf(step));
  return `${reader} read ${explainer.reading(step)}, so ${other} wrote ${key} before ${writer} or after that read`;
}

/** Returns the writer of the version that a step read or wrote. */
function writerAt(log: TransactionLog, step: number): number {
  return log.versions.writerOf(log.version.at(step));
}
