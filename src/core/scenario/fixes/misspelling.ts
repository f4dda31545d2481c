import { editDistance } from '../../base/text/nearest.ts';
import { faults } from '../../faults/registry.ts';
import { isInVocabulary, wordsOf } from '../../options/synonyms.ts';
import type { Shapes } from '../fields/shape.ts';
import { SCENARIO_FIELDS } from '../fields/table.ts';

/** Two edits turn many a shorter word into another one, such as `learner` into `leader`. */
const SHORTEST_WITH_TWO_TYPOS = 8;
/** A shorter word with one letter more or less in front is often a word too, as `ever` and `many` are. */
const SHORTEST_WITH_SHIFTED_START = 5;
const LONGEST_COMPARED = 100;

/** Whether a word can only be a slip for a name, and is not a similar word with a meaning of its own. */
export function isTypoOf(word: string, name: string): boolean {
  const typos = typosBetween(word, name);
  if (typos === 0 || `${word}s` === name || word === `${name}s`) return true;
  const mayHaveTwo = word.length >= SHORTEST_WITH_TWO_TYPOS || hasSameLetters(word, name);
  if (typos > (mayHaveTwo ? 2 : 1)) return false;
  const isOtherMessage = isResponseTo(word, name) || isResponseTo(name, word);
  return !(
    isKnown(word) ||
    startsDifferently(word, name) ||
    hasOtherPart(word, name) ||
    hasOtherLabel(word, name) ||
    isOtherMessage
  );
}

/** The edit distance without regard to case, `-` and `_`. */
export function typosBetween(a: string, b: string): number {
  const folded = (word: string): string => word.slice(0, LONGEST_COMPARED).toLowerCase().replace(/[-_]/g, '');
  return editDistance(folded(a), folded(b));
}

/** Letters in the wrong order, as in `except` for `expect`, are one slip even if they take two edits. */
function hasSameLetters(word: string, name: string): boolean {
  return [...word].sort().join('') === [...name].sort().join('');
}

function isKnown(word: string): boolean {
  const isOfFault = faults.some(({ verb, modifiers }) => verb === word || Object.hasOwn(modifiers, word));
  return isOfFault || isFieldIn(SCENARIO_FIELDS, word) || [word, word.replace(/s$/, '')].some(isInVocabulary);
}

function isFieldIn(shapes: Shapes, word: string): boolean {
  return Object.entries(shapes).some(
    ([name, shape]) => name === word || (shape.kind === 'section' && isFieldIn(shape.fields, word)),
  );
}

/** Typists rarely miss the first letter, so `fill` is likelier another word than a slip for `kill`. */
function startsDifferently(word: string, name: string): boolean {
  if (word[0]?.toLowerCase() === name[0]?.toLowerCase() || hasSameLetters(word, name)) return false;
  const isShifted = word === name.slice(1) || word.slice(1) === name;
  return !isShifted || word.length < SHORTEST_WITH_SHIFTED_START;
}

/** A further part has a meaning, as in `latencyMs`, and so does another short one, as in `maxInSync` for `minInSync`. */
function hasOtherPart(word: string, name: string): boolean {
  const [written, parts] = [wordsOf(word), wordsOf(name)];
  if (written.length !== parts.length) return parts.every((part) => written.includes(part));
  const isReplaced = (part: string, index: number) =>
    part.length < SHORTEST_WITH_TWO_TYPOS && typosBetween(part, written[index]!) > 1;
  return parts.length > 1 && parts.some(isReplaced);
}

/** One character is all that distinguishes `c3` from `n3`, or `phase-a` from `phase-b`. */
function hasOtherLabel(word: string, name: string): boolean {
  return wordsOf(name).some((part) => /^[a-z]?\d*$/.test(part) && !wordsOf(word).includes(part));
}

/** `Prepared` and `PrepareOk` are what other authors call the response to the message `Prepare`. */
function isResponseTo(word: string, name: string): boolean {
  if (word === 'Pong') return name === 'Ping';
  const suffix = word.toLowerCase().replace(name.toLowerCase(), '');
  return /^[A-Z]/.test(name) && /^(e?d|[-_]?(ok|no))$/.test(suffix);
}
