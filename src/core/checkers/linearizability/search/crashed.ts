import { NEVER, type ObjectHistory } from '../object-history.ts';

/**
 * A class of identical operations that never returned. These operations are interchangeable, so it is enough to count
 * how many took effect and to use them in invocation order.
 */
export interface CrashedClass {
  readonly kind: number;
  readonly operations: readonly number[];
}

/** Returns the classes of crashed operations, ordered by their first invocation. */
export function crashedClasses(history: ObjectHistory): CrashedClass[] {
  const byKind = new Map<number, number[]>();
  for (let operation = 0; operation < history.operations; operation++) {
    if (history.returnAt[operation] !== NEVER) continue;
    const kind = history.kind[operation]!;
    const known = byKind.get(kind);
    if (known === undefined) byKind.set(kind, [operation]);
    else known.push(operation);
  }
  return [...byKind].map(([kind, operations]) => ({ kind, operations }));
}
