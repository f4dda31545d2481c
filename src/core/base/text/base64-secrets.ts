// Finds secrets in base64, as in the header `Basic …`.

const BITS_PER_BYTE = 8;
const BITS_PER_DIGIT = 6;
const DIGITS_PER_GROUP = 4;
const BASE64 = /[\w+/-]+={0,2}/g;
const PRINTABLE = /^[\t\r\n -~\x80-\xff]+$/;

/** An ordinary word could be the base64 of a shorter secret. */
export const FEWEST_ENCODED_BYTES = 4;

/**
 * Returns the base64 digits that depend only on these bytes. They differ with the length of the text before the bytes.
 * If no text follows, the last digit and the padding also depend on them.
 */
export function inBase64(bytes: string): readonly string[] {
  const digitsOf = (length: number) => (length * BITS_PER_BYTE) / BITS_PER_DIGIT;
  return ['', '-', '--'].flatMap((before) => {
    const text = before + bytes;
    const start = Math.ceil(digitsOf(before.length));
    const ends = [Math.floor(digitsOf(text.length)), Math.ceil(digitsOf(text.length)), undefined];
    return ends
      .map((end) => btoa(text).slice(start, end))
      .flatMap((digits) => [digits, digits.replaceAll('+', '-').replaceAll('/', '_')]);
  });
}

/**
 * Masks each run of base64 that decodes to a text with a short secret. The few digits of such a secret also occur by
 * chance, for example in compressed data, so they are not enough.
 *
 * @param secret matches the secret in a text with one character per byte
 */
export function withoutEncoded(text: string, digits: string, secret: RegExp, show: (found: string) => string): string {
  return text.replace(BASE64, (run) => {
    if (!run.includes(digits)) return run;
    // The run may start with the end of an escape, such as `\n` or `%20`.
    for (let start = 0; start < DIGITS_PER_GROUP; start++) {
      const bytes = decoded(run.slice(start));
      if (PRINTABLE.test(bytes) && secret.test(bytes)) return run.slice(0, start) + show(run.slice(start));
    }
    return run;
  });
}

/** Returns an empty text if the digits are not valid. */
function decoded(digits: string): string {
  try {
    return atob(digits.replaceAll('-', '+').replaceAll('_', '/'));
  } catch {
    return '';
  }
}
