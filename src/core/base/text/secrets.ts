// Masks the secrets of the loaded scenarios in text that is about to leave the process. Runs never see masked text.
import { type Anchored, AnchorIndex } from './anchors.ts';
import { FEWEST_ENCODED_BYTES, inBase64, withoutEncoded } from './base64-secrets.ts';
import { type Masking, withoutCutSecrets, withoutStartOfSecret } from './cut-secrets.ts';
import { type Key, keysIn, ShortenedKeys } from './shortened-keys.ts';
import { ENTITY, spellingsOf } from './spellings.ts';
import { withoutNumbers } from './without-numbers.ts';

/** A value that outputs show as `${name}`. */
export interface Secret {
  readonly name: string;
  readonly value: string;
  /**
   * Set if splitbrain writes the same text itself, for example as a key or a status. Masking it there would damage the
   * report and reveal the value, so it is masked only where it is certain to be the user's.
   */
  readonly isOwnText?: boolean;
}

/** A shorter text would also match parts of ordinary words. */
export const SHORTEST_PART = 8;

/**
 * JSON, XML and HTML are `structured`: a quotation mark that is not escaped belongs to the format, not to a value.
 * The text of a `program` has none of splitbrain's own words.
 */
export type TextKind = 'plain' | 'structured' | 'program';

