import damerauLevenshtein from 'damerau-levenshtein';

/** Returns the number of insertions, deletions, substitutions and adjacent transpositions. It is exact up to two. */
export function editDistance(a: string, b: string): number {
  return damerauLevenshtein(a, b).steps;
}

/**
 * Returns the name that the user most likely meant, or null if none is close. Case, `_` and `-` are ignored. A name that
 * means the opposite of the word is never returned.
 */
export function nearest(word: string, names: Iterable<string>): string | null {
  if (word.length === 0 || word.length > 60) return null;
  const plain = folded(word);
  let best: string | null = null;
  let bestDistance = Math.max(1, Math.floor(plain.length * 0.4)) + 1;
  for (const name of names) {
    if (Math.abs(name.length - word.length) > bestDistance) continue;
    const distance = editDistance(plain, folded(name));
    const isCloser = distance < bestDistance && distance < name.length;
    if (isCloser && !onlyDigitsDiffer(plain, folded(name)) && !areOpposites(plain, folded(name))) {
      best = name;
      bestDistance = distance;
    }
  }
  return best ?? completion(plain, names);
}

const NEGATIONS = ['un', 'in', 'no', 'non', 'not', 'de', 'dis'];
const OPPOSITES = [
  'min max',
  'minor major',
  'least most',
  'lower upper',
  'smallest largest',
  'first last',
  'before after',
  'start stop',
  'start end',
  'read write',
  'send receive',
  'in out',
  'enable disable',
  'sync async',
  'symmetric asymmetric',
].map((pair) => pair.split(' ') as [string, string]);

/** Returns true for names such as `unpause` and `pause`, or `minDelay` and `maxDelay`. Both must be folded. */
function areOpposites(a: string, b: string): boolean {
  const reverses = (one: string, other: string) =>
    NEGATIONS.some((prefix) => prefix + one === other) ||
    OPPOSITES.some(([part, opposite]) => one.includes(part) && one.replace(part, opposite) === other);
  return reverses(a, b) || reverses(b, a);
}

/** A stricter test than `nearest`, for a word that may also be a valid name which splitbrain does not know. */
export function isMisspelling(word: string, name: string): boolean {
  return editDistance(folded(word), folded(name)) <= Math.min(2, Math.floor(name.length / 6));
}

/**
 * Returns true if two names differ only in their digits. Such a difference is not treated as a typo: a user who writes
 * n9 in a five-node cluster did not mean n1.
 */
function onlyDigitsDiffer(a: string, b: string): boolean {
  return a !== b && a.replace(/\d/g, '') === b.replace(/\d/g, '');
}

function completion(plain: string, names: Iterable<string>): string | null {
  if (plain.length < 3) return null;
  const longer = [...names].filter((name) => folded(name).startsWith(plain));
  return longer.length === 1 ? longer[0]! : null;
}

function folded(word: string): string {
  return word.toLowerCase().replace(/[_-]/g, '');
}
