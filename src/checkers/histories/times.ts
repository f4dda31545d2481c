import type { Json } from '../../models/model.js';
import type { Instant } from './parsed-event.js';
import { shown, type Warnings } from './warnings.js';

const DECIMAL = /^(\d+)(\.\d*)?$/;
/** A number such as `1,000` or `2.500`, whose separator may mark either decimals or thousands. */
export const MAY_HAVE_THOUSANDS = /^-?[1-9]\d{0,2}[.,]\d{3}$/;
/** Some loggers put a colon or a hyphen before the milliseconds. An offset never has three digits. */
const CALENDAR = /^(\d{4}-\d\d-\d\d[T ]\d\d:\d\d):(\d\d)(?:[.,](\d+)|[-:](\d{3})\b)?(.*)/;
const SUFFIX = /^\s*(?:([AP])\.?M\b\.?)?\s*(Z|UTC|GMT)?\s*(?:([+-])(\d\d|\d\b)(?::?(\d\d))?\b)?(.*)/i;

export function compareInstants(left: Instant, right: Instant): number {
  return left[0] - right[0] || left[1] - right[1];
}

/** Converts the times of one file to a form that preserves their order. */
export class Times {
  private readonly warnings: Warnings;
  /** The first offset in the file, in minutes. It also applies to the times that have none. */
  private offset: number | undefined;
  /** The first time. Two times are comparable only if they have the same notation. */
  private first: { readonly time: Json; readonly notation: string } | undefined;
  /** Consecutive times usually share their minute, which is costly to convert. */
  private latest = { minute: '', suffix: '', seconds: 0 };

  constructor(warnings: Warnings) {
    this.warnings = warnings;
  }

  /** Returns null if the value is not a time. */
  parse(time: Json, line: number): Instant | null {
    const number = typeof time === 'string' && time !== '' ? Number(time) : time;
    if (typeof number !== 'number' || Number.isNaN(number)) return this.calendarTime(String(time), line);
    if (!Number.isFinite(number)) return [number, 0];
    this.expectNotation('number', time, line);
    if (typeof time !== 'string' || (Number.isSafeInteger(number) && !time.includes('.'))) return split(number);
    const [, whole, fraction = ''] = DECIMAL.exec(time) ?? [];
    if (whole === undefined) return split(number);
    const rounded = Number(whole);
    const lost = Number.isSafeInteger(rounded) ? 0 : Number(BigInt(whole) - BigInt(rounded));
    return [rounded, lost + Number(`0${fraction}`)];
  }

  private calendarTime(time: string, line: number): Instant | null {
    const found = CALENDAR.exec(time);
    if (found === null) return null;
    const { 1: minute = '', 2: second, 3: fraction, 4: milliseconds = '0', 5: suffix = '' } = found;
    if (minute !== this.latest.minute || suffix !== this.latest.suffix)
      this.latest = { minute, suffix, seconds: 60 * this.minutesOf(time, suffix, line) };
    return [this.latest.seconds + Number(second), Number(`0.${fraction ?? milliseconds}`)];
  }

  private minutesOf(time: string, suffix: string, line: number): number {
    const [year, month, day, hour, minute] = time.split(/\D/).map(Number);
    const [, half, utc, sign, offsetHours = 0, offsetMinutes = 0, unread] = SUFFIX.exec(suffix)!;
    const hourOfDay = half === undefined ? hour! : (hour! % 12) + (half.toUpperCase() === 'P' ? 12 : 0);
    const local = (dayNumber(year!, month!, day!) * 24 + hourOfDay) * 60 + minute!;
    const hasOffset = utc !== undefined || sign !== undefined;
    this.expectNotation(hasOffset ? 'offset' : `local ${unread}`, time, line);
    if (!hasOffset) return local;
    const offset = (sign === '-' ? -1 : 1) * (Number(offsetHours) * 60 + Number(offsetMinutes));
    this.offset ??= offset;
    return local + this.offset - offset;
  }

  private expectNotation(notation: string, time: Json, line: number): void {
    this.first ??= { time, notation };
    if (notation === this.first.notation) return;
    this.warnings.add(
      'mixed-times',
      line,
      `The times ${shown(this.first.time)} and ${shown(time)} may be in different zones or units. Write every time as a number, or with an offset such as +01:00.`,
    );
  }
}

/** Counts the days of the Gregorian calendar in years that start in March, so that a leap day comes last. */
function dayNumber(year: number, month: number, day: number): number {
  const years = month <= 2 ? year - 1 : year;
  const months = (month + 9) % 12;
  const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
  return 365 * years + leapDays + Math.floor((153 * months + 2) / 5) + day;
}

function split(time: number): Instant {
  return [Math.floor(time), time - Math.floor(time)];
}
