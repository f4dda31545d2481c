/// <reference lib="esnext.temporal" />
import { countStep, current } from './state.ts';

const NativeDate = Date;
const nativeParse = Date.parse;
export const LOCALE = 'en-US';

function now(): number {
  countStep();
  return current.port.epochMs + Math.floor(current.port.wallClock() / 1000);
}

/** The monotonic time since the process started. */
export function uptimeUs(): number {
  countStep();
  return current.port.now() - current.startUs;
}

export const performance = {
  // Marks are not stored. A program could read them only through `getEntries` or `PerformanceObserver`, which are not
  // simulated.
  mark: (name: string) => ({ name, entryType: 'mark', startTime: uptimeUs() / 1000, duration: 0 }),
  clearMarks() {},
  markResourceTiming() {},
  now: () => uptimeUs() / 1000,
  get timeOrigin() {
    return current.port.epochMs + current.startUs / 1000;
  },
};

/** Parses a string without a time zone as UTC. */
function parse(value: unknown): number {
  const text = String(value).trim();
  const hasZone = /\b(UTC?|GMT|[ECMP][SD]T)\b|\dZ$|:\d\d(\.\d+)? ?[+-]\d\d(:?\d\d)?$/i.test(text);
  if (hasZone || /^([+-]\d\d)?\d{4}(-\d\d){0,2}$/.test(text)) return nativeParse(text);
  return nativeParse(/\dT\d/.test(text) ? `${text}Z` : `${text} GMT`);
}

function timeOf(args: readonly unknown[]): unknown {
  if (args.length === 0) return now();
  if (args.length > 1) return Reflect.apply(NativeDate.UTC, null, args);
  return typeof args[0] === 'string' ? parse(args[0]) : args[0];
}

export const VirtualDate: DateConstructor = new Proxy(NativeDate, {
  construct: (Native, args, target) => Reflect.construct(Native, [timeOf(args)], target),
  apply: (Native) => String(new Native(now())),
});

/** Makes this realm's dates and formats independent of the machine's clock, time zone and locale. */
export function fixClockAndLocale(): void {
  const realNow = NativeDate.now;
  Object.assign(NativeDate, { now: () => (current === null ? realNow() : now()), parse });
  NativeDate.prototype.constructor = VirtualDate;
  useUtc();
  useFixedLocale();
  // Some browsers lack Temporal.
  if ('Temporal' in globalThis) useVirtualTemporal(NativeDate.now);
}

function useVirtualTemporal(nowMs: () => number): void {
  const { Now, Instant, ZonedDateTime, Duration } = Temporal;
  const { PlainDate, PlainDateTime, PlainMonthDay, PlainTime, PlainYearMonth } = Temporal;
  // V8 creates this method in the realm that first reads it. The host's method would return the host's instants.
  Reflect.get(NativeDate.prototype, 'toTemporalInstant');
  const instant = () => Instant.fromEpochMilliseconds(nowMs());
  const zonedDateTimeISO = (zone: Temporal.TimeZoneLike = 'UTC') => instant().toZonedDateTimeISO(zone);
  Object.assign(Now, {
    instant,
    zonedDateTimeISO,
    timeZoneId: () => 'UTC',
    plainDateTimeISO: (zone?: Temporal.TimeZoneLike) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainDateISO: (zone?: Temporal.TimeZoneLike) => zonedDateTimeISO(zone).toPlainDate(),
    plainTimeISO: (zone?: Temporal.TimeZoneLike) => zonedDateTimeISO(zone).toPlainTime(),
  });
  for (const { prototype } of [Instant, PlainDate, PlainDateTime, PlainMonthDay, PlainTime, PlainYearMonth])
    withDefaults(prototype, ['toLocaleString'], zoned);
  for (const { prototype } of [ZonedDateTime, Duration]) withDefaults(prototype, ['toLocaleString'], locale);
}

function useUtc(): void {
  const methods = NativeDate.prototype as unknown as Record<string, unknown>;
  for (const name of Object.getOwnPropertyNames(methods)) {
    if (/^[gs]etUTC/.test(name) && name.replace('UTC', '') in methods) methods[name.replace('UTC', '')] = methods[name];
  }
  const formatted = (format: (parts: readonly string[]) => string) =>
    function (this: Date) {
      return Number.isNaN(this.getTime()) ? 'Invalid Date' : format(this.toUTCString().split(/,? /));
    };
  const date = ([weekday, day, month, year]: readonly string[]) => `${weekday} ${month} ${day} ${year}`;
  const time = (parts: readonly string[]) => `${parts[4]} GMT+0000 (Coordinated Universal Time)`;
  Object.assign(methods, {
    getTimezoneOffset: () => 0,
    getYear(this: Date) {
      return this.getUTCFullYear() - 1900;
    },
    toDateString: formatted(date),
    toTimeString: formatted(time),
    toString: formatted((parts) => `${date(parts)} ${time(parts)}`),
  });
}

type Defaults = (args: unknown[]) => unknown[];

const localeOf = (given: unknown) => (given === undefined || (given as unknown[]).length === 0 ? LOCALE : given);
const locale: Defaults = ([given, ...rest]) => [localeOf(given), ...rest];
const zoned: Defaults = ([given, options]) => {
  const { timeZone = 'UTC' } = (options ?? {}) as Intl.DateTimeFormatOptions;
  return [localeOf(given), { ...(options as object), timeZone }];
};

function useFixedLocale(): void {
  const dated: Defaults = ([date = now()]) => [date];
  for (const { prototype } of [Number, BigInt]) withDefaults(prototype, ['toLocaleString'], locale);
  withDefaults(String.prototype, ['toLocaleLowerCase', 'toLocaleUpperCase'], locale);
  withDefaults(String.prototype, ['localeCompare'], ([other, ...rest]) => [other, ...locale(rest)]);
  withDefaults(NativeDate.prototype, ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'], zoned);
  const { prototype } = Intl.DateTimeFormat;
  const formatOf = Object.getOwnPropertyDescriptor(prototype, 'format')!.get!;
  Object.defineProperty(prototype, 'format', {
    get() {
      const format = formatOf.call(this);
      return (date: unknown = now()) => format(date);
    },
  });
  withDefaults(prototype, ['formatToParts'], dated);
  withDefaults(Intl, ['DateTimeFormat'], zoned);
  const others = Object.getOwnPropertyNames(Intl).filter((name) => /^(?!Locale$|DateTimeFormat$)[A-Z]/.test(name));
  withDefaults(Intl, others, locale);
}

function withDefaults(owner: object, names: readonly string[], defaults: Defaults): void {
  for (const name of names) {
    const wrapped = new Proxy(Reflect.get(owner, name), {
      apply: (native, receiver, args) => Reflect.apply(native, receiver, defaults(args)),
      construct: (native, args, target) => Reflect.construct(native, defaults(args), target),
    });
    Reflect.set(owner, name, wrapped);
  }
}
