// Undoes the escapes of URLs, JSON, Markdown and XML, and remembers where each character was written.

/** A byte of a URL, a code unit, an entity, or any character after backslashes. */
const ESCAPE = /%([\da-f]{2})|\\+u([\da-f]{4})|&#x([\da-f]+);|&#(\d+);|&(amp|lt|gt|quot|apos);|\\+(.)/gis;
const CHARACTER = new RegExp(`${ESCAPE.source}|.`, ESCAPE.flags);
const NAMED: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
const AFTER_BACKSLASH: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

export interface Reading {
  readonly text: string;
  /** Returns the position in the written text that corresponds to a position in `text`, or to its end. */
  offsetOf(index: number): number;
}

export function asWritten(text: string): Reading {
  return { text, offsetOf: (index) => index };
}

/** A URL gives one character for each byte. */
export function unescaped(written: string): Reading {
  return {
    text: written.replace(ESCAPE, (...match) => characterOf(match)),
    offsetOf: (index) => written.matchAll(CHARACTER).drop(index).next().value?.index ?? written.length,
  };
}

function characterOf([, byte, unit, hexadecimal, decimal, name, escaped]: readonly (string | undefined)[]): string {
  const code = byte ?? unit ?? hexadecimal;
  if (code !== undefined) return String.fromCharCode(Number.parseInt(code, 16));
  if (decimal !== undefined) return String.fromCharCode(Number(decimal));
  if (name !== undefined) return NAMED[name.toLowerCase()]!;
  return AFTER_BACKSLASH[escaped!] ?? escaped!;
}
