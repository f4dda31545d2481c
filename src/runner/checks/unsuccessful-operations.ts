import type { Model } from '../../models/model.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { ClientOperation } from '../../workloads/history-recorder.js';

/** If a kind of operation fails this many times and never succeeds, chance is an unlikely explanation. */
const MANY = 10;

/**
 * Returns true if a scenario relies on its history to show that properties hold. A negative control does not, because
 * it expects a violation.
 */
export function needsHistory({ expect }: Scenario): boolean {
  return expect.always.length > 0 && expect.violated.length === 0;
}

/**
 * Explains why a history has too few successful operations to show that a program is correct, or returns null. A
 * program that rejects every write trivially satisfies every consistency model. Maelstrom likewise requires one success
 * for each kind of operation.
 */
export function unsuccessfulOperations(operations: readonly ClientOperation[], model: Model): string | null {
  const counts = new Map<string, { invoked: number; ok: number }>();
  for (const { f, outcome } of operations) {
    const count = counts.get(f) ?? { invoked: 0, ok: 0 };
    counts.set(f, { invoked: count.invoked + 1, ok: count.ok + (outcome === 'ok' ? 1 : 0) });
  }
  const updates = [...counts].filter(([f]) => model.operations[f]?.readOnly !== true);
  const noUpdateSucceeded = updates.every(([, { ok }]) => ok === 0);
  const unsuccessful = [...counts].filter(([f, { invoked, ok }]) => {
    if (noUpdateSucceeded && updates.some(([update]) => update === f)) return true;
    // Under contention, every compare-and-set may correctly fail.
    return ok === 0 && invoked >= MANY && f !== 'cas';
  });
  if (unsuccessful.length === 0) return null;
  return unsuccessful.map(([f, { invoked }]) => `no ${f} succeeded (${invoked} invoked)`).join(', ');
}
