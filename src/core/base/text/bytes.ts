// Shows bytes as text. Bytes are strings with one character per byte.

const decoder = new TextDecoder();
/** The pattern of a run of printable characters that is unlikely to occur by chance in binary data. */
const WORDS = /[ -~]{4,}/g;
/** No more than this many bytes are needed to fill a row of a timeline. */
export const PREVIEW_BYTES = 1024;

export function utf8(bytes: string): string {
  return decoder.decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
}

/** Puts a text on one line of at most `width` characters and an ellipsis. */
export function oneLine(text: string, width = 100): string {
  const line = [...text.replace(/\s+/g, ' ').trim()];
  return line.length > width ? `${line.slice(0, width).join('')}…` : line.join('');
}

/** Returns the start of the bytes as one line, or null if they are not UTF-8 text. */
export function asText(bytes: string): string | null {
  // The preview may end in the middle of a character.
  const text = utf8(bytes.slice(0, PREVIEW_BYTES)).replace(/(?<=.)\ufffd$/s, '');
  return /[^\P{Cc}\t\n\r]|\ufffd/u.test(text) ? null : oneLine(text);
}

/** Returns text as it is, and binary data as its size and its printable parts. */
export function bytesInWords(bytes: string, size = bytes.length): string {
  const words = () => oneLine(bytes.slice(0, PREVIEW_BYTES).match(WORDS)?.join(' ') ?? '');
  return asText(bytes) ?? `(${size} ${size === 1 ? 'byte' : 'bytes'}) ${words()}`.trimEnd();
}
