// A program may shorten a key, or drop its prefix. Nothing marks such a cut, so the piece is recognised by itself.
import { type Anchored, AnchorIndex } from './anchors.ts';

/** Longer than the prefixes that many keys share, such as `sk_test_` and `github_pat_`. */
const SHORTEST_PIECE = 16;
/** Random characters often change between digits and letters, or to upper case. Words and alphabets rarely do. */
const CHANGE = /\d(?=[A-Za-z])|[A-Za-z](?=\d)|[a-z](?=[A-Z])/g;
const FEWEST_CHANGES = 3;
/** A path, a URL or a list has public parts, such as a host. The keys within it are secrets of their own. */
const HAS_PUBLIC_PARTS = /^[.~]|^\/[a-z]+\/|[:;,\s]/;
/** A piece never includes these, because they may belong to the JSON or XML around it. */
const SYNTAX = /["'\\<>&{}[\]]/;
/** The start of an escape of JSON, and its greatest length. */
const OPEN_ESCAPE = /\\(?:u[\da-fA-F]{0,3})?$/;
const UNICODE_ESCAPE_LENGTH = 6;

export interface Key {
  readonly name: string;
  readonly value: string;
}

/** A piece of the shortest length, which starts at `offset` in its key. */
interface Piece extends Key, Anchored {
  readonly offset: number;
}

type Show = (name: string, found: string) => string;

/** Returns the texts within a secret whose pieces are masked. */
export function keysIn(secret: string): readonly string[] {
  return secret
    .split(/\r?\n/)
    .filter((line) => !HAS_PUBLIC_PARTS.test(line))
    .flatMap((line) => line.split(SYNTAX))
    .filter(({ length }) => length >= SHORTEST_PIECE);
}

export class ShortenedKeys {
  private readonly index: AnchorIndex<Piece>;

  /** @param publicTexts texts that must stay as they are, such as an ID that differs from a key in its last digit */
  constructor(keys: readonly Key[], publicTexts: readonly string[]) {
    const others = keys.reduce((rest, { value }) => rest.replaceAll(value, '\n'), publicTexts.join('\n'));
    const pieces = keys.flatMap(piecesOf).filter(({ anchor }) => looksRandom(anchor) && !others.includes(anchor));
    this.index = new AnchorIndex(pieces);
  }

  masked(text: string, show: Show): string {
    return this.index.foundIn(text).reduce((rest, piece) => withoutPiece(rest, piece, show), text);
  }
}

function piecesOf({ name, value }: Key): readonly Piece[] {
  return Array.from({ length: value.length - SHORTEST_PIECE + 1 }, (_, offset) => {
    return { name, value, offset, anchor: value.slice(offset, offset + SHORTEST_PIECE) };
  });
}

function looksRandom(text: string): boolean {
  return (text.match(CHANGE)?.length ?? 0) >= FEWEST_CHANGES;
}

/** Masks each occurrence of a piece, and as much on both sides as also equals the key. */
function withoutPiece(text: string, { name, value, offset, anchor }: Piece, show: Show): string {
  let masked = '';
  let end = 0;
  for (let at = text.indexOf(anchor); at !== -1; at = text.indexOf(anchor, end)) {
    const startOfKey = at - offset;
    let start = at;
    while (start > end && text[start - 1] === value[start - 1 - startOfKey]) start -= 1;
    while (isWithinEscape(text, start)) start += 1;
    masked += text.slice(end, start);
    end = at + anchor.length;
    while (end < text.length && text[end] === value[end - startOfKey]) end += 1;
    masked += show(name, text.slice(start, end));
  }
  return masked + text.slice(end);
}

/** The `n` of a `\n` may equal the key's previous character by chance. */
function isWithinEscape(text: string, at: number): boolean {
  return OPEN_ESCAPE.test(text.slice(Math.max(0, at - UNICODE_ESCAPE_LENGTH), at));
}
