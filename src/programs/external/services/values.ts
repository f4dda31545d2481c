import { canonicalText, equalJson } from '../../../core/models/json.ts';
import type { Json } from '../../../core/models/model.ts';
import type { Body } from '../words.ts';
import { errorOf } from './service.ts';

export const KEY_DOES_NOT_EXIST = 20;
export const PRECONDITION_FAILED = 22;

interface RequestOutcome {
  readonly answer: Body;
  /** The new value of the key; omitted if nothing was written. */
  readonly written?: Json;
}

/** Keys may be any JSON data. */
export function keyOf(request: Body): string {
  return canonicalText((request['key'] ?? null) as Json);
}

/**
 * Executes a request to a key-value store. Returns null if the request type is not supported.
 *
 * @param value the current value of the key, or undefined if it does not exist
 */
export function outcomeOf(request: Body, value: Json | undefined): RequestOutcome | null {
  const { from = null, to = null, value: given = null } = request as Readonly<Record<string, Json>>;
  const creates = request.type === 'cas' && request['create_if_not_exists'] === true;
  if (request.type === 'write') return { answer: { type: 'write_ok' }, written: given };
  if (request.type !== 'read' && request.type !== 'cas') return null;
  if (value === undefined && !creates)
    return { answer: errorOf(KEY_DOES_NOT_EXIST, `there is no key ${keyOf(request)}`) };
  if (request.type === 'read') return { answer: { type: 'read_ok', value } };
  if (value === undefined || equalJson(value, from)) return { answer: { type: 'cas_ok' }, written: to };
  const text = `${keyOf(request)} holds ${canonicalText(value)}, not ${canonicalText(from)}`;
  return { answer: errorOf(PRECONDITION_FAILED, text) };
}
