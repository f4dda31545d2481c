/** Splits a text at the spaces that a POSIX shell would split it at. Operators stay inside their words. */

export interface Word {
  /** The spaces and comments before the word. */
  readonly before: string;
  readonly text: string;
  /** Single characters, and whole quotations, escapes and substitutions. */
  readonly parts: readonly string[];
  /** The text with `""` in place of each quotation, escape and substitution. */
  readonly bare: string;
}

const GAP = /^(?:\s|\\\n|#(?=\s).*|(?<=\n[ \t]*)#.*)*/;
const CLOSERS: Readonly<Record<string, string>> = { "'": "'", '"': '"', '`': '`', '$(': ')', '${': '}', '(': ')' };
const OPENER = /^(?:['"`]|\$[({])/;
/** What can be nested before each closer. */
const NESTED: Readonly<Record<string, RegExp>> = { '"': /^(?:`|\$[({])/, ')': /^(?:['"`(]|\$[({])/, '}': OPENER };

/** @returns the words, and the spaces and comments after the last one */
export function splitWords(text: string): { readonly words: readonly Word[]; readonly rest: string } {
  const words: Word[] = [];
  for (let at = 0; ;) {
    const [before] = GAP.exec(text.slice(at))!;
    at += before.length;
    if (at >= text.length) return { words, rest: before };
    const parts: string[] = [];
    while (at < text.length && /\S/.test(text[at]!)) {
      const end = endOfPart(text, at, OPENER) ?? at + 1;
      parts.push(text.slice(at, end));
      at = end;
    }
    words.push(wordOf(before, parts));
  }
}

export function wordOf(before: string, parts: readonly string[]): Word {
  const bare = parts.map((part) => (part.length > 1 ? '""' : part)).join('');
  return { before, text: parts.join(''), parts, bare };
}

/** Converts a text with CRLF between its words. If only a quotation has CRLF, that is data, as in an HTTP request. */
export function withUnixLineEnds(text: string): string {
  const { words, rest } = splitWords(text);
  const hasCrlf = words.some(({ before, parts }) => before.includes('\r\n') || parts.includes('\\\r'));
  const hasPlainLine = /(?<!\r)\n/.test(text);
  return (hasCrlf || rest.includes('\r\n')) && !hasPlainLine ? text.replaceAll('\r\n', '\n') : text;
}

/** Returns null if the part is never closed. */
function endOfPart(text: string, start: number, openers: RegExp | undefined): number | null {
  if (text[start] === '\\') return start + 2;
  const opener = openers?.exec(text.slice(start, start + 2))?.[0];
  if (opener === undefined) return start + 1;
  const closer = CLOSERS[opener]!;
  let at: number | null = start + opener.length;
  while (at !== null && at < text.length) {
    if (text[at] === closer) return at + 1;
    at = closer === "'" ? at + 1 : endOfPart(text, at, NESTED[closer]);
  }
  return null;
}

export function unquoted({ parts }: Word): string {
  return parts.map(unquotedPart).join('');
}

function unquotedPart(part: string): string {
  if (part.length === 1) return part;
  if (part.startsWith('\\')) return part.slice(1);
  if (part.startsWith('"')) return part.slice(1, -1).replace(/\\(["\\$`])/g, '$1');
  return part.startsWith("'") ? part.slice(1, -1) : part;
}

/** Returns the text in which a shell looks for expansions. */
export function expandable({ parts }: Word): string {
  return parts.map((part) => (part.startsWith("'") ? ' ' : part.replace(/\\./g, ' '))).join('');
}
