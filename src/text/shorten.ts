/** The number of leading characters to keep when showing the middle of a string. */
const BEGINNING = 8;

/**
 * Shortens strings to about `width` characters while keeping different strings distinguishable. Usually the start and
 * end are kept, because conflicting values tend to differ there. If two shortened strings would look the same, the part
 * around their first difference is shown instead.
 */
export function shortenedApart(texts: readonly string[], width: number): readonly string[] {
  const usual = texts.map((text) => shortened(text, width));
  return texts.map((text, index) => {
    const twin = texts.find((other, place) => other !== text && usual[place] === usual[index]);
    return twin === undefined ? usual[index]! : around(text, firstDifference(text, twin), width);
  });
}

/** Shortens a string by replacing its middle with an ellipsis. */
export function shortened(text: string, width: number): string {
  if (text.length <= width) return text;
  const beginning = Math.floor(width / 3);
  return `${text.slice(0, beginning)}…${text.slice(beginning - width)}`;
}

function around(text: string, place: number, width: number): string {
  const start = Math.max(BEGINNING, place - BEGINNING);
  const end = start + width - BEGINNING - 2;
  return `${text.slice(0, BEGINNING)}…${text.slice(start, end)}${end < text.length ? '…' : ''}`;
}

function firstDifference(one: string, other: string): number {
  let place = 0;
  while (place < one.length && one[place] === other[place]) place++;
  return place;
}
