// Reports shorten long texts, which can leave a part of a secret beside an ellipsis, in any spelling.
import { asWritten, type Reading, unescaped } from './unescaped.ts';

/** The errors of `JSON.parse` and Node put the dots outside the quotation marks, which a report may escape. */
const QUOTE = String.raw`(?:\\{0,7}(?:["']|&quot;|&apos;|&#39;))`;
/** Where a text has been shortened, by a report, by a program or by printing a long `Buffer`. */
const CUT = new RegExp(String.raw`( ?… ?|${QUOTE}?\.\.\.(?: \d+ more bytes?|${QUOTE})?)`);
/** What a cut can leave of an escape before it, and after it. */
const START_OF_ESCAPE = /(?:%[\da-f]?|\\{1,7}(?:u[\da-f]{0,3})?)$/i;
const ENDS_OF_ESCAPES = [/^[\dA-F]/, /^[\dA-F]{2}/];
/** The most characters that the shortest masked part has when it is escaped. */
const LONGEST_EDGE = 100;

export interface Masking {
  /** A shorter part is not masked. */
  readonly shortest: number;
  /** Returns the secrets that contain a text of the shortest length, the longest first. */
  containing(edge: string): readonly { readonly name: string; readonly value: string }[];
  /** Returns what replaces the text that was found. */
  show(name: string, found: string): string;
}

type Read = (written: string) => Reading;

const READINGS_BEFORE_CUT: readonly Read[] = [asWritten, (text) => unescaped(text.replace(START_OF_ESCAPE, ''))];
const READINGS_AFTER_CUT: readonly Read[] = [asWritten, unescaped, ...ENDS_OF_ESCAPES.map(unescapedAfter)];

export function withoutCutSecrets(text: string, masking: Masking): string {
  const masked = text.split(CUT).map((part, position, { length }) => {
    // A row of dots is thousands of cuts, and reading the escapes of each part is slow.
    if (part.length < masking.shortest) return part;
    const [followsCut, precedesCut] = [position > 0, position < length - 1];
    const inner = followsCut && precedesCut ? secretAround(part, masking) : null;
    if (inner !== null) return masking.show(inner, part);
    const rest = followsCut ? withoutEndOfSecret(part, masking) : part;
    return precedesCut ? withoutStartOfSecret(rest, masking) : rest;
  });
  return masked.join('');
}

/** Returns the name of a secret that contains all that two cuts have left between them. */
function secretAround(part: string, masking: Masking): string | null {
  for (const read of READINGS_AFTER_CUT) {
    const secrets = secretsAtStart(part, read, masking);
    if (secrets.length === 0) continue;
    const { text } = read(part.replace(START_OF_ESCAPE, ''));
    const secret = secrets.find(({ value }) => value.includes(text));
    if (secret !== undefined) return secret.name;
  }
  return null;
}

export function withoutStartOfSecret(part: string, { shortest, containing, show }: Masking): string {
  for (const read of READINGS_BEFORE_CUT) {
    const secrets = containing(read(part.slice(-LONGEST_EDGE)).text.slice(-shortest));
    if (secrets.length === 0) continue;
    const { text, offsetOf } = read(part);
    for (const { name, value } of secrets) {
      for (let length = value.length - 1; length >= shortest; length--) {
        if (!text.endsWith(value.slice(0, length))) continue;
        const start = offsetOf(text.length - length);
        return part.slice(0, start) + show(name, part.slice(start));
      }
    }
  }
  return part;
}

function withoutEndOfSecret(part: string, masking: Masking): string {
  for (const read of READINGS_AFTER_CUT) {
    const secrets = secretsAtStart(part, read, masking);
    if (secrets.length === 0) continue;
    const { text, offsetOf } = read(part);
    for (const { name, value } of secrets) {
      for (let length = value.length - 1; length >= masking.shortest; length--) {
        if (!text.startsWith(value.slice(-length))) continue;
        const end = offsetOf(length);
        return masking.show(name, part.slice(0, end)) + part.slice(end);
      }
    }
  }
  return part;
}

function secretsAtStart(
  part: string,
  read: Read,
  { shortest, containing }: Masking,
): ReturnType<Masking['containing']> {
  return containing(read(part.slice(0, LONGEST_EDGE)).text.slice(0, shortest));
}

function unescapedAfter(skipped: RegExp): Read {
  return (written) => {
    const length = skipped.exec(written)?.[0].length ?? 0;
    const { text, offsetOf } = unescaped(written.slice(length));
    return { text, offsetOf: (index) => length + offsetOf(index) };
  };
}
