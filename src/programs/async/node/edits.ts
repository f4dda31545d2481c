import type { AnyNode, Identifier } from 'acorn';
import MagicString from 'magic-string';

/** Replaces a range of source code. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

export function insertion(at: number, text: string): Edit {
  return { start: at, end: at, text };
}

/** Replaces a use of a variable by an expression. */
export function replaceReference({ start, end, name }: Identifier, parent: AnyNode, text: string): Edit {
  return { start, end, text: parent.type === 'Property' && parent.shorthand ? `${name}: ${text}` : text };
}

/** Returns what a replacement for this code must end with, so that later lines keep their numbers. */
export function lineBreaksIn(code: string): string {
  return code.replace(/./g, '');
}

/** Applies edits that do not overlap. Insertions at the same position keep their order. */
export function applyEdits(code: string, edits: readonly Edit[]): string {
  const result = new MagicString(code);
  // The library searches for each position from the previous one.
  for (const { start, end, text } of edits.toSorted((a, b) => a.start - b.start)) {
    if (start === end) result.appendLeft(start, text);
    else result.update(start, end, text);
  }
  return result.toString();
}
