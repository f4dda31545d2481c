import { HistoryProblem } from '../../../../core/histories/problem.ts';

/** A number such as `1,000` or `2.500`, whose separator may mark either decimals or thousands. */
export const MAY_HAVE_THOUSANDS = /^-?[1-9]\d{0,2}[.,]\d{3}$/;
const DECIMAL_COMMA = /^(-?\d+),(\d+(?:e[+-]?\d+)?)$/i;
const DECIMAL_POINT = /^-?\d*\.\d+(?:e[+-]?\d+)?$/i;
const INTEGER = /^-?\d+$/;

/** Finds out what the commas and points in the times of a table mean. */
export class DecimalMarks {
  private hasDecimalComma = false;
  private hasDecimalPoint = false;
  private integer: string | null = null;
  /** The first time whose point may separate thousands. */
  private doubtful: { readonly time: string; readonly line: number } | null = null;

  note(time: string, line: number): void {
    if (MAY_HAVE_THOUSANDS.test(time)) {
      if (time.includes('.')) this.doubtful ??= { time, line };
    } else if (INTEGER.test(time)) this.integer ??= time;
    else if (DECIMAL_COMMA.test(time)) this.hasDecimalComma = true;
    else if (DECIMAL_POINT.test(time)) this.hasDecimalPoint = true;
  }

  /** If every time has the form `1.000`, both meanings give the same order. */
  refuseAmbiguous(): void {
    const { doubtful, integer } = this;
    if (doubtful === null || this.hasDecimalPoint || (integer === null && !this.hasDecimalComma)) return;
    const message = `the point in the time ${doubtful.time} may separate decimals or thousands; write the times without thousands separators, or all with the same number of decimals`;
    throw new HistoryProblem(doubtful.line, message);
  }

  withPoint(time: string): string {
    return this.hasDecimalComma ? time.replace(DECIMAL_COMMA, '$1.$2') : time;
  }
}
