import { canonicalText } from '../../models/json.ts';
import type { Json } from '../../models/model.ts';

/** Integers with a magnitude below this limit are encoded directly. */
const SMALL = 2 ** 29;

/** Assigns the same code to equal values. Codes are odd for small integers and even for all other values. */
export class ValueCodes {
  private readonly values: Json[] = [];
  private readonly known = new Map<string, number>();

  codeOf(value: Json): number {
    if (typeof value === 'number' && Number.isInteger(value) && Math.abs(value) < SMALL) return (value << 1) | 1;
    const text = canonicalText(value);
    let code = this.known.get(text);
    if (code === undefined) {
      code = (this.values.push(value) - 1) << 1;
      this.known.set(text, code);
    }
    return code;
  }

  valueOf(code: number): Json {
    return (code & 1) === 1 ? code >> 1 : this.values[code >> 1]!;
  }
}
