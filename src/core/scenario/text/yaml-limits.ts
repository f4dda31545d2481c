import { Lexer } from 'yaml';
import { megabytes } from '../../base/text/quantities.ts';

/** Scenario files are small, so oversized input is rejected before parsing. */
export const LARGEST_FILE = 1_000_000;
const MOST_TOKENS = 100_000;
/** The maximum nesting depth of lists and maps. */
export const DEEPEST = 50;

/**
 * Returns an error if the text is too large or too deeply nested to parse, and otherwise null. The parser is recursive,
 * and thousands of nesting levels can crash the process, because V8 aborts if it compiles a regular expression on a
 * nearly full stack. The depth is therefore checked on the token stream first.
 */
export function refusalOf(text: string): string | null {
  if (text.length > LARGEST_FILE) return tooLarge(text.length);
  const depth = new Depth();
  let tokens = 0;
  for (const token of new Lexer().lex(text)) {
    depth.see(token);
    if (depth.deepest > DEEPEST) return `lists and maps are nested more than ${DEEPEST} deep`;
    if (++tokens > MOST_TOKENS) return 'this file has too many values for a scenario';
  }
  return null;
}

export function tooLarge(size: number): string {
  return `this file is too large for a scenario: ${megabytes(size)}. The limit is 1 MB`;
}

/** Control tokens that the lexer inserts into the stream. */
const MARKS = ['\u{02}', '\u{18}', '\u{1F}'];
const SCALAR_FOLLOWS = '\u{1F}';

/** Tracks an upper bound on the nesting depth at each token. */
class Depth {
  deepest = 0;
  private column = 0;
  private atLineStart = true;
  private scalarFollows = false;
  /**
   * The number of consecutive YAML indicator characters. Sequences such as `- - -` and `: : :` create nesting within a
   * single line.
   */
  private chain = 0;
  private flow = 0;
  /** Columns at which the open block collections begin. */
  private readonly indents: number[] = [];

  see(token: string): void {
    if (MARKS.includes(token)) {
      this.scalarFollows = token === SCALAR_FOLLOWS;
      return;
    }
    const isScalar = this.scalarFollows;
    this.scalarFollows = false;
    if (token.trim() !== '') this.content(token, isScalar);
    this.advance(token);
    this.deepest = Math.max(this.deepest, this.flow, this.chain, this.indents.length);
  }

  private content(token: string, isScalar: boolean): void {
    if (this.flow === 0 && this.atLineStart && token[0] !== '#') this.indent();
    this.atLineStart = false;
    if (isScalar) return;
    if (token === '[' || token === '{') this.flow++;
    else if (token === ']' || token === '}') this.flow = Math.max(0, this.flow - 1);
    if (token === '-' || token === '?' || token === ':') this.chain++;
    else if (/^[[\]{},]$/.test(token) && this.flow > 0) this.chain = 0;
  }

  private indent(): void {
    while (this.indents.length > 0 && this.indents.at(-1)! > this.column) this.indents.pop();
    if (this.indents.at(-1) !== this.column) this.indents.push(this.column);
  }

  private advance(token: string): void {
    const newline = token.lastIndexOf('\n');
    this.column = newline < 0 ? this.column + token.length : token.length - newline - 1;
    if (newline < 0) return;
    this.atLineStart = true;
    if (this.flow === 0) this.chain = 0;
  }
}
