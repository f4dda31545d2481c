import { type Fields, hasUsualNames, type KnownFields } from '../../../../core/histories/fields.ts';
import {
  compareWithError,
  isBareFalse,
  isError,
  isFalse,
  isInterruption,
  isUnexplainedFalse,
  mentionsTimeout,
  outcomeNamed,
  outcomeOf,
  suggestsInterruption,
} from '../../../../core/histories/outcomes.ts';
import {
  EXAMPLE_EVENT,
  eventTypes,
  type Instant,
  isNemesis,
  type ParsedCall,
  type ParsedEvent,
} from '../../../../core/histories/parsed-event.ts';
import { shown, Warnings } from '../../../../core/histories/warnings.ts';
import { isRecord } from '../../../../core/models/json.ts';
import type { Json } from '../../../../core/models/model.ts';
import type { HistoryEvent } from '../../../../core/workloads/history.ts';
import { MAY_HAVE_THOUSANDS } from '../records/decimal-marks.ts';
import { EventClock } from './event-clock.ts';
import { FileFields } from './file-fields.ts';
import { Processes } from './processes.ts';
import { Times } from './times.ts';

/**
 * A return time of at least this value means that the operation never completed. Porcupine's users record a timeout as
 * a return at the largest 64-bit integer.
 */
const NEVER = 2 ** 63;

/** Parses each record into an event, or into a complete operation if it has a start time. */
export class EventParser {
  readonly warnings = new Warnings();
  readonly fields = new FileFields();
  readonly processes = new Processes();
  /** For each name of an operation, the first line where its outcome is false and no error says why. */
  readonly bareFailures = new Map<string, number>();
  /** The first operation whose record leaves open whether it took effect, and the part of the record that does so. */
  uncertainOutcome: { readonly isFailure: boolean; readonly cause: Json; readonly line: number } | null = null;
  private readonly times = new Times();
  readonly clock = new EventClock();
  /** The names of the members of the objects that were written. */
  private readonly writtenMembers = new Set<string>();
  private lastUs = 0;

  /**
   * Returns null if the record comes from a process that is not a client, such as the nemesis.
   * @throws Error that states what was expected and what was found
   */
  parse(record: Fields, line: number, isJepsen: boolean, isTable: boolean): ParsedEvent | ParsedCall | null {
    // No logger adds columns of its own to a table, so all its aliases count.
    const isUsual = !isTable && hasUsualNames(record);
    if (isUsual && typeof record.process === 'string' && isNemesis(record.process)) return null;
    const fields = this.fields.read(record, isUsual);
    if (!isUsual && fields.start !== undefined) return this.call(fields, line);
    const event = this.event(fields, isUsual ? record : fields, line);
    this.fields.seeOutcome(event?.type === 'ok', true);
    if (event === null) return null;
    this.compareTime(event, fields, line, isJepsen);
    if (event.type === 'ok' || (event.type !== 'invoke' && !isJepsen))
      compareWithError(event.type, fields.error, line, this.warnings);
    return event;
  }

  /** @param exact the fields without aliases, if the record has the usual names: a logger may add its own `time_us` */
  private event(fields: KnownFields, exact: KnownFields, line: number): ParsedEvent | null {
    const { f, value, input, output } = fields;
    const type = this.typeOf(fields);
    const key = keyOf(fields.key);
    if (input !== value) this.fields.ignore('input', input);
    if (output !== value && outcomeNamed(output) !== type) this.fields.ignore('output', output);
    const { processes } = this;
    const process =
      fields.process == null ? processes.guess(type, { f, key, value }) : processes.numberOf(fields.process, type);
    if (processes.isAmbiguous)
      this.warnings.addDoubt(
        'ambiguous',
        line,
        "This response fits several invocations, and was matched to the first. Add a field 'process'.",
      );
    if (process === null) {
      if (type !== 'info' && !isNemesis(String(fields.process)))
        this.warnings.addDoubt(
          'no-invocation',
          line,
          `This response was ignored, because ${shown(fields.process)} has no open operation. List its invocation above it, or give it a 'start' and an 'end'.`,
        );
      return null;
    }
    // Transaction histories may omit `f`, because they have only one kind of operation.
    if (f === undefined ? !Array.isArray(value) : typeof f !== 'string' || f === '')
      throw new Error(`expected the field 'f' to name an operation, found ${shown(f)}`);
    this.fields.ignore('start', fields.start);
    this.fields.ignore('end', fields.end);
    this.fields.ignore('request', fields.request);
    const timeUs = this.timeOf(exact.time, exact.timeUs);
    const event = { process, type, f: (f as string | undefined) ?? 'txn', key, value, timeUs };
    return fields['final?'] === true ? { ...event, isFinal: true } : event;
  }

