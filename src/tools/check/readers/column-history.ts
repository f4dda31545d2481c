import { Column } from '../../../core/models/column.ts';
import type { Json } from '../../../core/models/model.ts';
import type { History, HistoryEvent } from '../../../core/workloads/history.ts';

const types = ['invoke', 'ok', 'fail', 'info'] as const;

/**
 * A value is interned if its JSON is at most this many characters long. The number of interned values is also limited.
 */
const SHORT = 40;
const MOST_KNOWN = 2 ** 16;

/** Integers below this magnitude are stored directly in the column. */
const SMALL = 2 ** 29;

/**
 * A history stored in columns. This form takes about 30 bytes per event, which is several times less than one object
 * per event would take. The history also records the source line of each event.
 */
export class ColumnHistory implements History {
  length = 0;
  /** Returns the name of a process. The file reader assigns this function. */
  nameOf: (process: number) => string | null = () => null;
  private readonly process = new Column(Float64Array);
  private readonly type = new Column(Uint8Array);
  private readonly f = new Column(Int32Array);
  private readonly key = new Column(Int32Array);
  /**
   * The encoded value of each event. An odd code holds a small integer directly. An even code is twice the index of a
   * stored value.
   */
  private readonly value = new Column(Int32Array);
  private readonly timeUs = new Column(Float64Array);
  private readonly line = new Column(Uint32Array);
  private readonly names: string[] = [];
  private readonly numberOfName = new Map<string, number>();
  private readonly values: unknown[] = [undefined];
  private readonly known = new Map<string, number>();

  append(event: HistoryEvent, line: number): void {
    this.process.push(event.process);
    this.type.push(types.indexOf(event.type));
    this.f.push(this.numberOf(event.f));
    this.key.push(this.numberOf(event.key));
    this.value.push(this.codeOf(event.value));
    this.timeUs.push(event.timeUs);
    this.line.push(line);
    this.length++;
  }

  at(index: number): HistoryEvent | undefined {
    if (index < 0 || index >= this.length) return undefined;
    const code = this.value.at(index);
    return {
      process: this.process.at(index),
      type: types[this.type.at(index)]!,
      f: this.names[this.f.at(index)]!,
      key: this.names[this.key.at(index)]!,
      value: (code & 1) === 1 ? code >> 1 : this.values[code >> 1],
      timeUs: this.timeUs.at(index),
    };
  }

  /** Returns the 1-based source line of an event. */
  lineOf(index: number): number {
    return this.line.at(index);
  }

  private numberOf(name: string): number {
    let number = this.numberOfName.get(name);
    if (number === undefined) {
      number = this.names.push(name) - 1;
      this.numberOfName.set(name, number);
    }
    return number;
  }

  private codeOf(value: unknown): number {
    if (value === undefined) return 0;
    // Encoding the integer also turns -0 into 0. The two zeros are equal but can be printed differently.
    if (typeof value === 'number' && Number.isInteger(value) && Math.abs(value) < SMALL) return (value << 1) | 1;
    const text = textOfShort(value as Json);
    const known = text === null ? undefined : this.known.get(text);
    if (known !== undefined) return known;
    const code = (this.values.push(value) - 1) << 1;
    if (text !== null && this.known.size < MOST_KNOWN) this.known.set(text, code);
    return code;
  }
}

/** Returns the JSON of a value if it is short enough to intern, or null otherwise. */
function textOfShort(value: Json): string | null {
  if (typeof value === 'string' && value.length > SHORT) return null;
  if (typeof value === 'object' && value !== null && (!Array.isArray(value) || value.length > 3)) return null;
  const text = JSON.stringify(value);
  return text.length <= SHORT ? text : null;
}
