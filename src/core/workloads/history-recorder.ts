import { Column } from '../models/column.ts';
import { eachOf } from '../sim/each-of.ts';
import type { LateResponse, Listener, SecondResponse } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { NodeId } from '../sim/message.ts';
import { NameTable } from '../sim/name-table.ts';
import type { World } from '../sim/world.ts';
import { commandId, type History, type HistoryEvent } from './history.ts';

interface TimedResponse extends Pick<SecondResponse, 'outcome' | 'value'> {
  readonly atUs: number;
}

/** An operation with the response that its client accepted, and a later one. */
export interface AnsweredTwice {
  readonly client: NodeId;
  readonly call: HistoryEvent;
  readonly first: TimedResponse;
  readonly second: TimedResponse & { readonly isAfterNextRequest: boolean };
}

/** An operation as its client saw it. */
export interface ClientOperation {
  readonly client: NodeId;
  readonly process: number;
  readonly sequence: number;
  readonly f: string;
  readonly key: string;
  readonly value: unknown;
  readonly invokedUs: number;
  /** The outcome, or null while the operation is in flight. */
  readonly outcome: 'ok' | 'fail' | 'info' | null;
  /** The completion time, or null while the operation is in flight. */
  readonly endedUs: number | null;
}

/** Whether an operation completed: it succeeded, or the state machine rejected it. */
export function isAnswered({ outcome }: ClientOperation): boolean {
  return outcome === 'ok' || outcome === 'fail';
}

/**
 * The outcomes, indexed by the numeric code that is stored in the outcome column. Code 0 means that the operation is in
 * flight.
 */
const outcomes = [null, 'ok', 'fail', 'info', 'info'] as const;
const OK = 1;
const FAIL = 2;
const INFO = 3;
/** The code for an operation that the history records as failed, but that metrics do not count as a response. */
const REJECTED = 4;

/** A late response, which replaces the `info` event of its operation. */
interface LateEvent {
  readonly operation: number;
  /** The number of other events that had been recorded when it arrived. */
  readonly position: number;
  readonly event: HistoryEvent;
}

/** Column storage for operations, indexed by operation number. */
class Columns {
  /** The distinct pairs of operation name and key. */
  readonly questions: { readonly f: string; readonly key: string }[] = [];
  readonly client = new Column(Int32Array);
  readonly process = new Column(Float64Array);
  readonly sequence = new Column(Int32Array);
  readonly question = new Column(Int32Array);
  readonly invokedUs = new Column(Float64Array);
  readonly endedUs = new Column(Float64Array);
  readonly outcome = new Column(Uint8Array);
  readonly asked: unknown[] = [];
  readonly answers: unknown[] = [];
}

/**
 * A view of one operation in the column storage. The view copies only the fields that every metric reads, because full
 * copies would dominate the memory usage of a long run.
 */
class RecordedOperation implements ClientOperation {
  readonly client: NodeId;
  readonly f: string;
  readonly invokedUs: number;
  readonly outcome: ClientOperation['outcome'];
  readonly endedUs: number | null;
  private readonly columns: Columns;
  private readonly number: number;

  constructor(columns: Columns, number: number) {
    this.columns = columns;
    this.number = number;
    this.client = columns.client.at(number) as NodeId;
    this.f = columns.questions[columns.question.at(number)]!.f;
    // Rounding lets V8 store small integers inline instead of boxing them.
    this.invokedUs = Math.round(columns.invokedUs.at(number));
    this.outcome = outcomes[columns.outcome.at(number)]!;
    this.endedUs = this.outcome === null ? null : Math.round(columns.endedUs.at(number));
  }

  get process(): number {
    return this.columns.process.at(this.number);
  }

  get sequence(): number {
    return this.columns.sequence.at(this.number);
  }

  get key(): string {
    return this.columns.questions[this.columns.question.at(this.number)]!.key;
  }

