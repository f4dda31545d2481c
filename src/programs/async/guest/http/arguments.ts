// The checks that Node's `Headers`, `Request` and `Response` make of their arguments.
import { AbortSignal } from '../events.ts';

const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/;
const OUTER_WHITE_SPACE = /^[\t\n\r ]+|[\t\n\r ]+$/g;
const LARGEST_BYTE = 255;

/** The values that each option of a request may have. */
const CHOICES: Readonly<Record<string, readonly string[]>> = {
  cache: ['default', 'no-store', 'reload', 'no-cache', 'force-cache', 'only-if-cached'],
  credentials: ['omit', 'same-origin', 'include'],
  duplex: ['half'],
  mode: ['same-origin', 'no-cors', 'cors'],
  priority: ['high', 'low', 'auto'],
  redirect: ['follow', 'manual', 'error'],
  referrerPolicy: [
    '',
    'no-referrer',
    'no-referrer-when-downgrade',
    'same-origin',
    'origin',
    'strict-origin',
    'origin-when-cross-origin',
    'strict-origin-when-cross-origin',
    'unsafe-url',
  ],
};

export const isToken = (text: string): boolean => TOKEN.test(text);

/** Whether HTTP allows a text as the value of a header or as the reason of a status. */
export const isFieldText = (text: string): boolean => /^[\t -~\x80-\xff]*$/.test(text);

function byteString(value: unknown): string {
  // Unlike `String`, a template refuses a symbol.
  const text = `${value}`;
  const at = text.search(/[\u0100-\uffff]/);
  if (at < 0) return text;
  const character = `the character at index ${at} has a value of ${text.charCodeAt(at)}`;
  throw new TypeError(
    `Cannot convert argument to a ByteString because ${character} which is greater than ${LARGEST_BYTE}.`,
  );
}

export function headerName(given: unknown): string {
  const name = byteString(given);
  if (!isToken(name)) throw new TypeError(`"${name}" is an invalid header name.`);
  return name.toLowerCase();
}

export function headerValue(given: unknown): string {
  const value = byteString(given).replace(OUTER_WHITE_SPACE, '');
  if (/[\0\r\n]/.test(value)) throw new TypeError(`"${value}" is an invalid header value.`);
  return value;
}

/** Returns the names and values in the argument of `Headers`. */
export function headerPairs(init: unknown): readonly (readonly unknown[])[] {
  if (Object(init) !== init) throw new TypeError('Headers constructor: expected an object or a list of pairs.');
  if (!(Symbol.iterator in (init as object))) return Object.entries(init as object);
  return Array.from(init as Iterable<Iterable<unknown>>, (item) => {
    const pair = typeof item === 'object' ? [...item] : [];
    if (pair.length !== 2) throw new TypeError('Headers constructor: expected name/value pair to be length 2.');
    return pair;
  });
}

export function parsedUrl(input: unknown): URL {
  try {
    return new URL(String(input));
  } catch (cause) {
    throw new TypeError(`Failed to parse URL from ${input}`, { cause });
  }
}

export const hasCredentials = ({ username, password }: URL): boolean => username !== '' || password !== '';

export function requestUrl(input: unknown): string {
  const url = parsedUrl(input);
  if (!hasCredentials(url)) return url.href;
  throw new TypeError(`Request cannot be constructed from a URL that includes credentials: ${input}`);
}

export function requestMethod(given: unknown): string {
  const method = byteString(given);
  if (!isToken(method)) throw new TypeError(`'${method}' is not a valid HTTP method.`);
  if (/^(connect|trace|track)$/i.test(method)) throw new TypeError(`'${method}' HTTP method is unsupported.`);
  return /^(delete|get|head|options|post|put)$/i.test(method) ? method.toUpperCase() : method;
}

/** Checks each option of a request on its own. */
export function checkRequestInit(init: object): void {
  if (Object(init) !== init) throw new TypeError(`Request constructor: Expected ${init} to be an object.`);
  for (const [name, choices] of Object.entries(CHOICES)) {
    const value = Reflect.get(init, name);
    if (value !== undefined && !choices.includes(String(value)))
      throw new TypeError(
        `Request constructor: ${value} is not an accepted type. Expected one of ${choices.join(', ')}.`,
      );
  }
  const { signal, window, referrer } = init as Readonly<Record<string, unknown>>;
  if (signal != null && !(signal instanceof AbortSignal))
    throw new TypeError('RequestInit: Expected signal to be an instance of AbortSignal.');
  if (window != null) throw new TypeError("'window' option must be null");
  if (referrer !== undefined && referrer !== '' && !URL.canParse(String(referrer)))
    throw new TypeError(`Referrer "${referrer}" is not a valid URL.`);
}

export function checkRequestMode({ mode, cache, method }: Readonly<Record<'mode' | 'cache' | 'method', string>>): void {
  if (cache === 'only-if-cached' && mode !== 'same-origin')
    throw new TypeError("'only-if-cached' can be set only with 'same-origin' mode");
  if (mode === 'no-cors' && !['GET', 'HEAD', 'POST'].includes(method))
    throw new TypeError(`'${method}' is unsupported in no-cors mode.`);
}
