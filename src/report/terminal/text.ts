import { harmless, isWide, printable, widthOf } from '../../core/base/text/display.ts';
import { plural, withCommas } from '../../core/base/text/quantities.ts';
import { withoutSecrets } from '../../core/base/text/secrets.ts';

export { plural, printable, widthOf, withCommas };

/** Returns the display width of the widest string, or `least` if that is larger. The list may be arbitrarily long. */
export function widest(texts: readonly string[], least = 0): number {
  return texts.reduce((most, text) => Math.max(most, widthOf(text)), least);
}

/** Pads a string on the right until it is at least `width` columns wide. */
export function left(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)));
}

/** Pads a string on the left until it is at least `width` columns wide. */
export function right(text: string, width: number): string {
  return ' '.repeat(Math.max(0, width - widthOf(text))) + text;
}

/** The width of the heading column in a report. */
export const headingWidth = 12;

/** Adds a heading in the left margin of a block of lines. Returns an empty list if there are no lines. */
export function section(heading: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : hang(left(heading, headingWidth), lines);
}

/** Truncates text to `width` columns with an ellipsis. */
export function cut(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  let kept = '';
  for (const character of text) {
    if (widthOf(kept + character) > width - 1) break;
    kept += character;
  }
  return `${kept.trimEnd()}…`;
}

/** Like `cut`, but ends after a whole word, unless that would leave less than a third of the width. */
export function cutAtWord(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  const shortened = cut(text, width);
  const end = text.lastIndexOf(' ', shortened.length - 2);
  return end < shortened.length / 3 ? shortened : `${text.slice(0, end)} …`;
}

/**
 * Joins strings with a separator and wraps the result to `width` columns. An individual string is never split across
 * lines.
 */
export function flow(pieces: readonly string[], separator: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line: string | null = null;
  let used = 0;
  for (const piece of pieces) {
    used += widthOf(separator) + widthOf(piece);
    if (line !== null && used <= width) {
      line += separator + piece;
    } else {
      if (line !== null) lines.push(line);
      line = piece;
      used = widthOf(piece);
    }
  }
  return line === null ? lines : [...lines, line];
}

/** Wraps text at spaces, but keeps a percent sign with its number. */
export function wrap(text: string, width: number): readonly string[] {
  // The output could not recognise a secret whose words are in different rows of a table or a diagram.
  const words = withoutSecrets(text)
    .split(/(?<!\d) | (?!%)/)
    .filter((word) => word !== '');
  return flow(
    words.flatMap((word) => (widthOf(word) <= width ? [word] : broken(word, width))),
    ' ',
    width,
  );
}

/** Wraps text to `columns` and indents every line. */
export function paragraph(text: string, columns: number, indent: number): string {
  const lines = wrap(text.replace(/\s+/g, ' '), columns - indent);
  return lines.map((line) => ' '.repeat(indent) + line).join('\n');
}

/** Splits a long word at wide characters, such as CJK characters. Words without wide characters are not split. */
function broken(word: string, width: number): readonly string[] {
  const pieces: string[] = [];
  let piece = '';
  let previous = '';
  for (const character of word) {
    const mayBreak = isWide(character) || isWide(previous);
    previous = character;
    if (mayBreak && widthOf(piece + character) > width) {
      pieces.push(piece);
      piece = '';
    }
    piece += character;
  }
  return [...pieces, piece].filter((each) => each !== '');
}

/** Prefixes the first line with `first`, and indents the other lines to match. */
export function hang(first: string, lines: readonly string[]): readonly string[] {
  const below = ' '.repeat(widthOf(first));
  return lines.length === 0 ? [first] : lines.map((line, index) => (index === 0 ? first : below) + line);
}

/** Joins blocks with blank lines, dropping empty blocks and trailing whitespace. */
export function stack(blocks: readonly (readonly string[])[]): string {
  return blocks
    .filter((block) => block.length > 0)
    .map((block) => block.map((line) => harmless(line.trimEnd())).join('\n'))
    .join('\n\n');
}