const PLACEHOLDER = String.raw`\$\{[\w.#:-]+\}`;
const HEADER_NAME = '(?:(?:proxy-)?authorization|(?:set-)?cookie)';
const HEADER = new RegExp(String.raw`(\r\n${HEADER_NAME}: *)([^\r\n]+)`, 'gi');
const ESCAPED_HEADER = new RegExp(String.raw`(\\r\\n${HEADER_NAME}: *)(?:(?!\\+r)(?:[^"\\\n]|\\.))+`, 'gi');
/** A header as a field of a message, or as a pair in a list of headers. */
const HEADER_FIELD = /("\$?headers":[[{](?:[^"\]}]|"(?:[^"\\]|\\.)*"|\],)*)/g;
const HEADER_ENTRY = new RegExp(String.raw`("${HEADER_NAME}"[:,]")(?:[^"\\]|\\.)*`, 'gi');
/** The bytes of a segment in a trace. */
const BYTES = /("\$bytes":)("[^"\\]*(?:\\.[^"\\]*)*")/g;
/** A console prints no more than this many bytes of an array. */
const MOST_PRINTED_BYTES = 100;
/** What separates a name from its value in YAML, a flag, JSON or a stored override. */
const ASSIGNS = String.raw`(?:[\\"' :=]|${ENTITY}|,\\*"value\b){1,20}`;
/** The pattern for a much longer value overflows the stack, so such a value is masked in pieces. */
const LONGEST_PIECE = 1000;
/** Follows the placeholder of a piece, until adjacent pieces have been joined. It is not a valid character. */
const PIECE_MARK = '\uffff';
const ADJACENT_PIECES = new RegExp(`(${PLACEHOLDER})${PIECE_MARK}(?:\\1${PIECE_MARK})*`, 'g');
/** Reports fold white space, in some places after they have escaped tabs and line breaks. */
const FOLDED_SPACES = [/\s+/g, /[^\S\p{Control}]+/gu];
const JSON_ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/g;
const ODD_BACKSLASHES_AT_END = /(?<!\\)(?:\\\\)*\\$/;
/** What ends in a letter or digit, but is no part of the next word: an escape, a colour code, or an option such as `-p`. */
const BEFORE_WORD = String.raw`\\[bfnrt]|\\(?:x|u00)[\da-fA-F]{2}|%[\dA-F]{2}|\[[\d;]*[mK]|(?<![\w-])-[A-Za-z]`;
/** Beside an ellipsis, half of a short secret is masked, but no less than this. */
const SHORTEST_HALF = 4;
const ELLIPSES = ['…', '...'];
const OMITTED = '(omitted)';
const ASTERISK = String('*'.charCodeAt(0));

/** One way in which a secret can appear: as text, as printed bytes, as an array of bytes in JSON, or as a few base64 digits. */
interface Form extends Secret, Anchored {
  readonly encoding: 'text' | 'printed' | 'array' | 'base64';
  readonly isPiece: boolean;
  /** Set for base64 digits that are too few to be distinctive. It must match what they and their neighbours decode to. */
  readonly decoded?: RegExp;
  /** Each is compiled on first use. */
  readonly patterns: Partial<Record<TextKind, RegExp>>;
}

interface Matcher {
  readonly index: AnchorIndex<Form>;
  readonly shortenedKeys: ShortenedKeys;
  /** The forms of which half is shorter than `SHORTEST_PART`. */
  readonly shortForms: readonly Form[];
  /** Returns the forms that contain the characters beside a cut, the longest first. */
  formsWith(edge: string): readonly Form[];
}

const formsByValue = new Map<string, Form>();
const keysByValue = new Map<string, Key>();
/** What remains of URLs and connection strings without their credentials. */
const addresses = new Set<string>();
const publicNames = new Set<string>();
const publicTexts = new Set<string>();
/** The matcher is built on first use after each change. */
const cache: { matcher: Matcher | null; hasOwnWords: boolean } = { matcher: null, hasOwnWords: false };

export function addSecrets(secrets: readonly Secret[]): void {
  for (const secret of secrets.flatMap(withDecoded)) {
    const forms = formsOf(secret).filter(({ value }) => value === secret.value || isDistinctive(value));
    for (const form of [...forms, ...shortBase64Of(secret)]) formsByValue.getOrInsert(form.value, form);
    const keys = secret.isOwnText ? [] : keysIn(secret.value);
    for (const value of keys.flatMap((key) => [key, withoutNumbers(key)]).filter(isDistinctive))
      keysByValue.getOrInsert(value, { name: secret.name, value });
  }
  for (const address of addressesAmong(secrets)) addresses.add(address);
  cache.matcher = null;
  cache.hasOwnWords ||= secrets.some(({ isOwnText }) => isOwnText);
}

/** A process otherwise masks the secrets of every scenario that it has ever loaded. */
export function forgetSecrets(): void {
  for (const known of [formsByValue, keysByValue, addresses, publicNames, publicTexts]) known.clear();
  cache.matcher = null;
  cache.hasOwnWords = false;
}

/** The credentials within the variable `NAME` are the secrets `NAME:password` and `NAME:part`. */
function addressesAmong(secrets: readonly Secret[]): readonly string[] {
  const parts = secrets.filter(({ name }) => name.includes(':')).sort((a, b) => b.value.length - a.value.length);
  return secrets.flatMap(({ name, value }) => {
    const credentials = parts.filter((part) => part.name.startsWith(`${name}:`) && value.includes(part.value));
    const hasPassword = credentials.some((part) => part.name.endsWith(':password'));
    const isAddress = hasPassword || (credentials.length > 0 && value.includes('://'));
    return isAddress ? [credentials.reduce((rest, part) => rest.replaceAll(part.value, '\n'), value)] : [];
  });
}

/** Whether a text is unlikely to occur by chance within another word or number. */
export function isDistinctive(text: string): boolean {
  return text.length >= SHORTEST_PART && !/^\d+$/.test(text);
}

/** Makes the pattern of a short secret or a number match only a whole word. */
export function delimited(value: string, pattern: string): string {
  if (isDistinctive(value)) return pattern;
  const word = value.length >= SHORTEST_PART ? String.raw`\d` : String.raw`[A-Za-z\d]`;
  const before = /^[A-Za-z\d]/.test(value) ? `(?<=^|(?!${word})[^]|${BEFORE_WORD})` : '';
  return before + pattern + (/[A-Za-z\d]$/.test(value) ? `(?!${word})` : '');
}

export function isPartOfName(value: string, name: string): boolean {
  return (
    name.includes(value) && (isDistinctive(value) || new RegExp(delimited(value, RegExp.escape(value))).test(name))
  );
}

/** A program decodes a field of JSON, or the `\n` of a key that was written on one line. */
function withDecoded(secret: Secret): readonly Secret[] {
  const value = secret.value.replace(JSON_ESCAPE, (written) => JSON.parse(`"${written}"`));
  return value === secret.value ? [secret] : [secret, { ...secret, value }];
}

function formsOf(secret: Secret): readonly Form[] {
  const { value } = secret;
  const form = (encoding: Form['encoding'], text: string): Form => {
    const anchor = encoding === 'text' ? longestWordIn(text) : text;
    return { ...secret, value: text, encoding, anchor, isPiece: false, patterns: {} };
  };
  const inPieces = (text: string) =>
    piecesOf(text).map((piece, _, { length }) => ({ ...form('text', piece), isPiece: length > 1 }));
  const bytes = [...new TextEncoder().encode(value)];
  const printed = bytes.slice(0, MOST_PRINTED_BYTES);
  // A trace has one character for each byte, a cause has no numbers, and a program may log a key line by line.
  const inTrace = asBytes(value);
  const inCauses = [value, encodeURIComponent(value.replace(/\p{Surrogate}/gu, ''))].map(withoutNumbers);
  const lines = value.split(/\r?\n/);
  const onOneLine = [value, ...lines].flatMap((text) =>
    FOLDED_SPACES.map((spaces) => text.replace(spaces, ' ').trim()),
  );
  const texts = new Set([value, inTrace, ...inCauses, ...lines, ...onOneLine]);
  return [
    ...[...texts].flatMap(inPieces),
    ...inBase64(inTrace)
      .flatMap((digits) => [digits, withoutNumbers(digits)])
      .flatMap(inPieces)
      .map((each) => ({ ...each, isOwnText: false })),
    form('printed', printed.map((byte) => byte.toString(16).padStart(2, '0')).join(' ')),
    // The bytes of a number such as 1234 are consecutive, as the seeds in a report are.
    ...(isDistinctive(value) ? [form('printed', printed.join(', ')), form('array', bytes.join(','))] : []),
  ];
}

function shortBase64Of({ name, value }: Secret): readonly Form[] {
  const bytes = asBytes(value);
  if (bytes.length < FEWEST_ENCODED_BYTES || bytes.length >= SHORTEST_PART) return [];
  const decoded = new RegExp(delimited(bytes, RegExp.escape(bytes)));
  return inBase64(bytes)
    .filter((digits) => !isDistinctive(digits))
    .map((digits) => ({
      name,
      value: digits,
      encoding: 'base64',
      anchor: digits,
      decoded,
      isPiece: false,
      patterns: {},
    }));
}

/** Returns a text with one character for each byte of its UTF-8. */
function asBytes(text: string): string {
  return Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join('');
}

/** Letters and digits are the same in every spelling. */
function longestWordIn(text: string): string {
  return text.split(/[^A-Za-z\d]+/).reduce((longest, word) => (word.length >= longest.length ? word : longest));
}

function piecesOf(text: string): readonly string[] {
  const characters = [...text];
  const count = Math.ceil(characters.length / LONGEST_PIECE);
  const startOf = (piece: number) => Math.round((piece * characters.length) / count);
  return Array.from({ length: count }, (_, piece) => characters.slice(startOf(piece), startOf(piece + 1)).join(''));
}

/** Declares names by which reports identify things. A value that is part of such a name is never masked. */
export function addPublicNames(added: readonly string[]): void {
  for (const name of added) publicNames.add(name);
  cache.matcher = null;
}

/** Declares texts that a stored file needs. A whole secret within one is masked, but a piece of a key is not. */
export function addPublicTexts(added: readonly string[]): void {
  for (const text of added) publicTexts.add(text);
  cache.matcher = null;
}

/** Replaces each secret with `${NAME}`, and omits the values of authorization and cookie headers. */
export function withoutSecrets(text: string, kind: TextKind = 'plain'): string {
  const masked = withNames(text.replace(BYTES, maskedBytes), kind, (placeholder) => placeholder);
  return masked
    .replace(ESCAPED_HEADER, (header, start: string) => (header.endsWith('*') ? header : start + OMITTED))
    .replace(HEADER_FIELD, (headers) => headers.replace(HEADER_ENTRY, `$1${OMITTED}`));
}

/** Returns the placeholder of a secret that this JSON contains, if there is one. */
export function secretIn(json: string): string | undefined {
  const found: string[] = [];
  withNames(json, 'structured', (placeholder) => {
    found.push(placeholder);
    return placeholder;
  });
  return found[0];
}

/** Whether any secret is also a text of splitbrain's own. */
export function hasOwnWords(): boolean {
  return cache.hasOwnWords;
}

/** Masks the secrets with `isOwnText` in a program's text, before that text is mixed with splitbrain's. */
export function withoutOwnWords(text: string, show: Show = (placeholder) => placeholder): string {
  if (!cache.hasOwnWords) return text;
  cache.matcher ??= createMatcher();
  // Such a word may be a part of a longer secret, which could no longer be found afterwards. So all are masked now.
  const mayHaveOne = hasEllipsis(text) || cache.matcher.index.foundIn(text).some(({ isOwnText }) => isOwnText);
  return mayHaveOne ? withNames(text, 'program', show) : text;
}

export function withoutOwnWordsInBytes(bytes: string): string {
  return withoutOwnWords(bytes, fitted);
}

/** Keeps the number of bytes, because a reader of the trace decodes messages by their lengths. */
function fitted(placeholder: string, { length }: string): string {
  return (placeholder.length <= length ? placeholder : '').padEnd(length, '*');
}

function maskedBytes(whole: string, key: string, literal: string): string {
  let bytes: string;
  try {
    bytes = JSON.parse(literal);
  } catch {
    return whole;
  }
  const masked = withoutSecretsInBytes(bytes);
  return masked === bytes ? whole : key + JSON.stringify(masked);
}

/** Masks the secrets and the authorization and cookie headers in a text with one character per byte. Keeps its length. */
export function withoutSecretsInBytes(bytes: string): string {
  return withoutHeaders(withNames(bytes, 'program', fitted));
}

/** Does the same, but leaves the pieces of keys that no ellipsis marks. */
export function withoutWholeSecretsInBytes(bytes: string): string {
  return withoutHeaders(withNamesOfWhole(bytes, 'program', fitted));
}

function withoutHeaders(bytes: string): string {
  return bytes.replace(HEADER, (_, start: string, value: string) => start + '*'.repeat(value.length));
}

/** Masks every secret in a program's text, before that text is mixed with splitbrain's. */
export function withoutSecretsOfProgram(text: string): string {
  return withNames(text, 'program', (placeholder) => placeholder);
}

/** Returns what replaces the text that was found. */
type Show = (placeholder: string, found: string) => string;

function withNames(text: string, place: TextKind, show: Show): string {
  const masked = withNamesOfWhole(text, place, show);
  if (keysByValue.size === 0) return masked;
  cache.matcher ??= createMatcher();
  return cache.matcher.shortenedKeys.masked(masked, (name, found) => show(placeholderOf(name), found));
}

function withNamesOfWhole(text: string, place: TextKind, show: Show): string {
  if (formsByValue.size === 0) return text;
  cache.matcher ??= createMatcher();
  const masked = cache.matcher.index
    .foundIn(text)
    .toSorted(longestFirst)
    .reduce((rest, form) => withoutForm(rest, form, place, show), text)
    .replace(ADJACENT_PIECES, '$1');
  const withoutLongParts = withoutCutSecrets(masked, maskingWith(cache.matcher, show));
  if (!hasEllipsis(text)) return withoutLongParts;
  return cache.matcher.shortForms
    .filter(({ isOwnText }) => !isOwnText || place === 'program')
    .reduce((rest, form) => withoutHalf(rest, form, show), withoutLongParts);
}

function hasEllipsis(text: string): boolean {
  return ELLIPSES.some((ellipsis) => text.includes(ellipsis));
}

/** Masks the start or the end of a short secret that has been cut, if that is at least half of it. */
function withoutHalf(text: string, { name, value }: Form, show: Show): string {
  const shown = (found: string) => show(placeholderOf(name), found);
  const word = (part: string) => delimited(part, RegExp.escape(part));
  const shortest = Math.max(SHORTEST_HALF, Math.ceil(value.length / 2));
  if (!text.includes(value.slice(0, shortest)) && !text.includes(value.slice(-shortest))) return text;
  let rest = text;
  for (let length = value.length - 1; length >= shortest; length--) {
    const [start, end] = [value.slice(0, length), value.slice(-length)];
    for (const ellipsis of ELLIPSES) {
      const cut = RegExp.escape(ellipsis);
      if (rest.includes(start + ellipsis)) rest = rest.replace(new RegExp(`${word(start)}(?=${cut})`, 'g'), shown);
      if (rest.includes(ellipsis + end)) rest = rest.replace(new RegExp(`(?<=${cut})${word(end)}`, 'g'), shown);
    }
  }
  return rest;
}

/** Whether a text is from a secret URL or connection string, but is outside its credentials, such as the host. */
export function isPartOfAddress(text: string): boolean {
  return addresses.values().some((address) => address.includes(text));
}

/** Masks the start of a secret with which a text ends, for a text that is cut without an ellipsis. */
export function withoutSecretAtEnd(text: string): string {
  if (formsByValue.size === 0) return text;
  cache.matcher ??= createMatcher();
  return withoutStartOfSecret(
    text,
    maskingWith(cache.matcher, (placeholder) => placeholder),
  );
}

/** Masks the base64 of short secrets, for a text that is about to lose its numbers and can then no longer be decoded. */
export function withoutShortBase64(text: string): string {
  if (formsByValue.size === 0) return text;
  cache.matcher ??= createMatcher();
  return cache.matcher.index
    .foundIn(text)
    .filter(({ encoding }) => encoding === 'base64')
    .reduce((rest, form) => withoutForm(rest, form, 'program', (placeholder) => placeholder), text);
}

function maskingWith({ formsWith }: Matcher, show: Show): Masking {
  return { shortest: SHORTEST_PART, containing: formsWith, show: (name, found) => show(placeholderOf(name), found) };
}

function withoutForm(text: string, form: Form, place: TextKind, show: Show): string {
  const { name, value, encoding, isPiece, decoded, patterns } = form;
  const placeholder = placeholderOf(name);
  const shown = (found: string) => {
    const replacement = show(placeholder, found);
    return isPiece && replacement === placeholder ? placeholder + PIECE_MARK : replacement;
  };
  if (decoded !== undefined) return withoutEncoded(text, value, decoded, shown);
  // These bytes may be an array of the document itself, which must remain an array of numbers.
  if (encoding === 'array' && place === 'structured') return text.replaceAll(value, value.replace(/\d+/g, ASTERISK));
  if (encoding !== 'text') return text.replaceAll(value, shown);
  patterns[place] ??= patternOf(form, place);
  return text.replace(patterns[place], (found, secret?: string) => {
    if (secret === undefined) return found;
    // In JSON, such a backslash escapes the next character.
    return place === 'structured' && ODD_BACKSLASHES_AT_END.test(found) ? `${shown(found)}\\` : shown(found);
  });
}

export function placeholderOf(name: string): string {
  return `\${${name}}`;
}

/** Whether two texts can be the same, if one was written on a machine that masks a value and the other was not. */
export function isSameIfUnmasked(one: string, other: string): boolean {
  const fits = (masked: string, plain: string) => {
    const parts = masked.split(new RegExp(PLACEHOLDER)).map(RegExp.escape);
    return parts.length > 1 && new RegExp(`^${parts.join(`(?:(?!${PLACEHOLDER}).)+`)}$`).test(plain);
  };
  return one === other || fits(one, other) || fits(other, one);
}

function createMatcher(): Matcher {
  const known = [...publicNames];
  const isMasked = ({ value }: Key) => !known.some((name) => isPartOfName(value, name));
  const forms = [...formsByValue.values()].filter(isMasked).sort(longestFirst);
  const shortenedKeys = new ShortenedKeys([...keysByValue.values()].filter(isMasked), [...known, ...publicTexts]);
  const byEdge = new Map<string, readonly Form[]>();
  const formsWith = (edge: string) =>
    edge.length < SHORTEST_PART
      ? []
      : byEdge.getOrInsertComputed(edge, () => forms.filter(({ value }) => value.includes(edge)));
  const shortForms = forms.filter(({ encoding, value }) => encoding === 'text' && value.length < 2 * SHORTEST_PART);
  return { index: new AnchorIndex(forms), shortenedKeys, shortForms, formsWith };
}

/** One secret may contain another. */
function longestFirst(a: Form, b: Form): number {
  return b.value.length - a.value.length;
}

/** Captures the value. It also matches a placeholder, so that nothing inside one is masked again. */
function patternOf({ name, value, isOwnText }: Form, place: TextKind): RegExp {
  const spelled = (text: string) => spellingsOf(text, place === 'structured');
  const anywhere = delimited(value, spelled(value));
  const asUsers = `(?<=${spelled(name)}${ASSIGNS})${anywhere}|(?<=:)${anywhere}(?=@)`;
  return new RegExp(`${PLACEHOLDER}|(${isOwnText && place !== 'program' ? asUsers : anywhere})`, 'g');
}
