// Patterns for a text as it is, and as URLs, JSON, Markdown, XML, CSV, shells and the terminal escape it.

export const ENTITY = String.raw`&(?:amp|lt|gt|quot|apos|#x?[\da-fA-F]+);`;
const ESCAPES: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\t': 't', '\b': 'b', '\f': 'f', '\v': 'v' };
/** JSON within JSON within JSON puts seven backslashes before a quotation mark. */
const BACKSLASHES = String.raw`\\{1,7}`;
/** CSV and Windows double a quotation mark, and a POSIX shell writes an apostrophe as `'\''`. */
const REPEATED_QUOTE = '{1,3}?';

/** @param escapesQuotes whether a bare `"` belongs to the format, and so cannot be a part of the text */
export function spellingsOf(text: string, escapesQuotes: boolean): string {
  const patterns = [...text].map((character, at) => {
    // A quotation mark before the first character belongs to the surrounding text.
    const repetition = at > 0 && /["']/.test(character) ? REPEATED_QUOTE : '';
    return spellingsOfCharacter(character, escapesQuotes) + repetition;
  });
  return patterns.join('');
}

function hex(number: number, digits: number): string {
  return number.toString(16).padStart(digits, '0');
}

function inEitherCase(digits: string): string {
  return digits.replace(/[a-f]/g, (digit) => `[${digit}${digit.toUpperCase()}]`);
}

function spellingsOfCharacter(character: string, escapesQuotes: boolean): string {
  if (/[A-Za-z\d]/.test(character)) return character;
  const units = character.split('').map((unit) => hex(unit.charCodeAt(0), 4));
  const itself = units.map((unit) => `\\u${unit}`).join('');
  const url = Array.from(new TextEncoder().encode(character), (byte) => `%${hex(byte, 2)}`).join('');
  const point = inEitherCase(hex(character.codePointAt(0)!, 2));
  return `(?:${[
    ...(/[&<>"'|]/.test(character) ? [`(?:${BACKSLASHES})?${ENTITY}`] : []),
    BACKSLASHES + (ESCAPES[character] ?? itself),
    units.map((unit) => `${BACKSLASHES}u${unit}`).join(''),
    // The terminal and printed commands escape an invisible character as `\x1b`, `\u{202e}` or `\U0000001b`.
    ...(/[ -~]/.test(character) ? [] : [String.raw`${BACKSLASHES}(?:x${point}|u\{${point}\}|U0+${point})`]),
    // A URL may be encoded again, as a parameter or in a command for GitHub.
    inEitherCase(url).replaceAll('%', '%(?:25)*'),
    // A paragraph or a comment may be wrapped at a space.
    ...(character === ' ' ? [String.raw`\+`, String.raw`(?:\n|\\n)#? *`] : []),
    ...(character === '"' && escapesQuotes ? [] : [itself]),
  ].join('|')})`;
}
