import { Column } from '../models/column.js';

type Fields = Record<string, unknown>;

/** What the fields of some objects held at a moment. */
export type Saved = readonly Readonly<Fields>[];

/** The clock of every node shows this between its events: numbers of this size are times, and a state can be moved in time. */
export const EPOCH = 2 ** 50;
const FIRST_TIME = 2 ** 49;
const LAST_TIME = 2 ** 51;
/** When a timer fires, so much time has passed: more than any timeout, and any number of short waits. */
export const LONG_WHILE = 2 ** 40;

export function isLocalTime(value: unknown): value is number {
  return typeof value === 'number' && value > FIRST_TIME && value < LAST_TIME;
}

/**
 * Names, copies and puts back what objects hold: the fields of nodes, disks and properties, with all that hangs on them. What is
 * the same in every state (hosts, options, files) is told by a name and never copied.
 */
export class ObjectStates {
  private readonly constants = new WeakMap<object, string>();
  /** Maps and sets are told apart by their order, which decides what a node does; not so where order means nothing. */
  private readonly isOrdered: boolean;
  /** What is frozen and holds no time is named once, and shared by all states. */
  private readonly frozen = new WeakMap<object, string>();
  /** Times that were named since this was emptied. */
  private readonly met = new Set<number>();
  /** Where the times of the state at hand are moved to. */
  private moved: ReadonlyMap<number, number> = new Map();
  private text = '';
  private readonly path: object[] = [];
  private seen = new Map<object, number>();

  constructor({ isOrdered }: { readonly isOrdered: boolean }) {
    this.isOrdered = isOrdered;
  }

  /** From now on this object is told by a name. */
  keep(constant: object, name: string): void {
    this.constants.set(constant, name);
  }

  isKept(value: object): boolean {
    return this.constants.has(value);
  }

  /** A text that is the same for states that are the same. */
  nameOf(roots: readonly object[]): string {
    this.text = '';
    this.seen = new Map();
    for (const root of roots) {
      this.text += '@';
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
   * As `nameOf`, with the times moved so that the clock shows EPOCH again; `save` moves them, too. Their order stays, and so does every
   * short distance; of a long one it is only kept that it is long, so that there are finitely many states.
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
      const long = Math.round(gap / LONG_WHILE);
      to -= gap - long * LONG_WHILE + (long > 0 ? LONG_WHILE : 0);
      last = time;
      moved.set(time, to);
    }
    this.moved = moved;
  }

  /** A copy of what the objects hold, which shares nothing with them that can change. */
  save(roots: readonly object[]): Saved {
    const copies = new Map<object, unknown>();
    return roots.map((root) => {
      const fields: Fields = {};
      for (const key of Object.keys(root)) {
        const value = (root as Fields)[key];
        if (typeof value !== 'function') fields[key] = this.copy(value, copies);
      }
      return fields;
    });
  }

  /** Has the objects hold again what was saved of them. */
  restore(roots: readonly object[], saved: Saved): void {
    this.moved = new Map();
    const copies = new Map<object, unknown>();
    for (let index = 0; index < saved.length; index += 1) {
      const root = roots[index] as Fields;
      const fields = saved[index]!;
      for (const key of Object.keys(root)) if (!(key in fields) && typeof root[key] !== 'function') delete root[key];
      for (const key in fields) {
        const value = fields[key];
        // Most fields are numbers and texts, and what is kept is where it was.
        if (typeof value !== 'object' || value === null) root[key] = value;
        else if (!this.constants.has(value) && !this.frozen.has(value)) root[key] = this.copy(value, copies);
        else if (root[key] !== value) root[key] = value;
      }
    }
  }

  private copy(value: unknown, copies: Map<object, unknown>): unknown {
    if (typeof value === 'number') return this.moved.get(value) ?? value;
    if (typeof value !== 'object' || value === null) return value;
    if (this.frozen.has(value) || this.constants.has(value)) return value;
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
      return copy;
    }
    if (value instanceof Set) {
      const copy = ofSameClass(new Set(), value);
      copies.set(value, copy);
      for (const item of value) copy.add(this.copy(item, copies));
      return copy;
    }
    const copy = Object.create(Object.getPrototypeOf(value)) as Fields;
    copies.set(value, copy);
    for (const key of Object.keys(value)) copy[key] = this.copy((value as Fields)[key], copies);
    return copy;
  }

  private write(value: unknown): void {
    switch (typeof value) {
      case 'number':
        if (isLocalTime(value)) this.writeTime(value);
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
        this.text += `ƒ${value.name}`;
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
    this.text += `t${(this.moved.get(time) ?? time) - EPOCH},`;
  }

  private writeObject(value: object): void {
    const constant = this.constants.get(value);
    if (constant !== undefined) {
      this.text += `<${constant}>`;
      return;
    }
    const known = this.frozen.get(value);
    if (known !== undefined) {
      this.text += known;
      return;
    }
    if (Object.isFrozen(value)) {
      this.writeFrozen(value);
      return;
    }
    // What holds itself is told by how far up it is.
    const above = this.path.lastIndexOf(value);
    if (above >= 0) {
      this.text += `^${this.path.length - above}`;
      return;
    }
    this.path.push(value);
    this.writeContent(value);
    this.path.pop();
  }

  private writeFrozen(value: object): void {
    const { text, met } = this;
    const times = met.size;
    this.text = '';
    this.writeContent(value);
    // A time that was met before may be in it: then it is better named each time than wrongly.
    if (times === 0 && met.size === 0) this.frozen.set(value, this.text);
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
    // Plain data is what it holds; of anything else it matters whether two fields hold the same one.
    const known = this.seen.get(value);
    if (known !== undefined) {
      this.text += `#${known}`;
      return;
    }
    this.seen.set(value, this.seen.size);
    this.writeInstance(value);
  }

  private writeInstance(value: object): void {
    this.text += `${value.constructor.name}(`;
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
    if (!this.isOrdered) names.sort();
    this.text = before + names.join('');
  }

  private writeFields(fields: Readonly<Fields>): void {
    for (const key of Object.keys(fields)) {
      this.text += `${key}:`;
      this.write(fields[key]);
    }
  }
}

/** A map or set may have methods of its own, as a `Tally` has. */
function ofSameClass<Collection extends object>(copy: Collection, original: Collection): Collection {
  return original.constructor === copy.constructor
    ? copy
    : Object.setPrototypeOf(copy, Object.getPrototypeOf(original));
}
