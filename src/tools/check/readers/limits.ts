import type { Json } from '../../../core/models/model.ts';

/** Values are compared and printed by recursion. */
export const MOST_LEVELS = 100;
/** A record with more fields is probably a map from keys to values. */
export const MOST_FIELDS = 1000;

export const TOO_DEEP = `a value is nested more than ${MOST_LEVELS} levels deep, which is the limit`;

export function tooWide(fields: number): string {
  return `the record has ${fields} fields, and the limit is ${MOST_FIELDS}`;
}

/** Two integers that are too large to represent exactly could compare as equal. */
export function refuseInexact(value: Json | undefined): void {
  if (typeof value === 'number') {
    if (Math.abs(value) > Number.MAX_SAFE_INTEGER)
      throw new Error(`${value} is beyond 2^53, where integers lose precision: write it as a string`);
  } else if (Array.isArray(value)) {
    for (let index = 0; index < value.length; index++) refuseInexact(value[index] as Json);
  } else if (typeof value === 'object' && value !== null) {
    for (const part of Object.values(value)) refuseInexact(part);
  }
}

export function refuseDeep(value: unknown, levels = MOST_LEVELS): void {
  if (typeof value !== 'object' || value === null) return;
  if (levels === 0) throw new Error(TOO_DEEP);
  for (const part of Object.values(value)) refuseDeep(part, levels - 1);
}