  get value(): unknown {
    return this.columns.asked[this.number];
  }
}

/**
 * Records the client history, which is the only state that always grows with the length of a run. The history is stored
 * in columns, at about 50 bytes per operation, and can be read as events or as operations.
 *
 * Operations show what the clients experienced, and serve the metrics. Events serve the checkers, so they also include
 * late responses.
 */
export class HistoryRecorder implements Listener, History {
  private readonly world: Pick<World, 'now'>;
  private readonly columns = new Columns();
  /** The latest operation of each process. A process has at most one operation in flight. */
  private readonly latest = new Map<number, number>();
  /** The latest operation for each element of `questions`. */
  private readonly latestOfQuestion: number[] = [];
  private readonly latestOfClient: Record<NodeId, number> = {};
  private readonly numberOf = new Map<string, Map<string, number>>();

  /** The events in time order. The invocation of operation n is encoded as n, and its completion as −1 − n. */
  private readonly order = new Column(Int32Array);
  /** The events as an array, which is built when a caller first requests it. */
  private list: HistoryEvent[] | null = null;
  /** The operation with which each process ended, while its outcome is unknown. */
  private readonly abandoned = new Map<number, number>();
  private readonly late: LateEvent[] = [];
  private readonly seconds: (SecondResponse & AnsweredTwice['second'])[] = [];
  /** The latest of those responses to each request that its client has left behind. */
  private readonly secondsToOld = new Map<number, SecondResponse>();
  /** Replaces the beginning of `order`, once late responses have been included. */
  private revised: readonly (number | HistoryEvent)[] = [];

  constructor(world: Pick<World, 'now'>) {
    this.world = world;
  }

  onInvoke(client: NodeId, { process, sequence, f, key, value }: Observations['invoke']): void {
    const operation = this.columns.asked.length;
    this.latest.set(process, operation);
    this.columns.client.push(client);
    this.columns.process.push(process);
    this.columns.sequence.push(sequence);
    const question = this.questionOf(f, key);
    this.latestOfQuestion[question] = operation;
    this.latestOfClient[client] = operation;
    this.columns.question.push(question);
    this.columns.invokedUs.push(this.world.now());
    this.columns.endedUs.push(0);
    this.columns.outcome.push(0);
    this.columns.asked.push(value);
    this.columns.answers.push(null);
    this.note(operation);
  }

  private questionOf(f: string, key: string): number {
    let numbers = this.numberOf.get(f);
    if (numbers === undefined) {
      numbers = new Map();
      this.numberOf.set(f, numbers);
    }
    let number = numbers.get(key);
    if (number === undefined) {
      number = this.columns.questions.push({ f, key }) - 1;
      numbers.set(key, number);
    }
    return number;
  }

  onOk(_client: NodeId, { process, value }: Observations['ok']): void {
    this.close(process, OK, value);
  }

  onFail(_client: NodeId, { process }: Observations['fail']): void {
    this.close(process, FAIL, null);
  }

  /** Records an unknown outcome, after which the client continues under a new process number. */
  onInfo(_client: NodeId, { process, rejected }: Observations['info']): void {
    this.close(process, rejected ? REJECTED : INFO, null);
    if (!rejected) this.abandoned.set(process, this.latest.get(process)!);
    this.latest.delete(process);
  }

  onLate(_client: NodeId, { process, outcome, value }: LateResponse): void {
    const operation = this.abandoned.get(process);
    if (operation === undefined) return;
    this.abandoned.delete(process);
    const result = outcome === 'rejected' ? ({ type: 'fail', rejected: true } as const) : { type: outcome };
    const event = { ...this.eventOf(operation), ...result, value, timeUs: this.world.now() };
    this.late.push({ operation, position: this.length, event });
  }

