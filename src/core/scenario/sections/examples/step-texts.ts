import { COMMANDS, isVerb } from '../../text/step-syntax.ts';
import type { ScalarTree, Span } from '../../text/tree.ts';

export interface WrittenCommand {
  readonly command: string;
  readonly span: Span;
}

/** Quoted text and brackets belong to the value of a request, so nothing in them separates commands. */
const VALUE = String.raw`"(?:[^"\\\n]|\\.)*"|\[[^\]\n]*\]|\{[^}\n]*\}`;
/** `explore` prints ` · ` between commands. A comma or semicolon separates them only before a verb or a line break. */
const SEPARATOR = String.raw`\n|·|[,;](?=[ \t]*(?:\n|$|(?:${Object.keys(COMMANDS).join('|')})\b))`;
const COMMENT = String.raw`(?<!\S)#.*`;

/** Splits a text into its commands, and locates each in the file. */
export function commandsIn(tree: ScalarTree): readonly WrittenCommand[] {
  const { source } = tree.span;
  const boundaries = new RegExp(`(${VALUE})|${SEPARATOR}|${COMMENT}`, 'g');
  const lines = unfolded(tree).replace(boundaries, (_, value?: string) => value ?? '\n');
  let end = tree.span.start;
  return lines.split('\n').flatMap((line) => {
    const command = line.trim();
    if (command === '') return [];
    const start = source.text.indexOf(command, end);
    if (start < 0 || start >= tree.span.end) return { command, span: tree.span };
    end = start + command.length;
    return { command, span: { source, start, end } };
  });
}

/**
 * YAML joins the lines of `steps: >`, and joins a list item that lacks its dash to the previous one. This function
 * restores the line break before each line that begins with a verb.
 */
function unfolded({ value, span: { source, start, end } }: ScalarTree): string {
  const text = String(value);
  const lines = source.text
    .slice(start, end)
    .replace(/^>.*/, '')
    .split('\n')
    .map((line) => line.trim());
  const wordsOf = (each: string) => each.trim().split(/\s+/);
  if (wordsOf(lines.join(' ')).join(' ') !== wordsOf(text).join(' ')) return text;
  return lines.map((line) => `${isVerb(line.split(/[\s,;]/)[0]!) ? '\n' : ' '}${line}`).join('');
}
