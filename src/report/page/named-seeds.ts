// Finds the seeds that the terminal's sentences name, so that a page can open them.
import type { Sighting } from './extremes.ts';

/** Matches `seed 3` but not `--seed 3`. If a line ends after the word, only the number is matched. */
const MENTION = /((?<![-\w])seed \d+\b|(?<=(?<![-\w])seed\n *)\d+\b)/;

/** The time that may follow a seed, as in `seed 3, from 1.77 s`. */
const START = /^,\s+from\s+([\d.]+)\s+s\b/;

export interface Passage {
  readonly text: string;
  /** The run that the whole passage names. */
  readonly sighting?: Sighting;
}

export function passagesOf(text: string): readonly Passage[] {
  const parts = text.split(MENTION);
  return parts.map((part, index) => {
    if (index % 2 === 0) return { text: part };
    const seconds = START.exec(parts[index + 1]!)?.[1];
    const atUs = seconds === undefined ? undefined : Math.round(Number(seconds) * 1_000_000);
    return { text: part, sighting: { seed: Number(part.replace('seed', '')), atUs } };
  });
}
