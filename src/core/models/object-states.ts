import { Column } from './column.ts';

type Fields = Record<string, unknown>;

/** A snapshot of the fields of some objects. */
export type Saved = readonly Readonly<Fields>[];

/**
 * The clock reading of every node between events. The value is large so that timestamps can be distinguished from other
 * numbers and shifted.
 */
export const EPOCH = 2 ** 50;
/**
 * The amount of time by which a clock advances when a timer fires. This amount exceeds any timeout and any sum of short
 * waits.
 */
export const LONG_TIME = 2 ** 40;

/**
 * The maximum distance, in multiples of `LONG_TIME`, by which a clock can advance or a stored timestamp can lag behind
 * the clock.
 */
const MAX_JUMPS = 128;
/** The maximum distance between a deadline and a clock reading, which is 38 hours. */
const MAX_OFFSET = 2 ** 37;

/** Whether a number could be a reading of a stepped clock, plus or minus a timeout. */
export function isLocalTime(value: unknown): value is number {
  if (typeof value !== 'number' || value < EPOCH / 2) return false;
  const jumps = Math.round((value - EPOCH) / LONG_TIME);
  return Math.abs(jumps) <= MAX_JUMPS && Math.abs(value - EPOCH - jumps * LONG_TIME) < MAX_OFFSET;
}

const sharedConstants = new WeakMap<object, string>();

/** Registers an object as constant, so that every snapshot refers to it by name and never copies it. */
export function constant<T extends object>(value: T, name: string): T {
  sharedConstants.set(value, name);
  return value;
}

/**
 * The object types whose contents are visible through reflection. Other types, such as weak maps and generators,
 * keep their state in internal slots.
 */
const TRANSPARENT = /^\[object (Object|Map|Set|Date|\w*Array)\]$/;

/**
 * Serializes, copies and restores the object graphs of nodes, disks and properties. Objects that are the same in every
 * state (hosts, options, files) are referred to by name and never copied.
 */
export class ObjectStates {
  /**
   * This flag is false until a node reads its clock. While the flag is false, no number is treated as a timestamp,
   * however large the number is.
   */
  hasTimes = false;
  /** The first construct found that may hold state that snapshots do not capture, such as a closure. */
  opaque: string | null = null;
  /** True once a map or a set has had entries whose order was ignored. */
  hasIgnoredOrder = false;
  private readonly functions = new WeakMap<object, number>();
  private readonly sources = new Map<string, number>();
  private readonly inspected = new WeakSet<object>();
  private isMutable = false;
  private readonly constants = new WeakMap<object, string>();
  /** True if two states count as different when their maps or sets differ only in insertion order. */
  private readonly isOrdered: boolean;
  /** Deeply frozen objects that contain no timestamps are serialized once and shared by all snapshots. */
  private readonly frozen = new WeakMap<object, string>();
  /** The timestamps found during the current serialization. */
  private readonly met = new Set<number>();
  /** The normalized value of each timestamp in the current state. */
  private moved: ReadonlyMap<number, number> = new Map();
  private text = '';
  private readonly path: object[] = [];
  private seen = new Map<object, number>();

  constructor({ isOrdered }: { readonly isOrdered: boolean }) {
    this.isOrdered = isOrdered;
  }

  /** Registers an object so that later snapshots refer to it by name instead of copying it. */
  keep(value: object, name: string): void {
    this.constants.set(value, name);
  }

  isKept(value: object): boolean {
    return this.constants.has(value);
  }

  /** Returns a canonical string for a state. Equal states have equal strings. */
  nameOf(roots: readonly object[]): string {
    this.text = '';
    this.seen = new Map();
    for (const root of roots) {
      this.text += '@';
      this.inspect(root);
      this.writeFields(root as Fields);
    }
    return this.text;
  }

  nameOfValue(value: unknown): string {
    this.text = '';
    this.seen = new Map();
    this.write(value);
    return this.text;
  }

  /**
   * Like `nameOf`, but shifts timestamps so that the clock reads EPOCH again. `save` applies the same shift. The order
   * of timestamps and short intervals between them are preserved. All long intervals become equal, which keeps the
   * number of states finite.
   */
  nameAt(clock: number, roots: readonly object[]): string {
    this.moved = new Map();
    this.met.clear();
    const name = this.nameOf(roots);
    if (this.met.size === 0) return name;
    this.settle(
      clock,
      [...this.met].sort((a, b) => b - a),
    );
    return this.nameOf(roots);
  }

