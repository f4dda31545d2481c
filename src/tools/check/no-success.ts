// A history in which every update, or every read, has failed satisfies almost any condition.

import { sequential } from '../../core/checkers/conditions/sequential.ts';
import { OK, type TransactionLog, WRITE } from '../../core/checkers/transactions/transaction-log.ts';
import type { HistoryWarning } from '../../core/histories/warnings.ts';
import type { Model } from '../../core/models/model.ts';
import type { History, HistoryEvent } from '../../core/workloads/history.ts';

type Access = 'update' | 'read';

/** The conditions that check a refusal under `--fail observed`. The others ignore it. */
export const CHECKING_REFUSALS: readonly string[] = ['linearizable', sequential.name];

/** Gives a doubt if updates were invoked and none succeeded, and likewise for reads. A checked refusal counts as a success. */
export function unsuccessfulOperations(history: History, model: Model, checksRefusals: boolean): HistoryWarning[] {
  const invoked = new Set<Access>();
  const succeeded = new Set<Access>();
  for (let index = 0; index < history.length; index++) {
    const { type, f } = history.at(index) as HistoryEvent;
    // A dequeue reads the queue, and succeeds even if nothing was written.
    const access = model.operations[f]!.readOnly || f === model.firstInFirstOut?.takes ? 'read' : 'update';
    const isCheckedRefusal = type === 'fail' && access === 'update' && checksRefusals;
    if (type === 'invoke') invoked.add(access);
    if (type === 'ok' || isCheckedRefusal) succeeded.add(access);
  }
  return [...invoked.difference(succeeded)].map(warningOf);
}

/** Gives a doubt if no transaction that writes has succeeded. Without a successful read, the check is already inconclusive. */
export function unsuccessfulTransactions(log: TransactionLog): HistoryWarning[] {
  let hasWrites = false;
  for (let step = 0; step < log.steps; step++) {
    if (log.role.at(step) !== WRITE) continue;
    if (log.outcome.at(log.transactionOf(step)) === OK) return [];
    hasWrites = true;
  }
  return hasWrites ? [warningOf('update')] : [];
}

function warningOf(access: Access): HistoryWarning {
  const fact = `Every ${access} failed or has an unknown outcome, so the check says little about lost writes.`;
  return { message: `${fact} Record a history in which some ${access}s succeed.`, line: null, isDoubt: true };
}