  onSecondResponse(_client: NodeId, response: SecondResponse): void {
    const { process, sequence, outcome, value } = response;
    const latest = this.latest.get(process);
    const isAfterNextRequest = latest === undefined || this.columns.sequence.at(latest) > sequence;
    if (latest !== undefined && isAfterNextRequest && this.isRepetition(response)) return;
    this.seconds.push({ process, sequence, outcome, value, atUs: this.world.now(), isAfterNextRequest });
  }

  /** A server that replays its log may answer every old request again after each restart. */
  private isRepetition(response: SecondResponse): boolean {
    const id = commandId(response.process, response.sequence);
    const earlier = this.secondsToOld.get(id);
    if (earlier?.outcome === response.outcome && earlier.value === response.value) return true;
    this.secondsToOld.set(id, response);
    return false;
  }

  /**
   * The further responses to operations that had ended with `ok` or `fail`, in the order of arrival. A response that
   * only repeats the previous one may be omitted.
   */
  get answeredTwice(): readonly AnsweredTwice[] {
    if (this.seconds.length === 0) return [];
    const { client, process, sequence, outcome } = this.columns;
    const repeated = new Set(this.seconds.map((second) => commandId(second.process, second.sequence)));
    const ended = new Map<number, number>();
    for (let operation = 0; operation < outcome.length; operation += 1) {
      const id = commandId(process.at(operation), sequence.at(operation));
      const hasEnded = outcome.at(operation) === OK || outcome.at(operation) === FAIL;
      if (hasEnded && repeated.has(id)) ended.set(id, operation);
    }
    return this.seconds.flatMap((second) => {
      const operation = ended.get(commandId(second.process, second.sequence));
      if (operation === undefined) return [];
      const { type, value, timeUs: atUs } = this.eventOf(-1 - operation);
      // A response that precedes its request is meant for another one.
      if (second.atUs < atUs) return [];
      const first = { outcome: type as TimedResponse['outcome'], value, atUs };
      return { client: client.at(operation) as NodeId, call: this.eventOf(operation), first, second };
    });
  }

  onEnd(): void {
    this.includeLateResponses();
  }

  /** This moves events, so it waits for the final checks. Until then, a property may follow the history by index. */
  includeLateResponses(): void {
    if (this.late.length === 0) return;
    const { list } = this;
    this.revised = this.orderWith(this.late);
    if (list === null) return;
    for (const [index, event] of this.revised.entries()) list[index] = this.eventOf(event);
  }

  private orderWith(late: readonly LateEvent[]): readonly (number | HistoryEvent)[] {
    const replaced = new Set(late.map(({ operation }) => -1 - operation));
    const order: (number | HistoryEvent)[] = [];
    let next = 0;
    for (let index = 0; index < this.length; index += 1) {
      const event = this.order.at(index);
      if (!replaced.has(event)) order.push(event);
      for (; late[next]?.position === index + 1; next += 1) order.push(late[next]!.event);
    }
    return order;
  }

  /** The history as it was known at a time. */
  eventsUntil(endUs: number): readonly HistoryEvent[] {
    const order = this.orderWith(this.late.filter(({ event }) => event.timeUs <= endUs));
    return order.map((event) => this.eventOf(event)).filter(({ timeUs }) => timeUs <= endUs);
  }

  get hasLateResponses(): boolean {
    return this.late.length > 0;
  }

  get hasLateSuccess(): boolean {
    return this.late.some(({ event }) => event.type === 'ok');
  }

  /** The history without late responses. */
  get eventsInTime(): readonly HistoryEvent[] {
    return this.orderWith([]).map((event) => this.eventOf(event));
  }

  private close(process: number, outcome: number, value: unknown): void {
    const operation = this.latest.get(process);
    if (operation === undefined) throw new Error(`process ${process} completed an operation without invoking one`);
    this.columns.outcome.set(operation, outcome);
    this.columns.endedUs.set(operation, this.world.now());
    this.columns.answers[operation] = value;
    this.note(-1 - operation);
  }

  private note(event: number): void {
    this.order.push(event);
    this.list?.push(this.at(this.length - 1)!);
  }

