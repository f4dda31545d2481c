import { equalJson, isArray } from '../../models/json.ts';
import type { Json } from '../../models/model.ts';
import { hashJson } from './hash-json.ts';

/**
 * An upper bound on the number of interned values. The bound allows two IDs to be packed into one number without losing
 * precision.
 */
const PAIR = 2 ** 26;

/** The cost, in search steps, of one lookup and of hashing one field. Hashing eight list entries costs one step. */
const STEPS_OF_LOOKUP = 5;
const STEPS_OF_FIELD = 4;

/**
 * Maps equal JSON values to the same small integer, so that states and values can be compared and hashed as integers.
 */
export class Interner {
  /** The interned values, indexed by ID. */
  readonly values: Json[] = [];
  /** The approximate memory used by the values, in bytes. */
  bytes = 0;
  /** The approximate cost of all lookups in search steps, which depends on the size of the values. */
  steps = 0;
  private readonly primitives = new Map<Json, number>();
  private readonly pairs = new Map<number, number>();
  /** The IDs of the elements of pairs. These elements are not interned as values of their own. */
  private readonly parts = new Map<Json, number>();
  private readonly structures = new Map<number, number[]>();
  private readonly hashOf: (value: Json) => number;

  /** @param hashOf values with different hashes get different IDs, even if they are equal as JSON */
  constructor(hashOf: (value: Json) => number = hashJson) {
    this.hashOf = hashOf;
  }

  /** Returns a value's ID. IDs are assigned from 0 in order of first appearance. */
  idOf(value: Json): number {
    this.steps += STEPS_OF_LOOKUP;
    if (typeof value !== 'object' || value === null) {
      const known = this.primitives.get(value);
      return known === undefined ? this.addPrimitive(value) : known;
    }
    if (isArray(value) && value.length === 2 && isPrimitive(value[0]!) && isPrimitive(value[1]!))
      return this.pair(value);
    return this.structure(value);
  }

  private addPrimitive(value: Json): number {
    const length = typeof value === 'string' ? value.length : 0;
    this.steps += STEPS_OF_LOOKUP + (length >> 8);
    this.bytes += 64 + length;
    const id = this.values.push(value) - 1;
    this.primitives.set(value, id);
    return id;
  }

  /** Interns the argument of a compare-and-set operation by a fast path that avoids structural hashing. */
  private pair(value: readonly Json[]): number {
    const key = this.part(value[0]!) * PAIR + this.part(value[1]!);
    const known = this.pairs.get(key);
    if (known !== undefined) return known;
    this.bytes += 128;
    const id = this.values.push(value) - 1;
    this.pairs.set(key, id);
    return id;
  }

  private part(value: Json): number {
    let number = this.parts.get(value);
    if (number === undefined) {
      number = this.parts.size;
      this.parts.set(value, number);
    }
    return number;
  }

  private structure(value: Json): number {
    const size = isArray(value) ? value.length : sizeOf(value as object);
    this.steps += isArray(value) ? size >> 3 : size * STEPS_OF_FIELD;
    const hash = this.hashOf(value);
    const bucket = this.structures.get(hash);
    const known = bucket?.find((id) => equalJson(this.values[id]!, value));
    if (known !== undefined) return known;
    this.bytes += 128 + 16 * size;
    const id = this.values.push(value) - 1;
    if (bucket === undefined) this.structures.set(hash, [id]);
    else bucket.push(id);
    return id;
  }
}

function sizeOf(value: object): number {
  return value instanceof Map || value instanceof Set ? value.size : Object.keys(value).length;
}

function isPrimitive(value: Json): boolean {
  return typeof value !== 'object' || value === null;
}
