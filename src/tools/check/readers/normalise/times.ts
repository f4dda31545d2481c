import type { Instant } from '../../../../core/histories/parsed-event.ts';
import { shown } from '../../../../core/histories/warnings.ts';
import type { Json } from '../../../../core/models/model.ts';

const MS_PER_MINUTE = 60_000;
const DECIMAL = /^(\d+)(\.\d*)?$/;
/** Some loggers put a colon or a hyphen before the milliseconds. An offset never has three digits. */
const CALENDAR = /^(\d{4}-\d\d-\d\d[T ]\d\d:\d\d):(\d\d)(?:[.,](\d+)|[-:](\d{3})\b)?(.*)/;
const SUFFIX = /^\s*(?:([AP])\.?M\b\.?)?\s*(Z|UTC|GMT)?\s*(?:([+-])(\d\d|\d\b)(?::?(\d\d))?\b)?(.*)/i;

export function compareInstants(left: Instant, right: Instant): number {
  return left[0] - right[0] || left[1] - right[1];
}

/** Converts the times of one file to a form that preserves their order. */
export class Times {
  /** Why two of the times cannot be compared, if that is so. */
  mixed: string | null = null;
  /** The first offset in the file, in minutes. It also applies to the times that have none. */
  private offset: number | undefined;
  /** The first time. Two times are comparable only if they have the same notation. */
  private first: { readonly time: Json; readonly notation: string } | undefined;
  /** Consecutive times usually share their minute, which is costly to convert. */
  private latest = { minute: '', suffix: '', seconds: 0 };

  /** Returns null if the value is not a time. */
  parse(time: Json): Instant | null {
    const number = typeof time === 'string' && time !== '' ? Number(time) : time;
    if (typeof number !== 'number' || Number.isNaN(number)) return this.calendarTime(String(time));
    if (!Number.isFinite(number)) return [number, 0];
    this.expectNotation('number', time);
    if (typeof time !== 'string' || (Number.isSafeInteger(number) && !time.includes('.'))) return split(number);
    const [, whole, fraction = ''] = DECIMAL.exec(time) ?? [];
    if (whole === undefined) return split(number);
    const rounded = Number(whole);
    const lost = Number.isSafeInteger(rounded) ? 0 : Number(BigInt(whole) - BigInt(rounded));
    return [rounded, lost + Number(`0${fraction}`)];
  }

  private calendarTime(time: string): Instant | null {
    const found = CALENDAR.exec(time);
    if (found === null) return null;
    const { 1: minute = '', 2: second, 3: fraction, 4: milliseconds = '0', 5: suffix = '' } = found;
    if (minute !== this.latest.minute || suffix !== this.latest.suffix)
      this.latest = { minute, suffix, seconds: 60 * this.minutesOf(time, suffix) };
    return [this.latest.seconds + Number(second), Number(`0.${fraction ?? milliseconds}`)];
  }

  private minutesOf(time: string, suffix: string): number {
    const [year, month, day, hour, minute] = time.split(/\D/).map(Number);
    const [, half, utc, sign, offsetHours = 0, offsetMinutes = 0, unread] = SUFFIX.exec(suffix)!;
    const hourOfDay = half === undefined ? hour! : (hour! % 12) + (half.toUpperCase() === 'P' ? 12 : 0);
    const local = Date.UTC(year!, month! - 1, day!, hourOfDay, minute!) / MS_PER_MINUTE;
    const hasOffset = utc !== undefined || sign !== undefined;
    this.expectNotation(hasOffset ? 'offset' : `local ${unread}`, time);
    if (!hasOffset) return local;
    const offset = (sign === '-' ? -1 : 1) * (Number(offsetHours) * 60 + Number(offsetMinutes));
    this.offset ??= offset;
    return local + this.offset - offset;
  }

  private expectNotation(notation: string, time: Json): void {
    this.first ??= { time, notation };
    if (notation === this.first.notation) return;
    this.mixed ??= `times ${shown(this.first.time)} and ${shown(time)} may be in different zones or units. Write every time as a number, or with an offset such as +01:00`;
  }
}

function split(time: number): Instant {
  return [Math.floor(time), time - Math.floor(time)];
}