  private settle(clock: number, times: readonly number[]): void {
    const moved = new Map<number, number>();
    let last = clock;
    let to = EPOCH;
    for (const time of times) {
      if (time > clock) {
        moved.set(time, EPOCH + (time - clock));
        continue;
      }
      const gap = last - time;
      const long = Math.round(gap / LONG_TIME);
      to -= gap - long * LONG_TIME + (long > 0 ? LONG_TIME : 0);
      last = time;
      moved.set(time, to);
    }
    this.moved = moved;
  }

  /** Returns a deep copy that shares no mutable data with the original objects. */
  save(roots: readonly object[]): Saved {
    const copies = new Map<object, unknown>();
    return roots.map((root) => {
      const fields: Fields = {};
      for (const key of Object.keys(root)) {
        fields[key] = this.copy((root as Fields)[key], copies);
      }
      return fields;
    });
  }

  /** Writes a snapshot back into the objects. */
  restore(roots: readonly object[], saved: Saved): void {
    this.moved = new Map();
    const copies = new Map<object, unknown>();
    for (let index = 0; index < saved.length; index += 1) {
      const root = roots[index] as Fields;
      const fields = saved[index]!;
      for (const key of Object.keys(root)) if (!(key in fields)) delete root[key];
      for (const key in fields) {
        const value = fields[key];
        // Fast path: most fields are primitives or constants.
        if (typeof value !== 'object' || value === null) root[key] = value;
        else if (!this.constants.has(value) && !this.frozen.has(value)) root[key] = this.copy(value, copies);
        else if (root[key] !== value) root[key] = value;
      }
    }
  }

  private copy(value: unknown, copies: Map<object, unknown>): unknown {
    if (typeof value === 'number') return this.moved.get(value) ?? value;
    if (typeof value !== 'object' || value === null) return value;
    if (this.frozen.has(value) || this.constants.has(value) || sharedConstants.has(value)) return value;
    const known = copies.get(value);
    if (known !== undefined) return known;
    if (ArrayBuffer.isView(value)) {
      const copy = (value as Int32Array).slice();
      copies.set(value, copy);
      return copy;
    }
    if (Array.isArray(value)) {
      const copy: unknown[] = [];
      copies.set(value, copy);
      for (let index = 0; index < value.length; index += 1) copy.push(this.copy(value[index], copies));
      return copy;
    }
    if (value instanceof Map) {
      const copy = ofSameClass(new Map(), value);
      copies.set(value, copy);
      for (const [key, item] of value) copy.set(this.copy(key, copies), this.copy(item, copies));
      return this.withFields(copy, value, copies);
    }
    if (value instanceof Set) {
      const copy = ofSameClass(new Set(), value);
      copies.set(value, copy);
      for (const item of value) copy.add(this.copy(item, copies));
      return this.withFields(copy, value, copies);
    }
    const isDate = value instanceof Date;
    const copy = isDate ? ofSameClass(structuredClone(value), value) : Object.create(Object.getPrototypeOf(value));
    if (isDate) copy.setTime(this.copy(value.getTime(), copies));
    copies.set(value, copy);
    return this.withFields(copy, value, copies);
  }

  private withFields(copy: object, original: object, copies: Map<object, unknown>): object {
    for (const key of Object.keys(original)) (copy as Fields)[key] = this.copy((original as Fields)[key], copies);
    return copy;
  }

  private write(value: unknown): void {
    switch (typeof value) {
      case 'number':
        if (this.hasTimes && isLocalTime(value)) this.writeTime(value);
        else this.text += `${value},`;
        return;
      case 'string':
        this.text += `"${value.length}:${value}`;
        return;
      case 'boolean':
        this.text += value ? 'T' : 'F';
        return;
      case 'undefined':
        this.text += 'U';
        return;
      case 'function':
        this.text += `ƒ${this.numberOf(value)},`;
        return;
      case 'object':
        if (value === null) this.text += 'N';
        else this.writeObject(value);
        return;
      default:
        this.text += `${String(value)};`;
    }
  }

  private writeTime(time: number): void {
    this.met.add(time);
    this.text += `${this.moved.get(time) ?? time},`;
  }

  /** Functions that have the same source code are assigned the same number, even though their closures may differ. */
  private numberOf(fn: object & { readonly name: string }): number {
    let number = this.functions.get(fn);
    if (number === undefined) {
      const source = `${fn.name} ${String(fn)}`;
      number = this.sources.get(source) ?? this.sources.size;
      this.sources.set(source, number);
      this.functions.set(fn, number);
    }
    return number;
  }

