/** Replaces a range of source code. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

export function insertion(at: number, text: string): Edit {
  return { start: at, end: at, text };
}

/** Returns what a replacement for this code must end with, so that later lines keep their numbers. */
export function lineBreaksIn(code: string): string {
  return code.replace(/./g, '');
}

/** Applies edits that do not overlap. Insertions at the same position keep their order. */
export function applyEdits(code: string, edits: readonly Edit[]): string {
  let done = 0;
  const parts = edits
    .toSorted((a, b) => a.start - b.start || a.end - b.end)
    .map(({ start, end, text }) => {
      const kept = code.slice(done, start);
      done = end;
      return kept + text;
    });
  return parts.join('') + code.slice(done);
}
