import { type CountedValues, type Statistics, statisticsOf, type Unit } from './statistics.ts';

/** If there are many samples, integers below this limit (262 ms in microseconds) are counted in a table. */
const TABLE_SIZE = 1 << 18;
/** If there are fewer samples than this threshold, sorting them is faster than filling and scanning the table. */
const TABLE_WORTHWHILE = 1 << 12;
/** The initial size of the buffer of unsorted samples. */
const PENDING_LEAST = 16;
/** The buffer grows to at least this size before its samples are merged into the sorted list. */
const PENDING_USUAL = 4096;

const NONE: CountedValues = { values: new Float64Array(0), counts: new Float64Array(0) };

/**
 * The samples of one metric as distinct values with counts. Statistics are exact for any number of seeds, and memory
 * grows only with the number of distinct values. Censored samples are stored as Infinity.
 */
export class SampleCounts {
  private sorted: CountedValues = NONE;
  private pending = new Float64Array(PENDING_LEAST);
  private waiting = 0;
  private table: Uint32Array | null = null;
  /** The number of samples added through `addMany`. */
  private many = 0;

  /** Adds one sample; null is a censored sample. */
  add(value: number | null): void {
    this.pending[this.waiting] = value ?? Number.POSITIVE_INFINITY;
    this.waiting += 1;
    if (this.waiting < this.pending.length) return;
    // A merge copies the whole sorted list, so merges must become rarer as the list grows.
    if (this.waiting >= Math.max(PENDING_USUAL, this.sorted.values.length)) this.sortIn();
    else this.grow();
  }

  /** Adds many samples that are mostly small integers, such as the latencies of a run. */
  addMany(values: ArrayLike<number>): void {
    this.many += values.length;
    if (this.many < TABLE_WORTHWHILE) {
      for (let index = 0; index < values.length; index += 1) this.add(values[index]!);
      return;
    }
    this.table ??= new Uint32Array(TABLE_SIZE);
    for (let index = 0; index < values.length; index += 1) {
      const value = values[index]!;
      if (value >= 0 && value < TABLE_SIZE && Number.isInteger(value)) this.table[value]! += 1;
      else this.add(value);
    }
  }

  /** Adds values with their counts. */
  addCounted({ values, counts }: CountedValues): void {
    this.sortIn();
    this.sorted = mergeCounted(this.sorted, { values, counts });
  }

  /** All samples so far, ascending. */
  counted(): CountedValues {
    this.sortIn();
    return this.table === null ? this.sorted : mergeCounted(this.sorted, countedInTable(this.table));
  }

  get count(): number {
    const { counts } = this.counted();
    let sum = 0;
    for (let index = 0; index < counts.length; index += 1) sum += counts[index]!;
    return sum;
  }

  /** Frees the buffers. Samples can still be added afterwards. */
  compact(): void {
    this.sorted = this.counted();
    this.table = null;
    this.pending = new Float64Array(PENDING_LEAST);
  }

  statistics(unit: Unit): Statistics {
    return statisticsOf(this.counted(), unit);
  }

  private grow(): void {
    const larger = new Float64Array(this.pending.length * 2);
    larger.set(this.pending);
    this.pending = larger;
  }

  private sortIn(): void {
    if (this.waiting === 0) return;
    const values = this.pending.subarray(0, this.waiting).sort();
    this.waiting = 0;
    this.sorted = mergeCounted(this.sorted, { values, counts: new Float64Array(values.length).fill(1) });
  }
}

/** Combines several sample sets. */
export function together(many: Iterable<SampleCounts>): SampleCounts {
  const all = new SampleCounts();
  for (const one of many) all.addCounted(one.counted());
  return all;
}

/** Merges two ascending lists, combining the counts of equal values, including duplicates within one list. */
function mergeCounted(a: CountedValues, b: CountedValues): CountedValues {
  const values = new Float64Array(a.values.length + b.values.length);
  const counts = new Float64Array(values.length);
  let length = 0;
  let left = 0;
  let right = 0;
  while (left < a.values.length || right < b.values.length) {
    const takesLeft = right >= b.values.length || (left < a.values.length && a.values[left]! <= b.values[right]!);
    const value = takesLeft ? a.values[left]! : b.values[right]!;
    const count = takesLeft ? a.counts[left++]! : b.counts[right++]!;
    if (length > 0 && values[length - 1] === value) counts[length - 1]! += count;
    else {
      values[length] = value;
      counts[length] = count;
      length += 1;
    }
  }
  return { values: values.slice(0, length), counts: counts.slice(0, length) };
}

function countedInTable(table: Uint32Array): CountedValues {
  const values: number[] = [];
  const counts: number[] = [];
  for (let value = 0; value < TABLE_SIZE; value += 1) {
    if (table[value] === 0) continue;
    values.push(value);
    counts.push(table[value]!);
  }
  return { values: new Float64Array(values), counts: new Float64Array(counts) };
}
