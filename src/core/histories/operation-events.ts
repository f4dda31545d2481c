import { counter } from '../models/counter.ts';
import { canonicalText, isArray } from '../models/json.ts';
import { log } from '../models/log.ts';
import type { Json, Model } from '../models/model.ts';
import { register } from '../models/register.ts';
import type { HistoryEvent } from '../workloads/history.ts';
import type { EventTaker, ParsedEvent } from './parsed-event.ts';
import { HistoryProblem } from './problem.ts';
import type { UsedValues } from './used-values.ts';

/** A store that keeps a log or a counter under a key returns nil until the first update. */
const NEVER_WRITTEN = new Map<unknown, Json>([
  [log.apply, log.initial],
  [counter.apply, counter.initial],
]);

/** Receives the events of a history, each with its 1-based source line. */
export interface EventSink {
  /** @throws Error if no client could have recorded the event */
  append(event: HistoryEvent, line: number): void;
}

/** How to interpret the events of a file. */
export interface Meaning {
  /** The model of the object that the clients used. */
  readonly model: Model;
  /** If true, the value of an event that has no key field is a `[key, value]` pair. */
  readonly independent: boolean;
  /** The meaning of null as the result of a successful read. */
  readonly nil: 'observed' | 'unknown';
}

/**
 * Converts parsed events into events for a model. The conversion resolves operation aliases, extracts keys from `[key,
 * value]` pairs, and interprets null read results.
 */
export class OperationEvents implements EventTaker {
  /** Whether a queue was drained. */
  hasDrains = false;
  /** Whether the history has a `broadcast` operation. */
  hasBroadcasts = false;
  /** The invocation indexes of the final reads. These indexes are valid only if no queue was drained. */
  readonly finalReads = new Set<number>();
  private taken = 0;
  readonly meaning: Meaning;
  private readonly history: EventSink;
  private readonly names: ReadonlyMap<string, string>;
  private readonly values: UsedValues | null;
  private readonly drains: Drains | null;

  constructor(meaning: Meaning, history: EventSink, values: UsedValues | null = null) {
    this.values = values;
    this.meaning = meaning;
    this.history = history;
    this.names = namesOf(meaning.model);
    const { firstInFirstOut } = meaning.model;
    this.drains = firstInFirstOut?.drains === undefined ? null : new Drains(firstInFirstOut.takes, history);
  }

  take(event: ParsedEvent, line: number): void {
    const { model, independent, nil } = this.meaning;
    const { type } = event;
    const f = this.nameInModel(event.f);
    const isRead = Object.hasOwn(model.operations, f) && model.operations[f]!.readOnly;
    const { key, value: given } = independent && event.key === null ? splitPair(event, isRead) : event;
    const isNameless = model.valuesNameClients && type === 'invoke' && (given === null || given === undefined);
    let value = isNameless ? (event.client ?? event.process) : given;
    if (type === 'invoke' && isRead && event.isOnlyValue) value = null;
    // The only value of an increment is its amount, which must not be checked as a total.
    if (type === 'ok' && !isRead && event.isOnlyValue && model.apply === counter.apply) value = null;
    const isUnknownNil = type === 'ok' && isRead && (value === null || value === undefined) && nil === 'unknown';
    if (isUnknownNil) value = undefined;
    else if (type === 'ok' && isRead && value === null) value = NEVER_WRITTEN.get(model.apply) ?? null;
    this.hasBroadcasts ||= event.f === 'broadcast';
    if (type === 'invoke' && isRead && event.isFinal) this.finalReads.add(this.taken);
    this.taken++;
    const { process, timeUs } = event;
    const converted = { process, type, f, key: key ?? '', value, timeUs };
    this.values?.see(converted, line, { isRead, isUnknownNil, hasResultField: event.isOnlyValue === false });
    if (this.drains === null) this.history.append(converted, line);
    else {
      const isDrain = f === model.firstInFirstOut!.drains;
      this.hasDrains ||= isDrain;
      this.drains.append(converted, line, isDrain);
    }
  }

  end(): void {
    this.drains?.end();
  }

  nameInModel(f: string): string {
    return this.names.get(f) ?? this.names.get(f.toLowerCase()) ?? f;
  }
}

