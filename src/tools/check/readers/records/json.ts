import { type Fields, hasUsualNames } from '../../../../core/histories/fields.ts';
import { hasLongInteger, withLongIntegersAsText, withLongNumbersAsText } from '../../../../core/models/exact-json.ts';
import { isRecord } from '../../../../core/models/json.ts';
import { MOST_LEVELS, refuseDeep } from '../limits.ts';
import type { RecordTaker } from './record-source.ts';

/** Start and end times with many digits are returned as strings, so that they are not rounded. */
export function parseJsonRecord(text: string, names: RecordTaker['fields']): Fields {
  const fields = parseObject(text);
  // The search for digits is slow, and an event has neither a start nor an end.
  if (hasUsualNames(fields) && !hasLongInteger(fields.value)) return fields;
  if (!/[\d.]{16}/.test(text)) return fields;
  const times = Object.keys(fields).filter((name) => ['start', 'end'].includes(names.meaningOf(name) ?? ''));
  const exact = times.length === 0 ? fields : withLongNumbersAsText(text);
  // As in EDN, a 64-bit integer in a value is kept as its digits.
  const { value } = hasLongInteger(fields.value) ? (withLongIntegersAsText(text) as Fields) : fields;
  return {
    ...fields,
    ...(value !== undefined && { value }),
    ...Object.fromEntries(times.map((name) => [name, (exact as Fields)[name]!])),
  };
}

function parseObject(text: string): Fields {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch (error) {
    throw new Error(`not JSON (${(error as Error).message}), expected a record like {"process":0,"type":"invoke",…}`);
  }
  if (!isRecord(parsed)) throw new Error('expected a JSON object');
  // Each level takes two brackets.
  if (text.length > 2 * MOST_LEVELS) refuseDeep(parsed);
  return parsed;
}
