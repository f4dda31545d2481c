import type { TraceRow } from '../../core/runner/scenario-result.ts';

export const ABORTS = 'aborts';
export const IS_REFUSED = 'is refused';

/** Words negative responses. Only the decision tells an abort from a refusal by the data model, such as an overdraft. */
export function refusalVerbs(trace: readonly TraceRow[]): (response: TraceRow) => string {
  const operations = new Map<unknown, string>();
  for (const { kind, transaction, session, sequence, refused } of trace) {
    if (kind === 'transaction:begun') operations.set(transaction, `${session} ${sequence}`);
    if (kind === 'transaction:decided' && refused === true) operations.delete(transaction);
  }
  const unrefused = new Set(operations.values());
  return ({ process, sequence }) => (unrefused.has(`${process} ${sequence}`) ? ABORTS : IS_REFUSED);
}
