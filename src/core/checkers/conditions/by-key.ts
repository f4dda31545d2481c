import { plural } from '../../base/text/quantities.ts';
import { valueText } from '../../models/exact-json.ts';
import type { Model } from '../../models/model.ts';
import type { History } from '../../workloads/history.ts';
import { type Condition, type ConditionOptions, type ConditionResult, fails, passes, undecided } from './condition.ts';
import { type ClientOperation, operationsByKey } from './operations.ts';
import { type Kind, kindOf } from './versions.ts';

/** The result of checking a condition on one key. */
export interface KeyFinding {
  /** The number of reads that could be checked. */
  readonly checked: number;
  /** The first violation, or null if there is none. */
  readonly conflict: {
    readonly detail: string;
    readonly read: ClientOperation;
    readonly events: readonly number[];
  } | null;
}

/** Checks each key separately. If several keys fail, the earliest failure is reported. */
export function checkKeys(
  history: History,
  model: Model,
  options: ConditionOptions,
  judge: (operations: readonly ClientOperation[]) => KeyFinding,
): ConditionResult {
  let checked = 0;
  let first: KeyFinding['conflict'] = null;
  let failed = 0;
  const byKey = operationsByKey(history, model, options);
  for (const operations of byKey.values()) {
    const finding = judge(operations);
    checked += finding.checked;
    if (finding.conflict === null) continue;
    failed++;
    if (first === null || finding.conflict.read.end < first.read.end) first = finding.conflict;
  }
  if (first !== null) {
    const others = failed === 1 ? '' : `; ${failed} keys fail`;
    return fails(first.detail + others, first.events);
  }
  if (checked === 0) return undecided('no read could be checked');
  return passes(`${plural(checked, 'read')} on ${plural(byKey.size, 'key')}`);
}

type KeyChecker = (history: History, operations: readonly ClientOperation[], model: Model) => KeyFinding;

/**
 * Checks each key's reads with the checker for its kind of object (register or grow-only). Keys of any other kind are
 * skipped.
 */
export function checkReads(checkers: Readonly<Record<Kind, KeyChecker>>): Condition['judge'] {
  return (history, model, options) =>
    checkKeys(history, model, options, (operations) => {
      const kind = kindOf(operations, model);
      return kind === null ? { checked: 0, conflict: null } : checkers[kind](history, operations, model);
    });
}

/** A completed read whose value is known. */
export type KnownRead = ClientOperation & { readonly returned: NonNullable<ClientOperation['returned']> | null };

export function isKnownRead(operation: ClientOperation): operation is KnownRead {
  return operation.readOnly && operation.ok && operation.returned !== undefined;
}

/** Formats a value for a message, shortening it if necessary. */
export function say(value: unknown): string {
  const text = valueText(value);
  return text.length <= 60 ? text : `${text.slice(0, 20)}…${text.slice(-40)}`;
}