  private typeOf(fields: KnownFields): HistoryEvent['type'] {
    if (fields.outcome === undefined && eventTypes.includes(fields.type as string))
      return fields.type as HistoryEvent['type'];
    const type = String(fields.type ?? fields.outcome ?? '').toLowerCase();
    if (type === '')
      throw new Error(
        "the field 'type' is missing or empty; expected invoke, ok, fail or info, or an operation with 'start' and 'end'",
      );
    if (!eventTypes.includes(type))
      throw new Error(`expected the type to be invoke, ok, fail or info, found ${shown(type)}`);
    if (type !== 'invoke' && outcomeNamed(fields.outcome) !== type) this.fields.ignore('outcome', fields.outcome);
    return type as HistoryEvent['type'];
  }

  private compareTime(event: ParsedEvent, fields: KnownFields, line: number, isJepsen: boolean): void {
    const field = fields.timeUs != null ? 'timeUs' : fields.time != null ? 'time' : 'timestamp';
    const time = fields[field];
    const at = time == null ? null : this.times.parse(time);
    this.clock.see(event, at === null ? null : { at, line }, isJepsen);
    if (time != null && at === null) {
      const doubt = `The time ${shown(time)} was ignored, so the order of the lines was not verified. Write ${formFor(time)}.`;
      this.warnings.addDoubt('unread-time', line, doubt);
    }
    if (this.times.mixed !== null) this.warnings.addDoubt('mixed-times', line, `The ${this.times.mixed}.`);
  }

  /** Converts Jepsen's nanoseconds to microseconds. An event without a time gets the time of the previous event. */
  private timeOf(time: Json | undefined, timeUs: Json | undefined): number {
    if (timeUs === undefined) return typeof time === 'number' && time > 0 ? Math.round(time / 1000) : this.lastUs;
    if (typeof timeUs === 'string' && timeUs.includes(',')) throw notATime(timeUs);
    if (typeof timeUs !== 'number' || !(timeUs >= 0))
      throw new Error(`expected "timeUs" to be a non-negative number of microseconds, found ${shown(timeUs)}`);
    if (timeUs < this.lastUs) throw new Error(`expected events in time order, found ${timeUs} after ${this.lastUs}`);
    this.lastUs = timeUs;
    return timeUs;
  }

  private call(fields: KnownFields, line: number): ParsedCall {
    const { type, output, start, end } = fields;
    const asked = this.requestOf(fields);
    const f = asked.f ?? (eventTypes.includes(String(type)) ? undefined : type);
    if (typeof f !== 'string' || f === '')
      throw new Error(`expected the field 'f' to name an operation, as in ${EXAMPLE_EVENT}, found ${shown(f)}`);
    const given = asked.value ?? null;
    if (isRecord(given)) for (const name in given) this.writtenMembers.add(name);
    const started = this.instantOf(start!);
    const ended = end == null ? null : this.instantOf(end);
    if (ended !== null) this.fields.refuseMixedUnits();
    const hasEnded = ended !== null && ended[0] < NEVER;
    const status = this.statusOf(fields, f);
    if (hasEnded && isBareFalse(status, fields.error) && !this.bareFailures.has(f)) this.bareFailures.set(f, line);
    if (!hasEnded && (outcomeNamed(status) ?? 'info') !== 'info')
      this.warnings.addDoubt(
        'no-end',
        line,
        `The outcome ${shown(status)} was taken as unknown, because the operation has no 'end'. Add the time of the response.`,
      );
    const isStated = (status ?? '') !== '';
    const meant = !isStated && this.fields.hasFalseFlag ? false : status;
    // Without an error, only the whole file shows whether such a flag holds the outcomes.
    const decisive = isError(fields.error) ? meant : status;
    const outcome = hasEnded ? outcomeOf(decisive, fields.error, line, this.warnings) : 'info';
    // This comes first, because a response may have unused fields too.
    const returned = output === undefined ? given : this.resultOf(output);
    const cause = outcome === 'info' ? undefined : this.uncertaintyOf(meant, fields);
    const mayBeUnknown = cause !== undefined;
    if (mayBeUnknown) this.uncertainOutcome ??= { isFailure: isFalse(meant), cause, line };
    const call = {
      process: this.processes.numberOf(fields.process ?? 0, 'invoke')!,
      f,
      key: keyOf(asked.key),
      asked: given ?? (isRecord(fields.request) ? null : (fields.request ?? null)),
      returned,
      isOnlyValue: output === undefined,
      outcome,
      mayBeUnknown,
      start: started,
      end: hasEnded ? ended : null,
    };
    this.fields.seeOutcome((outcome ?? 'ok') === 'ok', isStated);
    return call;
  }

