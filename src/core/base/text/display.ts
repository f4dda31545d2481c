import { eastAsianWidth } from 'get-east-asian-width';

const escapeCharacter = String.fromCharCode(27);
/** Matches lines of printable ASCII, which is the common case. */
const ordinary = /^[\n -~]*$/;
const paint = new RegExp(`${escapeCharacter}\\[[0-9;]*m`, 'g');
/**
 * Matches control characters, bidirectional marks, invisible characters and lone surrogates. The two zero-width joiners
 * are allowed, because some scripts and emoji need them.
 */
const steering =
  /[\p{Control}\p{Bidi_Control}\p{Surrogate}\u00ad\u180e\u200b\u2060-\u206f\ufeff\ufff9-\ufffb\u{e0000}-\u{e007f}]/gu;

/** Formats untrusted text on one line, escaping control characters as `\x1b` or `\u{202e}`. */
export function printable(text: string): string {
  return visible(text.replace(/\s+/g, ' '));
}

/** Escapes control characters without collapsing spaces, for paths and source lines. */
export function visible(text: string): string {
  return text.replace(steering, shown);
}

/** Like `visible`, but preserves line breaks. */
export function visibleLines(text: string): string {
  return text.replace(/[^\n]+/g, visible);
}

/** Matches the ANSI codes that reports use: bold, dim, colors and their resets. */
const painted = `${escapeCharacter}\\[(?:[0-2]|22|3[1-69])m`;
const allButPaint = new RegExp(`(${painted}|\\n)|${steering.source}`, 'gu');

/**
 * Like `visibleLines`, but also preserves color codes. Escaping changes the width, so layout code must call `printable`
 * first. This function is for other terminal output, such as messages from external programs.
 */
export function harmless(text: string): string {
  if (ordinary.test(text)) return text;
  return text.replace(allButPaint, (character, kept) => kept ?? shown(character));
}

/**
 * Escapes text that GitHub Actions would interpret as a command: `::name::` at the start of a line, or `##[name]`
 * anywhere.
 */
export function withoutCommands(text: string): string {
  return text.replace(/^([^\S\n]*):(?=:[^:\n]+::)/gm, '$1\\x3a').replaceAll('##[', '##\\x5b');
}

function shown(character: string): string {
  const hex = character.codePointAt(0)!.toString(16);
  return hex.length > 2 ? `\\u{${hex}}` : `\\x${hex.padStart(2, '0')}`;
}

/** Serializes JSON with extra `\u` escapes, so that the output cannot control a terminal or a CI log. */
export function jsonText(value: unknown, indent?: number): string {
  const json = JSON.stringify(value, null, indent);
  const safe = ordinary.test(json) ? json : json.replace(/[^\n -~]/gu, (character) => escapedIfSteering(character));
  // GitHub treats this sequence as a command anywhere in a line.
  return safe.replaceAll('##[', '##\\u005b');
}

function escapedIfSteering(character: string): string {
  if (character.search(steering) < 0) return character;
  const units = Array.from({ length: character.length }, (_, at) => character.charCodeAt(at));
  return units.map((unit) => `\\u${unit.toString(16).padStart(4, '0')}`).join('');
}

/** Matches a flag or an emoji with its modifiers and joined parts, which is displayed as one two-column glyph. */
const emoji =
  /\p{Regional_Indicator}{2}|(?:\p{Emoji_Presentation}|\p{Emoji}\ufe0f)\p{Emoji_Modifier}?(?:\u200d\p{Emoji}\ufe0f?\p{Emoji_Modifier}?)*/gu;
const withoutWidth = /\p{Mark}|\p{Default_Ignorable_Code_Point}|[\u1160-\u11ff]/u;

export function withoutPaint(text: string): string {
  return text.includes(escapeCharacter) ? text.replace(paint, '') : text;
}

/**
 * Returns the width of a string in terminal columns, ignoring color codes. `string-width` is not used, because its
 * segmenter would add about 45 ms to every command.
 */
export function widthOf(text: string): number {
  const bare = withoutPaint(text);
  if (/^[ -~]*$/.test(bare)) return bare.length;
  let width = 0;
  for (const character of bare.replace(emoji, '共')) {
    if (!withoutWidth.test(character)) width += isWide(character) ? 2 : 1;
  }
  return width;
}

/**
 * Returns true for a two-column character. Lines can break between these characters, because their scripts do not use
 * spaces.
 */
export function isWide(character: string): boolean {
  return character !== '' && eastAsianWidth(character.codePointAt(0)!) === 2;
}

export function capitalised(text: string): string {
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}`;
}

/** Formats a description as a sentence. */
export function sentence(text: string): string {
  const capital = capitalised(text);
  return /[.…]$/.test(capital) ? capital : `${capital}.`;
}
