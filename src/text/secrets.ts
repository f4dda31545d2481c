// Masks the secrets of the loaded scenarios in text that is about to leave the process. Runs never see masked text.
import { withoutNumbers } from './causes.js';

/** A value that outputs show as `${name}`. */
export interface Secret {
  readonly name: string;
  readonly value: string;
}

/** A shorter value would also match ordinary words. */
export const SHORTEST_SECRET = 8;

/** JSON, XML and HTML are structured: a quotation mark that is not escaped belongs to the format, not to a value. */
export type TextKind = 'plain' | 'structured';

const PLACEHOLDER = String.raw`\$\{[\w.#:-]+\}`;
const ENTITY = String.raw`&(?:amp|lt|gt|quot|apos|#x?[\da-fA-F]+);`;
const HEADER_NAME = '(?:(?:proxy-)?authorization|(?:set-)?cookie)';
const HEADER = new RegExp(String.raw`(\r\n${HEADER_NAME}: *)([^\r\n]+)`, 'gi');
const ESCAPED_HEADER = new RegExp(String.raw`(\\r\\n${HEADER_NAME}: *)(?:(?!\\+r)(?:[^"\\\n]|\\.))+`, 'gi');
/** A header as a field of a message, or as a pair in a list of headers. */
const HEADER_FIELD = /("\$?headers":[[{](?:[^"\]}]|"(?:[^"\\]|\\.)*"|\],)*)/g;
const HEADER_ENTRY = new RegExp(String.raw`("${HEADER_NAME}"[:,]")(?:[^"\\]|\\.)*`, 'gi');
/** The bytes of a segment in a trace. */
const BYTES = /("\$bytes":)("[^"\\]*(?:\\.[^"\\]*)*")/g;
/** Where a text has been shortened, by a report or by printing a long `Buffer`. */
const CUT = /(…|\.\.\. \d+ more bytes?)/;
/** A console prints no more than this many bytes of an array. */
const MOST_PRINTED_BYTES = 100;
const PRINTED_BYTES = /^(?:[\da-f]{2}(?: [\da-f]{2})+|\d+(?:, \d+)+)$/;
/** The pattern for a much longer value overflows the stack, so such a value is masked in pieces. */
const LONGEST_PIECE = 1000;
const OMITTED = '(omitted)';

/** The name of each secret, by its value. */
const names = new Map<string, string>();
const publicNames = new Set<string>();
/** Compiled on first use after each change. */
const cache: { matcher: Matcher | null } = { matcher: null };

/** Each secret with its patterns, the longest first. */
type Matcher = readonly (Secret & Readonly<Record<TextKind, RegExp>>)[];

export function addSecrets(secrets: readonly Secret[]): void {
  for (const { name, value } of secrets) {
    // A trace has one character for each byte, a cause has no numbers, and a program may log a key line by line.
    const bytes = Array.from(new TextEncoder().encode(value), (byte) => String.fromCharCode(byte)).join('');
    const forms = [value, bytes, withoutNumbers(value), ...value.split(/\r?\n/), ...printedBytesOf(value)];
    for (const form of forms.flatMap(piecesOf)) {
      if (form.length >= SHORTEST_SECRET && !names.has(form)) names.set(form, name);
    }
  }
  cache.matcher = null;
}

function piecesOf(text: string): readonly string[] {
  const characters = [...text];
  const count = Math.ceil(characters.length / LONGEST_PIECE);
  const startOf = (piece: number) => Math.round((piece * characters.length) / count);
  return Array.from({ length: count }, (_, piece) => characters.slice(startOf(piece), startOf(piece + 1)).join(''));
}

/** Returns the bytes of a value as a console prints them: in a `Buffer`, and in a `Uint8Array`. */
function printedBytesOf(value: string): readonly string[] {
  if (value.length < SHORTEST_SECRET) return [];
  const bytes = [...new TextEncoder().encode(value).subarray(0, MOST_PRINTED_BYTES)];
  return [bytes.map((byte) => byte.toString(16).padStart(2, '0')).join(' '), bytes.join(', ')];
}

/** Declares names by which reports identify things. A value that is part of such a name is never masked. */
export function addPublicNames(added: readonly string[]): void {
  for (const name of added) if (name.length >= SHORTEST_SECRET) publicNames.add(name);
  cache.matcher = null;
}

/** Replaces each secret with `${NAME}`, and omits the values of authorization and cookie headers. */
export function withoutSecrets(text: string, kind: TextKind = 'plain'): string {
  const masked = withNames(text.replace(BYTES, maskedBytes), kind, (placeholder) => placeholder);
  return masked
    .replace(ESCAPED_HEADER, (header, start: string) => (header.endsWith('*') ? header : start + OMITTED))
    .replace(HEADER_FIELD, (headers) => headers.replace(HEADER_ENTRY, `$1${OMITTED}`));
}

/** Keeps the number of bytes, because a reader of the trace decodes messages by their lengths. */
function maskedBytes(whole: string, key: string, literal: string): string {
  let bytes: string;
  try {
    bytes = JSON.parse(literal);
  } catch {
    return whole;
  }
  const fitted = (placeholder: string, { length }: string) =>
    (placeholder.length <= length ? placeholder : '').padEnd(length, '*');
  const masked = withNames(bytes, 'plain', fitted).replace(
    HEADER,
    (_, start: string, value: string) => start + '*'.repeat(value.length),
  );
  return masked === bytes ? whole : key + JSON.stringify(masked);
}

function withNames(text: string, kind: TextKind, show: (placeholder: string, found: string) => string): string {
  if (names.size === 0) return text;
  cache.matcher ??= createMatcher();
  const secrets = cache.matcher;
  const masked = secrets.reduce(
    (rest, { name, [kind]: pattern }) =>
      rest.replace(pattern, (found, secret?: string) =>
        secret === undefined ? found : show(placeholderOf(name), found),
      ),
    text,
  );
  return masked
    .split(CUT)
    .map((part, index, { length }) => secrets.reduce(withoutCutEnds(index > 0, index < length - 1, show), part))
    .join('');
}

/** Reports shorten long texts, which can leave the start of a secret before an ellipsis, or its end after one. */
function withoutCutEnds(isStartCut: boolean, isEndCut: boolean, show: (placeholder: string, found: string) => string) {
  return (part: string, { name, value }: Secret): string => {
    for (let length = value.length - 1; length >= SHORTEST_SECRET && (isStartCut || isEndCut); length--) {
      const [start, end] = [value.slice(0, length), value.slice(-length)];
      if (isEndCut && part.endsWith(start)) return part.slice(0, -length) + show(placeholderOf(name), start);
      if (isStartCut && part.startsWith(end)) return show(placeholderOf(name), end) + part.slice(length);
    }
    return part;
  };
}

export function placeholderOf(name: string): string {
  return `\${${name}}`;
}

function createMatcher(): Matcher {
  const known = [...publicNames];
  // The longest comes first, because one secret may contain another.
  const secrets = [...names]
    .filter(([value]) => !known.some((name) => name.includes(value)))
    .map(([value, name]) => ({ name, value }))
    .sort((a, b) => b.value.length - a.value.length);
  return secrets.map((secret) => ({
    ...secret,
    plain: patternOf(secret.value, 'plain'),
    structured: patternOf(secret.value, 'structured'),
  }));
}

/** Captures the value. It also matches a placeholder, so that nothing inside one is masked again. */
function patternOf(value: string, kind: TextKind): RegExp {
  // Printed bytes have no other spelling. With line breaks for spaces, they would match an array in indented JSON.
  const spelled = PRINTED_BYTES.test(value) ? value : [...value].map((each) => spellingsOf(each, kind)).join('');
  return new RegExp(`${PLACEHOLDER}|(${spelled})`, 'g');
}

const ESCAPES: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\t': 't' };
/** JSON within JSON within JSON puts seven backslashes before a quotation mark. */
const BACKSLASHES = String.raw`\\{1,7}`;

/** Returns a pattern for a character as it is, and as URLs, JSON, Markdown and XML escape it. */
function spellingsOf(character: string, kind: TextKind): string {
  if (/[A-Za-z\d]/.test(character)) return character;
  const hex = (number: number, digits: number) => number.toString(16).padStart(digits, '0');
  const units = character.split('').map((unit) => hex(unit.charCodeAt(0), 4));
  const itself = units.map((unit) => `\\u${unit}`).join('');
  const url = Array.from(new TextEncoder().encode(character), (byte) => `%${hex(byte, 2)}`).join('');
  return `(?:${[
    ...(/[&<>"'|]/.test(character) ? [ENTITY] : []),
    BACKSLASHES + (ESCAPES[character] ?? itself),
    units.map((unit) => `${BACKSLASHES}u${unit}`).join(''),
    url.replace(/[a-f]/g, (digit) => `[${digit}${digit.toUpperCase()}]`),
    // A paragraph or a comment may be wrapped at a space.
    ...(character === ' ' ? [String.raw`\+`, String.raw`(?:\n|\\n)#? *`] : []),
    ...(character === '"' && kind === 'structured' ? [] : [itself]),
  ].join('|')})`;
}
