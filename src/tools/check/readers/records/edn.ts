import { canonicalText } from '../../../../core/models/json.ts';
import type { Json } from '../../../../core/models/model.ts';
import { MOST_LEVELS, TOO_DEEP } from '../limits.ts';

/** An EDN syntax error with its 1-based line and column. */
export class EdnProblem extends Error {
  readonly line: number;

  constructor(text: string, position: number, message: string) {
    const before = text.slice(0, position).split('\n');
    super(`${message} at column ${before.at(-1)!.length + 1}`);
    this.name = 'EdnProblem';
    this.line = before.length;
  }
}

/** An EDN map. Keyword keys are stored without their colon, and all other non-string keys are stored as JSON text. */
export type EdnMap = { readonly [key: string]: Json };

/** The class of each ASCII character: whitespace, a delimiter that also ends a value, or 0 for part of a value. */
const BLANK = 1;
const BRACKET = 2;
const marks = Uint8Array.from({ length: 128 }, (_, code) => {
  if (code <= 32 || code === 44) return BLANK;
  return `()[]{}"';`.includes(String.fromCharCode(code)) ? BRACKET : 0;
});
const HASH = 35;
const SEMICOLON = 59;
const integer = /^[-+]?(0|[1-9]\d*)N?$/;
const decimal = /^[-+]?\d+(\.\d*)?([eE][-+]?\d+)?$/;
const closing: Readonly<Record<string, string>> = { '[': ']', '(': ')', '{': '}' };
const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };
const characters: Readonly<Record<string, string>> = { newline: '\n', space: ' ', tab: '\t', return: '\r' };

/**
 * Parses Clojure's extensible data notation (https://github.com/edn-format/edn) into JSON data. Keywords and symbols
 * become strings without the colon. Vectors, lists and sets become arrays, and tags are dropped. Ratios, exact decimals
 * and integers that do not fit in a double become strings, so that distinct values stay distinct.
 */
export class EdnReader {
  private readonly text: string;
  private position = 0;
  /** The number of collections that are open. */
  private depth = 0;

  constructor(text: string) {
    this.text = text;
  }

  /** @throws EdnProblem if the input is not exactly one map */
  readMap(): EdnMap {
    this.skipTags();
    if (this.text[this.position] !== '{') throw this.problem(`expected a map, found ${this.found()}`);
    const entries = this.readEntries();
    this.skipWhitespace();
    if (this.position < this.text.length)
      throw this.problem(`expected one map per line, found ${this.found()} after it`);
    return entries;
  }

  /** Reads the next value and ignores what follows it. */
  readValue(): Json {
    this.skipTags();
    const first = this.text[this.position];
    if (first === undefined) throw this.problem('the line ends inside a value');
    if (first === '[' || first === '(') return this.readItems(closing[first]!);
    if (first === '{') return this.readEntries();
    if (first === '"') return this.readString();
    if (first === '\\') return this.readCharacter();
    if (first === '#' && this.text[this.position + 1] === '{') {
      this.position++;
      return this.readItems('}');
    }
    return this.readAtom();
  }

  private readItems(end: string): Json[] {
    this.enter();
    const items: Json[] = [];
    while (!this.ends(end)) items.push(this.readValue());
    return items;
  }

  private readEntries(): EdnMap {
    this.enter();
    const entries: { [key: string]: Json } = {};
    while (!this.ends('}')) {
      const key = this.readValue();
      if (this.ends('}')) throw this.problem('a map key has no value');
      const name = typeof key === 'string' ? key : canonicalText(key);
      const value = this.readValue();
      // Assigning to `__proto__` would set the object's prototype instead of adding an entry.
      if (name === '__proto__') Object.defineProperty(entries, name, { value, enumerable: true });
      else entries[name] = value;
    }
    return entries;
  }

  private enter(): void {
    if (++this.depth > MOST_LEVELS) throw this.problem(TOO_DEEP);
    this.position++;
  }