  /**
   * Returns the part of a record that suggests an unknown outcome instead of a success or of false. A logger may put it
   * in the error, in the response, or in a field of its own such as `message`.
   */
  private uncertaintyOf(status: Json | undefined, { error, output = null }: KnownFields): Json | undefined {
    if (!isFalse(status)) {
      const stated = outcomeNamed(status);
      if (stated === 'fail') return undefined;
      if (error !== undefined && isInterruption(error)) return error;
      return mentionsTimeout(output) ? output : this.fields.denial(stated !== undefined);
    }
    if (isUnexplainedFalse(status, error)) return error;
    return !isRecord(output) && suggestsInterruption('status', output) ? output : this.fields.interruption;
  }

  /** Returns the operation, its key and its argument, which some formats nest in one field. */
  private requestOf(fields: KnownFields): KnownFields {
    const { value, request } = fields;
    // Beside a value, a request that is not an object is an ID.
    const usesRequest = fields.input == null && (isRecord(request) || value === undefined);
    if (!usesRequest && (value ?? fields.input) != null) this.fields.ignore('request', request);
    const source = usesRequest ? 'request' : 'input';
    const input = fields[source];
    if (input == null) return fields;
    if (isRecord(input))
      return { ...fields, ...this.fields.readNested(input, `${this.fields.nameOf(source)}.`, ['f', 'key', 'value']) };
    if (value !== input) this.fields.ignore('value', value);
    return { ...fields, value: input };
  }

  /** Unwraps a response such as `{ "Value": 1 }` or `{ "Found": false }`. An object like those that were written stays. */
  private resultOf(output: Json): Json {
    if (!isRecord(output)) return output;
    const members = Object.keys(output);
    const prefix = `${this.fields.nameOf('output')}.`;
    const isOfValue = (name: string) =>
      this.writtenMembers.has(name) && this.fields.meaningOf(name, prefix) !== 'value';
    if (members.length > 0 && members.every(isOfValue)) return output;
    return this.fields.readNested(output, prefix, ['value']).value ?? null;
  }

  /** Returns the field that gives the outcome. That is `type`, unless `type` names the operation, or a `Type` names no outcome. */
  private statusOf({ type, outcome }: KnownFields, f: string): Json | undefined {
    if (type == null) return outcome;
    const isOther = type === f || (outcomeNamed(type) === undefined && this.fields.nameOf('type') !== 'type');
    if (isOther && outcomeNamed(outcome) !== undefined) {
      if (type !== f) this.fields.ignore('type', type);
      return outcome;
    }
    if (type === f || outcomeNamed(outcome) !== outcomeNamed(type)) this.fields.ignore('outcome', outcome);
    return type === f ? undefined : type;
  }

  private instantOf(time: Json): Instant {
    const instant = this.times.parse(time);
    if (instant === null) throw notATime(time);
    if (this.times.mixed !== null) throw new Error(`the ${this.times.mixed}`);
    return instant;
  }
}

const notATime = (found: Json) => new Error(`expected a time, found ${shown(found)}; write ${formFor(found)}`);

function formFor(unreadTime: Json): string {
  if (!MAY_HAVE_THOUSANDS.test(String(unreadTime))) return 'a number, or a time such as 2026-03-02T09:00:01.5Z';
  return 'a decimal point or no separator, because the comma could be a thousands separator';
}

function keyOf(key: Json | undefined): string | null {
  if (key === undefined || key === null) return null;
  if (typeof key === 'number' && Math.abs(key) > Number.MAX_SAFE_INTEGER)
    throw new Error(`the key ${key} is beyond 2^53, where integers lose precision: write it as a string`);
  return typeof key === 'string' ? key : JSON.stringify(key);
}