  get length(): number {
    return this.order.length;
  }

  at(index: number): HistoryEvent | undefined {
    if (index < 0 || index >= this.order.length) return undefined;
    return this.eventOf(index < this.revised.length ? this.revised[index]! : this.order.at(index));
  }

  private eventOf(event: number | HistoryEvent): HistoryEvent {
    if (typeof event !== 'number') return event;
    const isCall = event >= 0;
    const operation = isCall ? event : -1 - event;
    const { f, key } = this.columns.questions[this.columns.question.at(operation)]!;
    // As in `RecordedOperation`, rounding keeps V8 from boxing the numbers.
    const recorded: HistoryEvent = {
      process: Math.round(this.columns.process.at(operation)),
      type: isCall ? 'invoke' : outcomes[this.columns.outcome.at(operation)]!,
      f,
      key,
      value: isCall ? this.columns.asked[operation] : this.columns.answers[operation],
      timeUs: Math.round((isCall ? this.columns.invokedUs : this.columns.endedUs).at(operation)),
    };
    const isRejected = !isCall && this.columns.outcome.at(operation) === REJECTED;
    return isRejected ? { ...recorded, type: 'fail', rejected: true } : recorded;
  }

  /**
   * Returns the history as an array that keeps growing during the run. The array uses several times as much memory as
   * the column storage.
   */
  get events(): readonly HistoryEvent[] {
    this.list ??= Array.from({ length: this.length }, (_, index) => this.at(index)!);
    return this.list;
  }

  /** The latest operation of each client, and of each type on each key. The most recent comes first. */
  get latestOperations(): readonly ClientOperation[] {
    const numbers = new Set([...this.latestOfQuestion, ...Object.values(this.latestOfClient)]);
    return [...numbers].sort((a, b) => b - a).map((operation) => new RecordedOperation(this.columns, operation));
  }

  get inFlight(): readonly ClientOperation[] {
    const latest = [...this.latest.values()].map((operation) => new RecordedOperation(this.columns, operation));
    return latest.filter(({ outcome }) => outcome === null);
  }

  /** Returns the matching operation that ended last, unless it ended before `fromUs`. */
  findLast(matches: (operation: ClientOperation) => boolean, fromUs = 0): ClientOperation | undefined {
    for (let index = this.order.length - 1; index >= 0; index -= 1) {
      const event = this.order.at(index);
      if (event >= 0) continue;
      const operation = new RecordedOperation(this.columns, -1 - event);
      if (operation.endedUs! < fromUs) return undefined;
      if (matches(operation)) return operation;
    }
    return undefined;
  }

  /** The operations that have ended at or after a time, the latest first. */
  endedSince(fromUs: number): readonly ClientOperation[] {
    const ended: ClientOperation[] = [];
    this.findLast((operation) => {
      ended.push(operation);
      return false;
    }, fromUs);
    return ended;
  }

  /** Counts the operations by type, in the order in which the types first occurred. */
  countByType(): Record<'invoked' | 'succeeded', Record<string, number>> {
    const { questions, question, outcome, asked } = this.columns;
    const types = new NameTable((name) => ({ name, invoked: 0, succeeded: 0 }));
    const typeOfQuestion = questions.map(({ f }) => types.of(f));
    asked.forEach((_, operation) => {
      const type = typeOfQuestion[question.at(operation)]!;
      type.invoked += 1;
      if (outcome.at(operation) === OK) type.succeeded += 1;
    });
    const countsOf = (count: 'invoked' | 'succeeded') =>
      Object.fromEntries([...types.items()].map((type) => [type.name, type[count]]));
    return { invoked: countsOf('invoked'), succeeded: countsOf('succeeded') };
  }

  /** A new array of all operations. */
  get operations(): ClientOperation[] {
    return eachOf(this.columns.asked, (_, operation) => new RecordedOperation(this.columns, operation));
  }
}