  /** Consumes the closing bracket and returns true if the collection ends here. */
  private ends(bracket: string): boolean {
    this.skipWhitespace();
    const next = this.text[this.position];
    if (next === undefined) throw this.problem(`expected '${bracket}', but the line ends`);
    if (next === bracket) {
      this.depth--;
      this.position++;
      return true;
    }
    if (next === ']' || next === ')' || next === '}') throw this.problem(`expected '${bracket}', found '${next}'`);
    return false;
  }

  private readString(): string {
    let text = '';
    let start = ++this.position;
    for (; this.position < this.text.length; this.position++) {
      const character = this.text[this.position]!;
      if (character !== '"' && character !== '\\') continue;
      text += this.text.slice(start, this.position);
      if (character === '"') {
        this.position++;
        return text;
      }
      text += this.readEscape();
      start = this.position + 1;
    }
    throw this.problem('unterminated string');
  }

  private readEscape(): string {
    const escaped = this.text[++this.position] ?? '';
    if (escaped !== 'u') return escapes[escaped] ?? escaped;
    const digits = this.text.slice(this.position + 1, this.position + 5);
    if (!/^[\da-fA-F]{4}$/.test(digits)) throw this.problem('expected four hexadecimal digits after \\u');
    this.position += 4;
    return String.fromCharCode(Number.parseInt(digits, 16));
  }

  /** Reads a character literal, such as `\a`, `\newline` or `\u0041`. */
  private readCharacter(): string {
    const start = ++this.position;
    this.position++;
    this.skipAtom();
    const name = this.text.slice(start, this.position);
    if (/^u[\da-fA-F]{4}$/.test(name)) return String.fromCharCode(Number.parseInt(name.slice(1), 16));
    return characters[name] ?? name;
  }

  private readAtom(): Json {
    const start = this.position;
    this.skipAtom();
    const atom = this.text.slice(start, this.position);
    if (atom === '') throw this.problem(`expected a value, found ${this.found()}`);
    if (atom === 'nil') return null;
    if (atom === 'true' || atom === 'false') return atom === 'true';
    if (atom.startsWith(':')) return atom.slice(1);
    if (integer.test(atom)) return wholeNumber(atom);
    // A number that overflows a double, such as 1e400, stays a string.
    return decimal.test(atom) && Number.isFinite(Number(atom)) ? Number(atom) : atom;
  }

  /** Skips tags such as `#name`. Only the tagged value matters here. */
  private skipTags(): void {
    for (;;) {
      this.skipWhitespace();
      if (this.text[this.position] !== '#') return;
      const next = this.text[this.position + 1];
      // A set (#{) is a value, and so are ##Inf and ##NaN.
      if (next === undefined || next === '{' || next === '#') return;
      this.skipAtom();
    }
  }

  private skipAtom(): void {
    const { text } = this;
    while (this.position < text.length && !(marks[text.charCodeAt(this.position)]! > 0)) this.position++;
  }

  private skipWhitespace(): void {
    const { text } = this;
    while (this.position < text.length) {
      const character = text.charCodeAt(this.position);
      if (marks[character] === BLANK) this.position++;
      else if (character === SEMICOLON) {
        const end = text.indexOf('\n', this.position);
        this.position = end < 0 ? text.length : end;
      } else if (character === HASH && text[this.position + 1] === '_') {
        this.position += 2;
        this.readValue();
      } else return;
    }
  }

  private found(): string {
    return this.position >= this.text.length
      ? 'the end of the line'
      : `'${this.text.slice(this.position, this.position + 12)}'`;
  }

  private problem(message: string): EdnProblem {
    return new EdnProblem(this.text, this.position, message);
  }
}

function wholeNumber(atom: string): Json {
  const digits = atom.replace(/N$/, '').replace(/^\+/, '');
  const number = Number(digits);
  return Number.isSafeInteger(number) ? number : digits;
}
