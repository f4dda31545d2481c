import { isRecord } from '../../models/json.js';
import type { Json } from '../../models/model.js';
import type { HistoryEvent } from '../../workloads/history.js';
import { FieldNames, type Fields } from './fields.js';
import { eventTypes, type Instant, isNemesis, type ParsedCall, type ParsedEvent } from './parsed-event.js';

const example = '{"process":0,"type":"invoke","f":"write","key":"x","value":1}';

/**
 * The accepted names for an operation's outcome, in formats that have one record per operation. A Boolean outcome is
 * true if the operation succeeded.
 */
const outcomes: Readonly<Record<string, ParsedCall['outcome']>> = {
  ...{ ok: 'ok', true: 'ok', success: 'ok', succeeded: 'ok', done: 'ok', completed: 'ok' },
  ...{ fail: 'fail', false: 'fail', failed: 'fail', failure: 'fail', refused: 'fail', rejected: 'fail' },
  ...{ info: 'info', unknown: 'info', timeout: 'info', error: 'info', crashed: 'info', pending: 'info' },
};

/**
 * Processes that have names are assigned numbers starting at 0, or starting at this value if the file also has numbered
 * processes.
 */
const FIRST_NAMED = 1_000_000;

/**
 * A return time of at least this value means that the operation never completed. Porcupine's users record a timeout as
 * a return at the largest 64-bit integer.
 */
const NEVER = 2 ** 63;

/** Parses each record into an event, or into a complete operation if it has both start and end times. */
export class EventParser {
  private readonly names = new FieldNames();
  private readonly numbers = new Map<string, number>();
  private readonly named = new Map<number, string>();
  /** The named processes that have an open operation. */
  private readonly calling = new Set<string>();
  private hasNumbered = false;
  /** The open operations whose events have no process field, keyed by the process number that was assigned to them. */
  private readonly nameless = new Map<number, { readonly f: Json | undefined; readonly value: string }>();
  private lastUs = 0;

  /**
   * Returns null if the record comes from a process that is not a client, such as the nemesis.
   * @throws Error that states what was expected and what was found
   */
  parse(record: Fields): ParsedEvent | ParsedCall | null {
    const { process, type, f } = record;
    const isUsual = process !== undefined && f !== undefined && record.start === undefined && record.call === undefined;
    if (isUsual && typeof type === 'string' && eventTypes.includes(type)) return this.event(record);
    const fields = this.names.renamed(record);
    if (fields.start !== undefined) return this.call(fields);
    if ((fields.type ?? '') === '')
      throw new Error("the field 'type' is missing or empty; expected invoke, ok, fail or info");
    return this.event({ ...fields, type: String(fields.type).toLowerCase() });
  }

  /** Returns the name that the file gives a process, or null if the file identifies it by number. */
  nameOf(process: number): string | null {
    return this.named.get(process) ?? null;
  }

  private event(fields: Fields): ParsedEvent | null {
    const { type, f, key, value, time, timeUs } = fields;
    if (typeof type !== 'string' || !eventTypes.includes(type))
      throw new Error(`expected the type to be invoke, ok, fail or info, found ${shown(type)}`);
    const isNameless = fields.process === undefined || fields.process === null;
    const process = isNameless ? this.guessProcess(fields) : this.numberOf(fields.process, type);
    if (process === null) return null;
    // Transaction histories may omit `f`, because they have only one kind of operation.
    if (f === undefined ? !Array.isArray(value) : typeof f !== 'string' || f === '')
      throw new Error(`expected the field 'f' to name an operation, found ${shown(f)}`);
    return {
      process,
      type: type as HistoryEvent['type'],
      f: (f as string | undefined) ?? 'txn',
      key: keyOf(key),
      value,
      timeUs: this.timeOf(time, timeUs),
      ...(fields['final?'] === true && { isFinal: true }),
    };
  }

  /** Converts Jepsen's nanoseconds to microseconds. An event without a time gets the time of the previous event. */
  private timeOf(time: Json | undefined, timeUs: Json | undefined): number {
    if (timeUs === undefined) return typeof time === 'number' && time > 0 ? Math.round(time / 1000) : this.lastUs;
    if (typeof timeUs !== 'number' || !(timeUs >= 0))
      throw new Error(`expected "timeUs" to be a non-negative number of microseconds, found ${shown(timeUs)}`);
    if (timeUs < this.lastUs) throw new Error(`expected events in time order, found ${timeUs} after ${this.lastUs}`);
    this.lastUs = timeUs;
    return timeUs;
  }

