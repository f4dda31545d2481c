import { asJson } from '../../../models/json.ts';
import type { Json } from '../../../models/model.ts';
import { hashJson, scramble } from '../hash-json.ts';
import { ModelError } from './model-error.ts';

const READABLE = /^\[object (Object|Map|Set|Date|RegExp|\w*Array)\]$/;
/** A private field is visible only in the source of its class. A private method holds no state. */
const PRIVATE_FIELD = /this\.#[\w$]+(?![\w$(])/;

const readableClasses = new WeakSet<object>();

/**
 * Hashes everything that `apply` can distinguish. Unlike `hashJson`, it includes classes, and the order of fields and
 * entries, which an LRU cache may use.
 *
 * @throws ModelError if an object has hidden contents
 */
export function exactHash(value: unknown): number {
  if (typeof value !== 'object' || value === null) return hashJson(value as Json);
  if (Array.isArray(value)) {
    let hash = value.length;
    for (const item of value) hash = extended(hash, item);
    return scramble(~hash);
  }
  const prototype: object | null = Object.getPrototypeOf(value);
  let hash = prototype === Object.prototype || prototype === null ? 0 : hashOfInstance(value, prototype);
  for (const field of Object.keys(value)) hash = extended(extended(hash, field), value[field as keyof object]);
  return hash;
}

function extended(hash: number, value: unknown): number {
  return scramble(Math.imul(hash + 1, 31) + exactHash(value));
}

/** Hashes what an instance has besides its fields. */
function hashOfInstance(value: object, prototype: object): number {
  if (!readableClasses.has(prototype)) refuseHidden(value);
  readableClasses.add(prototype);
  const contents = value instanceof Map || value instanceof Set ? [...value] : asJson(value);
  return exactHash([prototype.constructor?.name, contents === value ? null : contents]);
}

function refuseHidden(value: object): void {
  if (value.constructor === URL) return;
  let isHidden = Object.keys(value).length === 0 && !READABLE.test(Object.prototype.toString.call(value));
  for (let type: unknown = value.constructor; typeof type === 'function'; type = Object.getPrototypeOf(type))
    isHidden ||= PRIVATE_FIELD.test(String(type));
  if (!isHidden) return;
  throw new ModelError(
    `The model uses an instance of ${value.constructor.name}, whose private contents cannot be compared. Use ordinary fields, or plain objects and arrays.`,
  );
}
