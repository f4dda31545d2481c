// Rust's symbols that start with `_R`, which rustc calls the mangling "v0".

const PREFIX = '_R';
const BASE_62 = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const DISAMBIGUATOR = /s[\da-zA-Z]*_/y;
const LIFETIME = /L[\da-zA-Z]*_/y;
/** Stands for a type that has no path, such as `&u8`. */
const UNNAMED = '?';

class UnsupportedSymbol extends Error {}

/**
 * Returns a function's name without generic arguments, as in `<store::Log>::append`. Returns null for any other symbol,
 * and for one with a function type, a trait object, a constant or a name that is not ASCII.
 */
export function rustNameOf(symbol: string): string | null {
  if (!symbol.startsWith(PREFIX)) return null;
  try {
    const name = new Reader(symbol.slice(PREFIX.length), 0).name();
    return name.includes(UNNAMED) ? null : name;
  } catch (error) {
    if (error instanceof UnsupportedSymbol) return null;
    throw error;
  }
}

class Reader {
  private readonly text: string;
  private at: number;

  constructor(text: string, at: number) {
    this.text = text;
    this.at = at;
  }

  /** Reads a path or a type. */
  name(): string {
    const tag = this.take(/./y);
    switch (tag) {
      case 'C':
        return this.identifier();
      case 'N':
        return this.nestedPath();
      case 'M':
        this.skipPlaceOfImpl();
        return `<${this.name()}>`;
      case 'X':
        this.skipPlaceOfImpl();
        return `<${this.name()} as ${this.name()}>`;
      case 'Y':
        return `<${this.name()} as ${this.name()}>`;
      case 'I':
        return this.genericPath();
      case 'B':
        return this.earlierName();
      default:
        this.skipUnnamedType(tag);
        return UNNAMED;
    }
  }

  private nestedPath(): string {
    const namespace = this.take(/[a-zA-Z]/y);
    const [parent, name] = [this.name(), this.identifier()];
    if (namespace === 'C') return `${parent}::{closure}`;
    if (/[A-Z]/.test(namespace)) throw new UnsupportedSymbol();
    return name === '' ? parent : `${parent}::${name}`;
  }

  private genericPath(): string {
    const path = this.name();
    this.skipList();
    return path;
  }

  /** Reading only the text before the reference rules out a cycle. */
  private earlierName(): string {
    const before = this.text.slice(0, this.at - 1);
    const digits = [...this.take(/[\da-zA-Z]*_/y).slice(0, -1)];
    const number = digits.reduce((sum, digit) => sum * BASE_62.length + BASE_62.indexOf(digit), 0);
    return new Reader(before, digits.length === 0 ? 0 : number + 1).name();
  }

  private identifier(): string {
    this.skip(DISAMBIGUATOR);
    const length = Number(this.take(/0|[1-9]\d*/y));
    this.skip(/_/y);
    this.at += length;
    if (this.at > this.text.length) throw new UnsupportedSymbol();
    return this.text.slice(this.at - length, this.at);
  }

  private skipPlaceOfImpl(): void {
    this.skip(DISAMBIGUATOR);
    this.name();
  }

  /** A lower-case tag is a primitive type. The others are a tuple, a slice, references and pointers. */
  private skipUnnamedType(tag: string): void {
    if (tag === 'T') this.skipList();
    else if ('SRQPO'.includes(tag)) {
      this.skip(LIFETIME);
      this.name();
    } else if (!/[a-z]/.test(tag)) throw new UnsupportedSymbol();
  }

  private skipList(): void {
    while (!this.skip(/E/y)) if (!this.skip(LIFETIME)) this.name();
  }

  private skip(pattern: RegExp): boolean {
    pattern.lastIndex = this.at;
    const isFound = pattern.test(this.text);
    if (isFound) this.at = pattern.lastIndex;
    return isFound;
  }

  private take(pattern: RegExp): string {
    const start = this.at;
    if (!this.skip(pattern)) throw new UnsupportedSymbol();
    return this.text.slice(start, this.at);
  }
}