  /**
   * Records whether an object may hold state that snapshots cannot capture. A false positive only weakens the guarantee
   * that the report states.
   */
  private inspect(value: object): void {
    const type = value.constructor as object & { readonly name: string };
    if (this.opaque !== null || typeof type !== 'function' || this.inspected.has(type)) return;
    if (!TRANSPARENT.test(Object.prototype.toString.call(value))) this.opaque = `a ${(type as { name: string }).name}`;
    // Private fields are invisible at run time; only the class's source shows them.
    for (let each: object | null = type; each !== null; each = Object.getPrototypeOf(each)) {
      if (typeof each === 'function' && String(each).includes('this.#'))
        this.opaque = `a private field of ${each.name}`;
    }
    this.inspected.add(type);
  }

  private writeObject(value: object): void {
    const name = this.constants.get(value) ?? sharedConstants.get(value);
    if (name !== undefined) {
      this.text += `<${name}>`;
      return;
    }
    const known = this.frozen.get(value);
    if (known !== undefined) {
      this.text += known;
      return;
    }
    // A circular reference is serialized as the number of levels up to the ancestor that it refers to.
    const above = this.path.lastIndexOf(value);
    if (above >= 0) {
      this.text += `^${this.path.length - above}`;
      return;
    }
    this.path.push(value);
    // Freezing a Map or Set does not freeze its entries, and a frozen Date can still be set.
    if (Object.isFrozen(value) && !(value instanceof Map || value instanceof Set || value instanceof Date)) {
      this.writeFrozen(value);
    } else {
      this.isMutable = true;
      this.writeContent(value);
    }
    this.path.pop();
  }

  private writeFrozen(value: object): void {
    const { text, met, isMutable } = this;
    const times = met.size;
    this.text = '';
    this.isMutable = false;
    this.writeContent(value);
    // If timestamps were found earlier, `met` cannot show whether this object contains any, so the object is not
    // cached.
    if (times === 0 && met.size === 0 && !this.isMutable) this.frozen.set(value, this.text);
    this.isMutable ||= isMutable;
    this.text = text + this.text;
  }

  private writeContent(value: object): void {
    if (Array.isArray(value)) {
      this.text += '[';
      for (let index = 0; index < value.length; index += 1) this.write(value[index]);
      this.text += ']';
      return;
    }
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype === Object.prototype || prototype === null) {
      this.text += '{';
      this.writeFields(value as Fields);
      this.text += '}';
      return;
    }
    // Plain data is compared by value. For class instances, the state also records which references point to the same
    // instance.
    const known = this.seen.get(value);
    if (known !== undefined) {
      this.text += `#${known}`;
      return;
    }
    this.seen.set(value, this.seen.size);
    this.writeInstance(value);
  }

  private writeInstance(value: object): void {
    this.inspect(value);
    this.text += `${value.constructor.name}(`;
    if (value instanceof Date) this.write(value.getTime());
    if (value instanceof Map || value instanceof Set) this.writeItems(value);
    else if (value instanceof Column) for (let index = 0; index < value.length; index += 1) this.write(value.at(index));
    else this.writeFields(value as Fields);
    this.text += ')';
  }

  private writeItems(items: ReadonlyMap<unknown, unknown> | ReadonlySet<unknown>): void {
    const before = this.text;
    const names: string[] = [];
    for (const [key, item] of items.entries()) {
      this.text = '';
      this.write(key);
      if (items instanceof Map) this.write(item);
      names.push(this.text);
    }
    if (!this.isOrdered && names.length > 1) {
      names.sort();
      this.hasIgnoredOrder = true;
    }
    this.text = before + names.join('');
    // A subclass may have fields as well.
    this.writeFields(items as unknown as Fields);
  }

  private writeFields(fields: Readonly<Fields>): void {
    for (const key of Object.keys(fields)) {
      this.text += `${key}:`;
      if (typeof fields[key] === 'function' && !this.isKept(fields[key])) this.opaque ??= `the closure of '${key}'`;
      this.write(fields[key]);
    }
  }
}

/** Preserves subclasses of Map, Set and Date, such as `Tally`. */
function ofSameClass<Collection extends object>(copy: Collection, original: Collection): Collection {
  return original.constructor === copy.constructor
    ? copy
    : Object.setPrototypeOf(copy, Object.getPrototypeOf(original));
}