/** Maps each operation name and alias to the model's name for the operation. */
export function namesOf({ operations }: Model): ReadonlyMap<string, string> {
  const names = Object.entries(operations);
  const others = names.flatMap(([name, { alsoCalled = [] }]) => alsoCalled.map((other) => [other, name] as const));
  return new Map([...others, ...names.map(([name]) => [name, name] as const)]);
}

/** Returns a sentence to append to the error for a flat `[key from to]`. Only history files put keys in values. */
export function flatCasAdvice({ f, key, value }: ParsedEvent | HistoryEvent): string {
  const isCas = namesOf(register).get(f.toLowerCase()) === 'cas';
  const isTriple = Array.isArray(value) && value.length === 3;
  return isCas && isTriple && !key ? '. If the first value is a key, write [key [from to]]' : '';
}

function splitPair(event: ParsedEvent, isRead: boolean): Pick<ParsedEvent, 'key' | 'value'> {
  const { type, value } = event;
  if (isPair(value)) {
    const [key, rest] = value;
    return { key: typeof key === 'string' ? key : canonicalText(key), value: rest };
  }
  // Only the values of invocations and successful reads are used.
  if (type !== 'invoke' && !(type === 'ok' && isRead)) return { key: null, value: null };
  const found = JSON.stringify(value) ?? 'nothing';
  throw new Error(`expected a pair [key value], as required by --independent, found ${found}${flatCasAdvice(event)}`);
}

export function isPair(value: unknown): value is readonly [Json, Json] {
  return isArray(value as Json) && (value as readonly Json[]).length === 2;
}

const incompleteDrain = 'a drain did not complete, so the values that it removed are unknown';

/** The first process number for the synthetic processes that perform the dequeues of a drain. */
const FIRST_HELPER = 1_000_000;

interface HeldEvent {
  readonly event: HistoryEvent;
  readonly line: number;
}

/**
 * Expands a drain operation into one dequeue per returned value, plus a final dequeue that finds the queue empty.
 * Synthetic processes perform these dequeues between the drain's invocation and its response. The number of dequeues is
 * known only from the response, so events are buffered until the response arrives.
 */
class Drains {
  private readonly takes: string;
  private readonly history: EventSink;
  private readonly open = new Map<number, number>();
  private held: (readonly HeldEvent[])[] = [];
  private helpers = 0;

  constructor(takes: string, history: EventSink) {
    this.takes = takes;
    this.history = history;
  }

  append(event: HistoryEvent, line: number, isDrain: boolean): void {
    if (!isDrain) this.pass({ event, line });
    else if (event.type === 'invoke') {
      this.open.set(event.process, this.held.length);
      this.held.push([{ event, line }]);
    } else this.finish(event, line);
  }

  end(): void {
    const [place] = this.open.values();
    if (place !== undefined) throw new HistoryProblem(this.held[place]![0]!.line, incompleteDrain);
  }

  private pass(...events: readonly HeldEvent[]): void {
    if (this.open.size > 0) this.held.push(events);
    else for (const { event, line } of events) this.history.append(event, line);
  }

  private finish(event: HistoryEvent, line: number): void {
    const place = this.open.get(event.process);
    if (place === undefined)
      throw new Error(`process ${event.process} completes '${event.f}' without an open invocation`);
    if (event.type === 'info') throw new Error(incompleteDrain);
    const taken = event.type === 'ok' ? ((event.value ?? []) as Json) : null;
    if (taken !== null && !isArray(taken))
      throw new Error(`expected a drain to return a list, found ${JSON.stringify(taken)}`);
    const answers = taken === null ? [] : [...taken, null];
    const [called] = this.held[place]!;
    const helper = (index: number) => ({ f: this.takes, process: FIRST_HELPER + this.helpers + index });
    this.held[place] = answers.map((_, index) => ({
      ...called!,
      event: { ...called!.event, ...helper(index), value: null },
    }));
    this.open.delete(event.process);
    this.held.push(answers.map((value, index) => ({ event: { ...event, ...helper(index), value }, line })));
    this.helpers += answers.length;
    if (this.open.size > 0) return;
    const { held } = this;
    this.held = [];
    this.pass(...held.flat());
  }
}
