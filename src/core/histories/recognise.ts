import { nearest } from '../base/text/nearest.ts';
import { isArray, isRecord } from '../models/json.ts';
import type { Json, Model } from '../models/model.ts';
import { models } from '../models/registry.ts';
import type { HistoryEvent } from '../workloads/history.ts';
import { isPair, namesOf } from './operation-events.ts';
import type { ParsedEvent } from './parsed-event.ts';

/** Whether the operations are transactions, which are lists of micro-operations with their own keys. */
export function areTransactions(events: readonly ParsedEvent[]): boolean {
  const asked = events.find(({ type, value }) => type === 'invoke' && isArray((value ?? null) as Json));
  const steps = asked?.value as readonly Json[] | undefined;
  return steps !== undefined && steps.length > 0 && steps.every(isStep);
}

function isStep(step: Json): boolean {
  return isArray(step) && step.length >= 2 && ['r', 'w', 'append', 'read', 'write'].includes(step[0] as string);
}

/** Whether the transactions append to lists instead of writing registers. */
export function appendsToLists(events: readonly ParsedEvent[]): boolean {
  const steps = events.flatMap(({ value }) => (isArray((value ?? null) as Json) ? (value as readonly Json[]) : []));
  return steps.some((step) => isArray(step) && (step[0] === 'append' || isArray(step[2] ?? null)));
}

/**
 * Whether the event values are `[key, value]` pairs. The value of every invocation must be a pair, and at least one
 * pair must be `[key, nil]`.
 */
export function haveKeysInValues(events: readonly ParsedEvent[]): boolean {
  const asked = events.filter(({ type, key }) => type === 'invoke' && key === null);
  const isPaired = asked.length > 0 && asked.every(({ value }) => isPair(value) && value[0] !== null);
  return isPaired && asked.some(({ value }) => isPair(value) && value[1] === null);
}

/**
 * Returns the model that accepts the operation names, arguments and read results of these events, or null. If several
 * models match, the one that needs the fewest aliases is chosen.
 */
export function recogniseModel(events: readonly ParsedEvent[], independent: boolean): Model | null {
  const clients = independent ? events.map(withoutKey) : events;
  const names = new Set(clients.map(({ f }) => f));
  const fitting = models.flatMap((model) => {
    const known = namesOf(model);
    const used = [...names].filter((f) => f !== model.firstInFirstOut?.drains);
    const isFitting = used.every((f) => known.has(f.toLowerCase())) && canBeOf(clients, model, known);
    return isFitting ? [{ model, own: used.filter((f) => known.get(f) === f).length }] : [];
  });
  const most = Math.max(...fitting.map(({ own }) => own));
  return fitting.find(({ own }) => own === most)?.model ?? null;
}

/**
 * Finds the first operation with an unknown name, and suggests a similar name from a model that supports all the other
 * operations.
 */
export function misspeltOperation(
  events: readonly ParsedEvent[],
): { readonly event: number; readonly meant: string } | null {
  const known = models.map((model) => [...namesOf(model).keys()]);
  const all = new Set(known.flat());
  const event = events.findIndex(({ f }) => !all.has(f.toLowerCase()));
  if (event < 0) return null;
  const others = new Set(events.map(({ f }) => f.toLowerCase()).filter((f) => all.has(f)));
  const fitting = known.filter((names) => [...others].every((f) => names.includes(f)));
  const meant = nearest(events[event]!.f, new Set(fitting.flat()));
  return meant === null ? null : { event, meant };
}

/**
 * Finds an invocation with a malformed argument, if every model that knows all the operation names rejects one. The
 * problem is that of the model which accepts the most events.
 */
export function malformedOperation(
  events: readonly ParsedEvent[],
  independent: boolean,
): { readonly event: number; readonly problem: string } | null {
  const clients = independent ? events.map(withoutKey) : events;
  const rejections = models.flatMap((model) => {
    const known = namesOf(model);
    if (!clients.every(({ f }) => known.has(f.toLowerCase()))) return [];
    const problems = clients.map(({ type, f, value }) =>
      type === 'invoke' ? model.problemWith?.({ f: known.get(f.toLowerCase())!, key: '', value }) : null,
    );
    const event = problems.findIndex((problem) => problem != null);
    return [{ event, problem: problems[event] ?? '' }];
  });
  if (rejections.some(({ event }) => event < 0)) return null;
  return rejections.sort((a, b) => b.event - a.event)[0] ?? null;
}

/**
 * Returns true if there is at least one event, and every event is a valid operation of the model without using aliases.
 */
export function hasOperations(model: Model, events: readonly ParsedEvent[]): boolean {
  const isValid = ({ type, f, value }: ParsedEvent) =>
    Object.hasOwn(model.operations, f) && (type !== 'invoke' || !model.problemWith?.({ f, key: '', value }));
  return events.length > 0 && events.every(isValid);
}

function withoutKey(event: ParsedEvent): ParsedEvent {
  return event.key === null && isPair(event.value) ? { ...event, value: event.value[1] } : event;
}

function canBeOf(events: readonly ParsedEvent[], model: Model, known: ReadonlyMap<string, string>): boolean {
  const written = new Set<string>();
  const isText = typeof model.initial === 'string';
  if (isText && !events.some(({ type, value }) => type === 'invoke' && typeof value === 'string')) return false;
  return events.every(({ type, f: name, value }) => {
    const f = known.get(name.toLowerCase())!;
    const isRead = model.operations[f]?.readOnly === true;
    if (type === 'invoke') {
      if (!isRead) written.add(shapeOf(value as Json));
      return (model.problemWith?.({ f, key: '', value } as HistoryEvent) ?? null) === null;
    }
    if (type !== 'ok' || !isRead || value === null || value === undefined) return true;
    // A register can hold any value, so a structured result must resemble a value that was written.
    if (model.initial === null) return shapeOf(value as Json) === 'value' || written.has(shapeOf(value as Json));
    return mayReturn(model, value as Json);
  });
}

/** Whether a read can return a value of this type. In all built-in models, a read returns the whole state. */
export function mayReturn({ initial }: Model, value: Json): boolean {
  if (initial === null) return true;
  return shapeOf(value) === shapeOf(initial) && (typeof initial !== 'number' || typeof value === 'number');
}

function shapeOf(value: Json): 'list' | 'map' | 'value' {
  return isArray(value) ? 'list' : isRecord(value) ? 'map' : 'value';
}
