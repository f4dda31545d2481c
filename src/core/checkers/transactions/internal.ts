import type { TransactionModel } from './micro-operations.ts';

/**
 * A step of a committed transaction, with its value encoded as integers (see ValueCodes). The content is null if a
 * read's result is unknown.
 */
export interface KnownStep {
  readonly key: number;
  readonly isRead: boolean;
  readonly content: readonly number[] | null;
}

/** A read that is inconsistent with its own transaction. */
export interface InternalFault {
  /** The index of the read step. */
  readonly read: number;
  /**
   * `own` means that the read missed the transaction's own write. `again` means that the read differed from an earlier
   * read. `future` means that the read saw a later write of the same transaction.
   */
  readonly kind: 'own' | 'again' | 'future';
  /**
   * The encoded values that the read should have returned, or that its list should have ended with. For `future`, these
   * are the values that it should not have seen.
   */
  readonly expected: readonly number[];
  readonly isWhole: boolean;
}

/**
 * A transaction's view of a key. The view consists of the key's prior contents (null if the transaction has not read
 * them) and the transaction's own writes.
 */
interface View {
  base: readonly number[] | null;
  own: number[];
  /** The reads that saw new contents, each with the values that the transaction had not written by then. */
  readonly sightings: { readonly read: number; readonly found: readonly number[] }[];
}

/**
 * Returns a transaction's most severe internal inconsistency, if any. `first` is the index of its first step. The weak
 * levels allow a repeated read to differ, so the check continues after such a read.
 */
export function internalFaultOf(
  steps: readonly KnownStep[],
  first: number,
  model: TransactionModel,
): InternalFault | null {
  if (steps.length < 2) return null;
  const views = new Map<number, View>();
  let firstDiffering: InternalFault | null = null;
  for (let index = 0; index < steps.length; index++) {
    const { key, isRead, content } = steps[index]!;
    const view = views.getOrInsertComputed(key, () => ({ base: null, own: [], sightings: [] }));
    if (content === null) continue;
    if (!isRead) {
      const early = view.sightings.find(({ found }) => found.includes(content[0]!));
      if (early !== undefined) return { read: early.read, kind: 'future', expected: content, isWhole: false };
      write(view, content[0]!, model);
      continue;
    }
    const fault = agrees(view, content) ? null : faultOf(view, content, first + index);
    if (fault?.kind === 'own') return fault;
    firstDiffering ??= fault;
    if (fault === null && view.base !== null) continue;
    view.base = content.slice(0, content.length - view.own.length);
    view.sightings.push({ read: first + index, found: view.base });
  }
  return firstDiffering;
}

function write(view: View, code: number, model: TransactionModel): void {
  if (model === 'list-append') {
    view.own.push(code);
    return;
  }
  // A write to a register replaces the previous value.
  view.base = [];
  view.own = [code];
}

function agrees({ base, own }: View, content: readonly number[]): boolean {
  if (base !== null && content.length !== base.length + own.length) return false;
  return endsWith(content, own) && (base === null || base.every((code, index) => code === content[index]));
}

function faultOf({ base, own }: View, content: readonly number[], read: number): InternalFault {
  const kind = endsWith(content, own) ? 'again' : 'own';
  return { read, kind, expected: [...(base ?? []), ...own], isWhole: base !== null };
}

function endsWith(content: readonly number[], end: readonly number[]): boolean {
  const start = content.length - end.length;
  return start >= 0 && end.every((code, index) => code === content[start + index]);
}
