import { withCommas } from './quantities.ts';

/** The number of leading characters to keep when showing the middle of a string. */
const BEGINNING = 8;

/**
 * Shortens strings to about `width` characters while keeping different strings distinguishable. Usually the start and
 * end are kept, because conflicting values tend to differ there. If two shortened strings would look the same, the part
 * around their first difference is shown instead.
 */
export function shortenedApart(texts: readonly string[], width: number): readonly string[] {
  const alike = Map.groupBy(new Set(texts), (text) => shortened(text, width));
  return texts.map((text) => {
    const usual = shortened(text, width);
    const twin = alike.get(usual)!.find((other) => other !== text);
    return twin === undefined ? usual : around(text, firstDifference(text, twin), width);
  });
}

/** Shortens a string by replacing its middle with an ellipsis. */
export function shortened(text: string, width: number): string {
  if (text.length <= width) return text;
  const beginning = Math.floor(width / 3);
  return `${text.slice(0, beginning)}…${text.slice(beginning - width)}`;
}

/** The length above which the terminal shortens a message. A message with a long stack is still shorter. */
const HUGE_MESSAGE = 10_000;
/** What remains of such a message: its start says what happened, and its end has the stack. */
const KEPT_OF_MESSAGE = 1000;

/** Leaves out the middle of a message that is longer than `most`, and says where the whole of it is. */
export function shortenedMessage(message: string, most = HUGE_MESSAGE): string {
  if (message.length <= most) return message;
  const note = ` … (shortened from ${withCommas(message.length)} characters; replay --verbose shows all of it) … `;
  const half = Math.max(0, Math.floor(Math.min(KEPT_OF_MESSAGE, most - note.length) / 2));
  const start = message.slice(0, half).replace(/\p{Surrogate}$/u, '');
  const end = message.slice(message.length - half).replace(/^\p{Surrogate}/u, '');
  return start + note + end;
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
