import type { Versions } from './versions.ts';

/**
 * Sentinel values for a read that cannot be mapped to a written version. Such a read returned the initial value, an
 * unknown result, or a list that conflicts with other reads.
 */
export const INITIAL = -1;
export const UNKNOWN = -2;
export const DIVERGENT = -3;

/** A read that returned the same list element twice. */
export interface DuplicateRead {
  readonly read: number;
  readonly version: number;
}

/**
 * The version order of each list. Lists only grow, so each read reveals the order of all earlier appends, and the
 * longest read gives the overall order. A read whose result is not a prefix of the longest read is called divergent
 * (Kingsbury & Alvaro 2020, section 4.2.1, "traceability").
 */
export class ListOrders {
  /** The observed versions of each key, in order. */
  private readonly orders: number[][] = [];
  private readonly codes: number[][] = [];
  /** For each key with a divergent read, the length of the prefix that all reads agree on. */
  private readonly agreed: number[] = [];
  /** The full results of reads that are divergent or contain duplicates. */
  readonly oddities = new Map<number, readonly number[]>();
  readonly divergent: number[] = [];
  readonly duplicates: DuplicateRead[] = [];
  private readonly doubled = new Set<number>();
  private readonly versions: Versions;

  constructor(versions: Versions) {
    this.versions = versions;
  }

  orderOf(key: number): readonly number[] {
    return this.orders[key] ?? [];
  }

  /** Returns the prefix of a key's order that no read contradicts. */
  agreedOrderOf(key: number): readonly number[] {
    return this.orderOf(key).slice(0, this.agreed[key]);
  }

  /** Returns the number of elements that a non-divergent read saw. */
  lengthOf(version: number): number {
    return version === INITIAL ? 0 : this.versions.placeOf(version) + 1;
  }

  /** Returns the result of a read, with each element encoded as an integer. */
  contentOf(read: number, key: number, version: number): readonly number[] {
    return this.oddities.get(read) ?? (this.codes[key] ?? []).slice(0, this.lengthOf(version));
  }

  /** Records the result of a read and returns the version that it saw. */
  read(read: number, key: number, list: readonly number[]): number {
    this.orders[key] ??= [];
    this.codes[key] ??= [];
    const common = commonLength(this.codes[key], list);
    if (common === list.length) return this.versionAt(key, common);
    if (common === this.codes[key].length) return this.extend(read, key, list, common);
    const distinct = [...new Set(list)];
    if (distinct.length === list.length) return this.diverge(read, key, list, common);
    this.noteDuplicate(read, key, list);
    const version = this.read(read, key, distinct);
    this.oddities.set(read, list);
    return version;
  }

  private extend(read: number, key: number, list: readonly number[], from: number): number {
    const order = this.orders[key]!;
    for (let index = from; index < list.length; index++) {
      const version = this.versions.of(key, list[index]!);
      if (this.versions.placeOf(version) >= 0) {
        this.noteDuplicate(read, key, list);
        this.oddities.set(read, list);
        continue;
      }
      this.versions.place(version, order.length, read);
      order.push(version);
      this.codes[key]!.push(list[index]!);
    }
    return this.versionAt(key, order.length);
  }

  private diverge(read: number, key: number, list: readonly number[], common: number): number {
    this.agreed[key] = Math.min(this.agreed[key] ?? common, common);
    this.divergent.push(read);
    this.oddities.set(read, list);
    for (const code of list) this.versions.observe(this.versions.of(key, code), read);
    return DIVERGENT;
  }

  private noteDuplicate(read: number, key: number, list: readonly number[]): void {
    const seen = new Set<number>();
    const twice = list.find((code) => seen.size === seen.add(code).size)!;
    const version = this.versions.of(key, twice);
    if (this.doubled.has(version)) return;
    this.doubled.add(version);
    this.duplicates.push({ read, version });
  }

  private versionAt(key: number, length: number): number {
    return length === 0 ? INITIAL : this.orders[key]![length - 1]!;
  }
}

function commonLength(left: readonly number[], right: readonly number[]): number {
  const most = Math.min(left.length, right.length);
  let length = 0;
  while (length < most && left[length] === right[length]) length++;
  return length;
}
