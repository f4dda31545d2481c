import type { ConditionVerdict } from '../../core/checkers/check-history.ts';
import { sessionLevels } from '../../core/checkers/transactions/index.ts';
import type { ColumnHistory } from './readers/column-history.ts';

const BY_CLIENT_ORDER: readonly string[] = [
  'sequential',
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  ...sessionLevels,
];

/**
 * Whether a condition or an isolation level ignores real time, and uses the order of each client's operations instead.
 * That order is known even if one operation ends at the instant when the next starts.
 */
export function usesClientOrder(name: string): boolean {
  return BY_CLIENT_ORDER.includes(name);
}

/** Makes a verdict refer to another order of the same events. */
export function renumbered(verdict: ConditionVerdict, from: ColumnHistory, to: ColumnHistory): ConditionVerdict {
  const lines = new Set(verdict.events.map((event) => from.lineOf(event)));
  const wanted = new Set(verdict.events.map((event) => identityOf(from, event)));
  const events: number[] = [];
  for (let event = 0; event < to.length && wanted.size > 0; event++)
    if (lines.has(to.lineOf(event)) && wanted.delete(identityOf(to, event))) events.push(event);
  return { ...verdict, events };
}

function identityOf(history: ColumnHistory, event: number): string {
  const { type, f, key, value } = history.at(event)!;
  return JSON.stringify([history.lineOf(event), type, f, key, value]);
}
