// The fast path of `copyOf`, which runs for every message and stored value of a user's protocol. V8 is slow at one
// function that copies objects of many shapes, so each frequent shape gets a generated function of its own. The cache
// of shapes affects only the speed: both kinds of function return the same copy.

/** The result if the data is nested too deeply, or contains an object other than a plain object or an array. */
export const NOT_PLAIN = {};

/** Why a value is copied. Every value that is `read` must be the copy that a `write` has made. */
export type Purpose = 'transfer' | 'write' | 'read';

type Fields = Record<string, unknown>;
type Copier = (fields: Fields, depth: number, purpose: Purpose) => unknown;

/** Objects that serve as dictionaries have endless shapes. These limits bound the memory and time that they take. */
const MOST = { fields: 16, branches: 48, shapes: 4096 };
/** Generating a function pays only for a shape that is copied often. */
export const COPIES_BEFORE_GENERATING = 200;

/** A sequence of field names, as a node in the tree of all sequences that have occurred. */
class Shape {
  copier: Copier;
  /** Whether a stored object of this shape has had a symbol as a key, which an object literal would omit. */
  hasSymbols = false;
  readonly names: readonly string[];
  private readonly lastName: string;
  private readonly longer: Shape[] = [];
  private readonly tree: { size: number };

  constructor(names: readonly string[], tree: { size: number }) {
    this.names = names;
    this.lastName = names.at(-1) ?? '';
    this.tree = tree;
    tree.size += 1;
    let copies = 0;
    this.copier = (fields, depth, purpose) => {
      copies += 1;
      if (copies === COPIES_BEFORE_GENERATING) this.copier = generatedCopier(this);
      return copyFields(fields, depth, purpose);
    };
  }

  /** Returns the shape with one more field, or null if that shape is not tracked. */
  with(name: string): Shape | null {
    const { longer } = this;
    for (let index = 0; index < longer.length; index += 1) if (longer[index]!.lastName === name) return longer[index]!;
    return this.add(name);
  }

  private add(name: string): Shape | null {
    const { names, longer, tree } = this;
    const isFull = names.length === MOST.fields || longer.length === MOST.branches || tree.size === MOST.shapes;
    // In an object literal, `__proto__` would set the prototype.
    if (isFull || name === '__proto__') return null;
    const shape = new Shape([...names, name], tree);
    longer.push(shape);
    return shape;
  }
}

const EMPTY = new Shape([], { size: 0 });

/** Copies a value that is not a primitive, to at most the given depth. */
export function copyPlain(value: unknown, depth: number, purpose: Purpose): unknown {
  if (value === null) return null;
  // Listing the indexes of binary data would take much longer than copying it.
  if (depth === 0 || ArrayBuffer.isView(value)) return NOT_PLAIN;
  if (Array.isArray(value)) return value.constructor === Array ? copyItems(value, depth - 1, purpose) : NOT_PLAIN;
  const fields = value as Fields;
  // Looking for symbols is slow, so it is done when a value is written, and not whenever it is read.
  if (purpose === 'write' && Object.getOwnPropertySymbols(fields).length > 0)
    return writeWithSymbols(fields, depth - 1);
  const copier = shapeOf(fields)?.copier ?? copyFields;
  return copier(fields, depth - 1, purpose);
}

function shapeOf(fields: Fields): Shape | null {
  let shape: Shape | null = EMPTY;
  for (const name in fields) {
    shape = shape.with(name);
    if (shape === null) break;
  }
  return shape;
}

function writeWithSymbols(fields: Fields, depth: number): unknown {
  const copy = copyFields(fields, depth, 'write') as Fields;
  const shape = shapeOf(copy);
  if (shape !== null) shape.hasSymbols = true;
  return copy;
}

function copyItems(items: readonly unknown[], depth: number, purpose: Purpose): unknown {
  const copy = items.slice();
  for (let index = 0; index < copy.length; index += 1) {
    const held = copy[index];
    if (typeof held !== 'object' && typeof held !== 'function') continue;
    const copied = copyPlain(held, depth, purpose);
    if (copied === NOT_PLAIN) return NOT_PLAIN;
    copy[index] = copied;
  }
  return copy;
}

function copyFields(fields: Fields, depth: number, purpose: Purpose): unknown {
  // Reading the constructor is faster than `Object.getPrototypeOf`.
  if (fields.constructor !== Object) return NOT_PLAIN;
  const copy = { ...fields };
  for (const name in fields) {
    const held = fields[name];
    if (typeof held !== 'object' && typeof held !== 'function') continue;
    const copied = copyPlain(held, depth, purpose);
    if (copied === NOT_PLAIN) return NOT_PLAIN;
    copy[name] = copied;
  }
  return copy;
}

/** Returns `copyFields` with its loop written out for one shape. An object literal is faster than a spread. */
function generatedCopier(shape: Shape): Copier {
  const names = shape.names.map((name) => JSON.stringify(name));
  const literal = `{ ${names.map((name) => `${name}: fields[${name}]`).join(', ')} }`;
  const steps = names.map(
    (name) => `
      held = fields[${name}];
      if (typeof held === 'object' || typeof held === 'function') {
        const copied = copyPlain(held, depth, purpose);
        if (copied === NOT_PLAIN) return NOT_PLAIN;
        copy[${name}] = copied;
      }`,
  );
  const source = `return function copyShape(fields, depth, purpose) {
    if (fields.constructor !== Object) return NOT_PLAIN;
    const mayHaveSymbols = purpose === 'transfer' || shape.hasSymbols;
    const mayInherit = Object.getPrototypeOf(fields) !== Object.prototype;
    const copy = mayHaveSymbols || mayInherit ? { ...fields } : ${literal};
    let held;
    ${steps.join('')}
    return copy;
  };`;
  try {
    return new Function('shape', 'copyPlain', 'NOT_PLAIN', source)(shape, copyPlain, NOT_PLAIN);
  } catch {
    // The content security policy of the player forbids generated code.
    return copyFields;
  }
}
