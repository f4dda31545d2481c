import type { Json, Model } from '../../../../src/core/models/model.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';

export interface OracleOperation {
  readonly call: HistoryEvent;
  readonly calledAt: number;
  readonly end: HistoryEvent | null;
  readonly endedAt: number;
}

/**
 * Checks a small history by trying every order, directly from the definition. It shares no code or optimization with
 * the checker.
 */
export function oracle(
  history: readonly HistoryEvent[],
  model: Model,
  refusals: 'dropped' | 'observed' = 'dropped',
): boolean {
  return canExplain(operationsOf(history, model, refusals), new Map(), model);
}

/**
 * Returns the index of the event that ends the shortest failing prefix, or null if the history is linearizable. The
 * later responses of open operations are taken into account.
 */
export function firstUnexplained(history: readonly HistoryEvent[], model: Model): number | null {
  const operations = operationsOf(history, model, 'dropped');
  for (let last = 0; last < history.length; last++) {
    const called = operations.filter(({ calledAt }) => calledAt <= last);
    const cut = called.map((operation) =>
      operation.endedAt <= last ? operation : { ...operation, endedAt: Number.POSITIVE_INFINITY },
    );
    if (!canExplain(cut, new Map(), model)) return last;
  }
  return null;
}

/**
 * Returns all possible states of a key just before a return. Earlier operations have taken effect, and other open
 * operations may have, with their eventual results.
 */
export function statesBefore(history: readonly HistoryEvent[], model: Model, key: string, last: number): Json[] {
  const others = operationsOf(history, model, 'dropped').filter(
    ({ call, calledAt, endedAt }) => calledAt < last && endedAt !== last && (!model.perKey || call.key === key),
  );
  const cut = others.map((operation) =>
    operation.endedAt < last ? operation : { ...operation, endedAt: Number.POSITIVE_INFINITY },
  );
  const found = new Map<string, Json>();
  visit(cut, model.initial, model, found);
  return [...found.values()];
}

function visit(left: readonly OracleOperation[], state: Json, model: Model, found: Map<string, Json>): void {
  const firstEnd = Math.min(...left.map((operation) => operation.endedAt));
  if (firstEnd === Number.POSITIVE_INFINITY) found.set(sorted(state), state);
  for (const operation of left) {
    if (operation.calledAt > firstEnd) continue;
    const effect = model.apply(state, operation.call);
    if (!explains(operation, effect.ok, effect.value, model)) continue;
    visit(
      left.filter((other) => other !== operation),
      effect.state,
      model,
      found,
    );
  }
}

export function operationsOf(
  history: readonly HistoryEvent[],
  model: Model,
  refusals: 'dropped' | 'observed',
): OracleOperation[] {
  const operations: OracleOperation[] = [];
  history.forEach((call, calledAt) => {
    if (call.type !== 'invoke') return;
    const endedAt = history.findIndex((event, at) => at > calledAt && event.process === call.process);
    const end = endedAt < 0 ? null : history[endedAt]!;
    const saysNothing = refusals === 'dropped' || model.operations[call.f]!.readOnly;
    if (end?.type === 'fail' && saysNothing) return;
    operations.push({
      call,
      calledAt,
      end,
      endedAt: end === null || end.type === 'info' ? Number.POSITIVE_INFINITY : endedAt,
    });
  });
  return operations;
}

function canExplain(left: readonly OracleOperation[], states: ReadonlyMap<string, Json>, model: Model): boolean {
  if (left.every((operation) => operation.endedAt === Number.POSITIVE_INFINITY)) return true;
  const firstEnd = Math.min(...left.map((operation) => operation.endedAt));
  return left.some((operation) => {
    if (operation.calledAt > firstEnd) return false;
    const key = model.perKey ? operation.call.key : '';
    const effect = model.apply(states.get(key) ?? model.initial, operation.call);
    if (!explains(operation, effect.ok, effect.value, model)) return false;
    const after = new Map(states).set(key, effect.state);
    return canExplain(
      left.filter((other) => other !== operation),
      after,
      model,
    );
  });
}

export function explains({ call, end }: OracleOperation, ok: boolean, value: Json, model: Model): boolean {
  if (end?.type === 'fail') return !ok;
  if (!ok) return false;
  if (end === null || end.type === 'info') return true;
  const seen = end.value as Json;
  const compared = model.observed
    ? model.observed(call.f, seen)
    : model.operations[call.f]!.readOnly
      ? seen
      : undefined;
  return compared === undefined || sorted(compared) === sorted(value);
}

export function sorted(value: Json): string {
  return JSON.stringify(value, (_, field) =>
    field !== null && typeof field === 'object' && !Array.isArray(field)
      ? Object.fromEntries(Object.entries(field).sort(([left], [right]) => (left < right ? -1 : 1)))
      : field,
  );
}
