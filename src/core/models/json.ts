import { haveEqualParts } from '../base/collections/equality.ts';
import type { Json } from './model.ts';

/** Returns true if two JSON values are deeply equal, ignoring undefined fields and the order of fields. */
export function equalJson(left: Json, right: Json): boolean {
  if (left === right) return true;
  if (typeof left !== 'object' || typeof right !== 'object' || left === null || right === null) return false;
  return haveEqualParts(asJson(left), asJson(right), equalJson, definedFields);
}

function definedFields(value: object): readonly string[] {
  return Object.keys(value).filter((key) => value[key as keyof object] !== undefined);
}

/**
 * A user's code may supply objects whose contents are not fields, and which would therefore all seem equal. This function
 * moves such contents into a field, as in `{ $Set: [1, 2] }`. It returns any other object unchanged.
 */
export function asJson(value: object): { readonly [key: string]: Json } {
  if (value.constructor !== Object && value.constructor !== Array) {
    const fields = value as Record<string, Json>;
    if (value instanceof Map) return { ...fields, $Map: [...value].sort(compareJson) };
    if (value instanceof Set) return { ...fields, $Set: [...value].sort(compareJson) };
    if (value instanceof RegExp) return { $RegExp: String(value) };
    // Dates and URLs have no fields.
    if ('toJSON' in value && typeof value.toJSON === 'function' && Object.keys(value).length === 0)
      return { $JSON: value.toJSON() };
  }
  return value as { readonly [key: string]: Json };
}

/** A replacer for `JSON.stringify` that keeps the contents of a Map, a Set or a BigInt. */
export function keepingContents(_field: string, value: unknown): unknown {
  if (typeof value === 'bigint') return { $BigInt: String(value) };
  return isRecord(value) ? asJson(value) : value;
}

/** Returns true if `JSON.stringify` and `JSON.parse` keep all of a value, apart from undefined fields. */
export function isJsonData(value: unknown): boolean {
  if (typeof value === 'number') return Number.isFinite(value);
  if (typeof value !== 'object') return typeof value === 'string' || typeof value === 'boolean';
  if (value === null) return true;
  if (Array.isArray(value)) return value.every(isJsonData);
  if (![Object.prototype, null].includes(Object.getPrototypeOf(value))) return false;
  return Object.values(value).every((field) => field === undefined || isJsonData(field));
}

/** Returns a value as our files hold it: without undefined fields, with a Date or BigInt as text, and a Map by entries. */
export function asStored(value: unknown): Json {
  return JSON.parse(JSON.stringify(value, storing) ?? 'null');
}

/** The replacer of `asStored`. It omits `$decoded`, which repeats what a message already holds in encoded form. */
export function storing(field: string, value: unknown): unknown {
  if (field === '$decoded') return undefined;
  if (typeof value === 'bigint') return String(value);
  return isRecord(value) ? asJson(value) : value;
}

/** Like `Array.isArray`, but also narrows readonly arrays. */
export function isArray(value: Json): value is readonly Json[] {
  return Array.isArray(value);
}

/** Returns true for an object that is neither null nor an array. */
export function isRecord(value: unknown): value is { readonly [key: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/**
 * A total order on JSON values, used for sets. Numbers compare numerically and other values by their canonical string.
 */
export function compareJson(left: Json, right: Json): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  const leftText = canonicalText(left);
  const rightText = canonicalText(right);
  return leftText < rightText ? -1 : leftText > rightText ? 1 : 0;
}

/** Serializes a value so that equal values give equal strings. */
export function canonicalText(value: Json): string {
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  if (isArray(value)) return `[${value.map(canonicalText).join(',')}]`;
  const record = asJson(value);
  const fields = Object.keys(record).sort();
  return `{${fields.map((field) => `${JSON.stringify(field)}:${canonicalText(record[field]!)}`).join(',')}}`;
}
