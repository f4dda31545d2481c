import { nearest } from '../../base/text/nearest.ts';
import { isInexact, meansOnly, suggestName, synonymsOf } from '../../options/synonyms.ts';
import type { MapEntry, Span } from '../text/tree.ts';
import { isTypoOf, typosBetween } from './misspelling.ts';

/** A change to the text of a scenario file. `at` is the offset of a map entry's key, or of a list item. */
export type Edit =
  | { readonly kind: 'replace'; readonly start: number; readonly was: string; readonly text: string }
  | { readonly kind: 'remove'; readonly at: number }
  /** Sets a field, creating the maps on its path. The last step `-` appends to a list. */
  | { readonly kind: 'set'; readonly path: readonly string[]; readonly text: string }
  /** Moves a value to a field that is not set. With `isSpread`, each field of the value moves into the map at `path`. */
  | { readonly kind: 'move'; readonly at: number; readonly path: readonly string[]; readonly isSpread?: true };

/** A candidate correction of an error. It is suggested only if the file validates better with it. */
export interface Fix {
  readonly edits: readonly Edit[];
  /** Completes the question "Did you mean …?", or is a whole sentence if it ends with a full stop. */
  readonly words: string;
  /** A top-level field. If it is short and valid after the edits, the suggestion shows it instead of `words`. */
  readonly shows?: string;
  /** A fix is tried only if no fix of a lower rank works. The default is 0. */
  readonly rank?: number;
  /** Set if the fix is right even if the edited lines have other errors, as the correction of a misspelling is. */
  readonly isPartial?: true;
  /** Set if the user must confirm the fix, because it invents a value or may change the meaning. */
  readonly isGuess?: boolean;
}

/** The text of a span as it is written. */
export function textAt({ source, start, end }: Span): string {
  return source.text.slice(start, end).trimEnd();
}

export function replacing(span: Span, text: string): Edit {
  return { kind: 'replace', start: span.start, was: textAt(span), text };
}

export function removing({ keySpan }: MapEntry): Edit {
  return { kind: 'remove', at: keySpan.start };
}

/** Offers edits that the user must confirm, in the words of a whole sentence. */
export function offering(words: string, ...edits: readonly Edit[]): Fix {
  return { edits, words, isGuess: true };
}

/** Replaces the key and the value of an entry. A line break in a map is replaced too. */
export function rewriting({ keySpan, value }: MapEntry, fields: readonly string[]): Edit {
  const { source, start } = keySpan;
  const before = source.text.slice(source.text.lastIndexOf('\n', start - 1) + 1, start);
  const separator = /[{,]/.test(before) ? ', ' : `\n${' '.repeat(before.length)}`;
  return replacing({ ...keySpan, end: value.span.end }, fields.join(separator));
}

/** Replaces one word of a span, which may also hold quotes or the other steps of a dotted path. */
export function renaming(span: Span, word: string, name: string): Edit {
  return { kind: 'replace', start: span.start + Math.max(0, textAt(span).lastIndexOf(word)), was: word, text: name };
}

/** Replaces a word by a name, which is a synonym of it unless the spellings are close. */
export function renamedTo(span: Span, word: string, name: string): Fix {
  const fix = { edits: [renaming(span, word, name)], words: `'${name}'` };
  if (isInexact(word, name)) {
    return { ...fix, words: `Did you mean '${name}'? It does not mean the same as '${word}'.`, isGuess: true };
  }
  if (synonymsOf(word, [name]).length > 0) return { ...fix, isGuess: !meansOnly(word, name) };
  return isTypoOf(word, name) ? { ...fix, isPartial: true } : { ...fix, isGuess: true, rank: 2 };
}

/** Returns a fix for each name that the user may have meant. */
export function renames(span: Span, word: string, known: Iterable<string>): readonly Fix[] {
  const names = [...known];
  const best = suggestName(word, names);
  if (best === null) return [];
  const synonyms = synonymsOf(word, names);
  if (synonyms.includes(best)) {
    const meanings = new Set([...synonyms, ...names.filter((name) => isTypoOf(word, name))]);
    return [...meanings].map((name) => renamedTo(span, word, name));
  }
  const isAsClose = (name: string) =>
    typosBetween(word, name) === typosBetween(word, best) && nearest(word, [name]) !== null;
  return [...new Set([best, ...names.filter(isAsClose)])].slice(0, 3).map((name) => renamedTo(span, word, name));
}

/** Words the suggestion for fixes that are equally likely. */
export function suggestionOf(words: readonly string[]): string | null {
  if (words.length === 0) return null;
  return words.find((each) => each.endsWith('.')) ?? `Did you mean ${words.join(' or ')}?`;
}