  private call(fields: ReturnType<FieldNames['renamed']>): ParsedCall {
    const { input, output, start, end } = fields;
    // Some formats nest the operation, key and argument in one field.
    const asked = isRecord(input) ? { ...fields, ...this.names.renamed(input) } : fields;
    const given = isRecord(input) || input === undefined ? asked.value : input;
    const returned = isRecord(output) ? this.names.renamed(output).value : output;
    const f = asked.f ?? (eventTypes.includes(String(fields.type)) ? undefined : fields.type);
    if (typeof f !== 'string' || f === '')
      throw new Error(`expected the field 'f' to name an operation, as in ${example}, found ${shown(f)}`);
    const ended = end === undefined || end === null ? null : instantOf(end);
    const hasEnded = ended !== null && ended[0] < NEVER;
    return {
      process: this.numberOf(fields.process ?? 0, 'invoke')!,
      f,
      key: keyOf(asked.key),
      asked: given ?? null,
      returned: returned ?? (output === undefined ? (given ?? null) : null),
      isOnlyValue: output === undefined,
      outcome: hasEnded ? outcomeOf(f === fields.type ? undefined : fields.type, fields.error) : 'info',
      start: instantOf(start!),
      end: hasEnded ? ended : null,
    };
  }

  /**
   * Assigns a process to an event that has no process field. An invocation is assigned to the first idle process. A
   * response is matched to an open invocation of the same operation, preferably one with the same value.
   */
  private guessProcess({ type, f, value }: Fields): number {
    if (this.hasNumbered || this.numbers.size > 0)
      throw new Error(`this event has no process; expected an event such as ${example}`);
    const { nameless } = this;
    const asked = JSON.stringify(value ?? null);
    if (type === 'invoke') {
      let process = 0;
      while (nameless.has(process)) process++;
      nameless.set(process, { f, value: asked });
      return process;
    }
    const open = [...nameless].filter(([, call]) => call.f === f);
    const [process] = open.find(([, call]) => call.value === asked) ?? open[0] ?? [0];
    if (type !== 'info') nameless.delete(process);
    return process;
  }

  private numberOf(process: Json | undefined, type: string): number | null {
    const number = typeof process === 'string' && /^\d+$/.test(process) ? Number(process) : process;
    if (typeof number === 'number' && Number.isSafeInteger(number) && number >= 0) {
      this.hasNumbered = true;
      return number;
    }
    if (typeof process !== 'string')
      throw new Error(`expected the field 'process' to be a non-negative integer, found ${shown(process)}`);
    return this.isClient(process, type) ? this.numberOfName(process) : null;
  }

  /**
   * Returns true if an event comes from a client. A nemesis is recognised by its name, or by the fact that it logs
   * `info` events without having invoked an operation.
   */
  private isClient(name: string, type: string): boolean {
    if (isNemesis(name)) return false;
    if (type === 'invoke') this.calling.add(name);
    return type === 'invoke' || this.calling.delete(name);
  }

  private numberOfName(name: string): number {
    let number = this.numbers.get(name);
    if (number === undefined) {
      number = this.numbers.size + (this.hasNumbered ? FIRST_NAMED : 0);
      this.numbers.set(name, number);
      this.named.set(number, name);
    }
    return number;
  }
}

function keyOf(key: Json | undefined): string | null {
  if (key === undefined || key === null) return null;
  if (typeof key === 'number' && Math.abs(key) > Number.MAX_SAFE_INTEGER)
    throw new Error(`the key ${key} is beyond 2^53, where integers lose precision: write it as a string`);
  return typeof key === 'string' ? key : JSON.stringify(key);
}

function outcomeOf(type: Json | undefined, error: Json | undefined): ParsedCall['outcome'] {
  if (type === undefined || type === null)
    return error === undefined || error === null || error === '' || error === false ? 'ok' : 'info';
  const outcome = outcomes[String(type).toLowerCase()];
  if (outcome === undefined)
    throw new Error(`expected the operation's outcome to be ok, fail or info, found ${shown(type)}`);
  return outcome;
}

/** Converts a time to a form that preserves order. Calendar times are assumed to be in one time zone. */
function instantOf(time: Json): Instant {
  const digits = typeof time === 'string' ? /^(\d+)(\.\d*)?$/.exec(time) : null;
  if (digits !== null && Number.isFinite(Number(time))) {
    const rounded = Number(digits[1]);
    return [rounded, Number(BigInt(digits[1]!) - BigInt(rounded)) + Number(`0${digits[2] ?? ''}`)];
  }
  const number = typeof time === 'string' && time !== '' ? Number(time) : time;
  if (typeof number === 'number' && !Number.isNaN(number))
    return [Math.floor(number), number - Math.floor(number) || 0];
  const calendar = /^(\d{4})-(\d\d)-(\d\d)[T ](\d\d):(\d\d):(\d\d(?:[.,]\d+)?)/.exec(String(time));
  if (calendar === null) throw new Error(`expected a time, found ${shown(time)}`);
  const [, year, month, day, hour, minute, second] = calendar.map((part) => Number(part.replace(',', '.')));
  const minutes = (((year! * 12 + month!) * 31 + day!) * 24 + hour!) * 60 + minute!;
  return [minutes * 60 + Math.floor(second!), second! % 1];
}

function shown(value: unknown): string {
  return JSON.stringify(value) ?? 'nothing';
}
