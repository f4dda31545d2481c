import { inFull } from '../counterexample/states.ts';

/** A value, and the key under which a client wrote it. The key is empty if there is only one object. */
export interface Sought {
  readonly key: string;
  readonly value: unknown;
}

/**
 * Whether a message or a stored value contains the sought value. A small number could also be a term or an index, so the
 * key must be next to the value: in the same object, list or string, or in the name of the field or variable.
 */
export function holds(data: unknown, sought: Sought, name = ''): boolean {
  if (isObject(sought.value)) return containsObject(data, sought.value);
  const isKey = (part: unknown) => sought.key === '' || wordsIn(String(part), sought.key) > 0;
  if (isKey(name) && contains(data, sought.value)) return true;
  if (typeof data === 'string') return isKey(data) && contains(data, sought.value);
  if (!isObject(data)) return false;
  const fields = fieldsOf(data);
  const isBesideKey = fields.some(([, part]) => !isObject(part) && isKey(part));
  if (isBesideKey && fields.some(([, part]) => isFlat(part) && contains(part, sought.value))) return true;
  return fields.some(([field, part]) => holds(part, sought, Array.isArray(data) ? '' : field));
}

/** The lines with which HTTP and Redis frame the user's data. Their numbers are status codes, lengths and dates. */
const FRAMING = /^(HTTP\/1\.[01] .*|(content-length|date|host|keep-alive|user-agent): .*|[*$]\d+)\r$|HTTP\/1\.[01]/gim;

/** An applied command includes its session and sequence number, but a client's value is only in the user's data. */
export function holdsInMessage(message: unknown, sought: Sought): boolean {
  return holds(isObject(sought.value) ? message : userDataIn(message), sought);
}

/** Returns a message without the fields that splitbrain or a transport has added, such as sequence numbers. */
function userDataIn(message: unknown): unknown {
  if (!isObject(message)) return message;
  const { type, data, operation, result, body } = message as Readonly<Record<string, unknown>>;
  const bytes = (data as { readonly $bytes?: unknown } | null | undefined)?.$bytes;
  if ('$from' in message) return typeof bytes === 'string' ? bytes.replace(FRAMING, '') : data;
  if ((type === 'Request' || type === 'Reply') && 'session' in message) return operation ?? result ?? body;
  return Object.fromEntries(Object.entries(message).filter(([name]) => !name.startsWith('$')));
}

/** Returns how often the result of a read includes a written value. */
export function occurrencesIn(result: unknown, value: unknown): number {
  if (Array.isArray(result)) return result.filter((item) => item === value).length;
  return typeof result === 'string' ? wordsIn(result, String(value)) : Number(result === value);
}

function contains(data: unknown, value: unknown): boolean {
  return isObject(data) ? fieldsOf(data).some(([, part]) => contains(part, value)) : occurrencesIn(data, value) > 0;
}

/**
 * Returns true if `data` contains `wanted` at any depth. The order of fields is ignored, because it may differ between
 * an applied command and the stored entry.
 */
function containsObject(data: unknown, wanted: object): boolean {
  const isSame = (a: unknown, b: unknown): boolean =>
    isObject(a) && isObject(b)
      ? fieldsOf(b).every(([field, part]) => field in a && isSame(a[field as keyof object], part))
      : inFull(a) === inFull(b);
  return isObject(data) && (isSame(data, wanted) || fieldsOf(data).some(([, part]) => containsObject(part, wanted)));
}

/** Counts the occurrences of a word that are not part of a longer word or number. */
function wordsIn(text: string, word: string): number {
  const isJoined = (a = ' ', b = ' ') => /^[a-z\d]{2}$/i.test(a + b);
  let count = 0;
  for (let at = word === '' ? -1 : text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
    if (!isJoined(text[at - 1], word[0]) && !isJoined(word.at(-1), text[at + word.length])) count += 1;
  }
  return count;
}

function fieldsOf(data: object): readonly (readonly [string, unknown])[] {
  if (data instanceof Map) return [...data].map(([field, part]) => [String(field), part]);
  return Object.entries(data instanceof Set ? [...data] : data);
}

function isFlat(data: unknown): boolean {
  return !isObject(data) || (Array.isArray(data) && !data.some(isObject));
}

function isObject(data: unknown): data is object {
  return typeof data === 'object' && data !== null;
}
