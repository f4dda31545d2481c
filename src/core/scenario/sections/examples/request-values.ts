import { CommandError } from '../../text/step-syntax.ts';

/** A quoted text, a bracket, or a word. Commas and colons only separate these. */
const TOKEN = /"(?:[^"\\]|\\.)*"|[[\]{}]|[^\s,:[\]{}]+/g;

/** Punctuation that belongs to a notation, so a word that has it is not simply a name. */
const PUNCTUATION = /[=,;()[\]{}'"<>←→]|[:.]$|^-$/;

/** Returns the word, if it is a plain name or number. @throws CommandError */
export function plain(word: string, what: 'key' | 'value'): string {
  if (!PUNCTUATION.test(word)) return word;
  const advice = what === 'key' ? 'A key is a name such as x1.' : 'If it is a text, put it in double quotes.';
  throw new CommandError(`Invalid ${what} '${word}'. ${advice}`);
}

export function isLiteral(word: string): boolean {
  return /^[[{"]/.test(word);
}

/** `5` and `true` are what they are in JSON, and any other plain word is a text. @throws CommandError */
export function scalarOf(word: string): unknown {
  const json = jsonOf(word);
  return json === undefined ? plain(word, 'value') : json;
}

/** Reads JSON, or the notation of timelines, such as `[1 2]` and `{from a to b amount 5}`. @throws CommandError */
export function literalOf(text: string): unknown {
  const json = jsonOf(text);
  if (json !== undefined) return json;
  const tokens = [...(text.match(TOKEN) ?? [])];
  const invalid = (why: string) => new CommandError(`Invalid value '${text}': ${why}.`);
  const itemsUpTo = (end: string): unknown[] => {
    const items: unknown[] = [];
    while (tokens[0] !== end) {
      if (tokens.length === 0) throw invalid(`'${end}' is missing`);
      items.push(next());
    }
    tokens.shift();
    return items;
  };
  const next = (): unknown => {
    const token = tokens.shift()!;
    if (token === '[') return itemsUpTo(']');
    if (token !== '{') return token === 'none' ? null : scalarOf(token);
    const items = itemsUpTo('}');
    if (items.length % 2 === 1) throw invalid(`'${items.at(-1)}' has no value`);
    return Object.fromEntries(items.flatMap((name, at) => (at % 2 === 0 ? [[name, items[at + 1]]] : [])));
  };
  const value = next();
  if (tokens.length > 0) throw invalid(`'${tokens[0]}' follows its end`);
  return value;
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
