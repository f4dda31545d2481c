import { printable } from '../../core/base/text/display.ts';
import type { Tone } from '../counterexample/timeline.ts';

/** The font is monospaced, so that the width of a text is known without measuring it. */
export const FONT = "Menlo, Consolas, 'DejaVu Sans Mono', monospace";

export const COLOURS: Readonly<Record<Tone, string>> = {
  plain: '#1f2430',
  dim: '#596070',
  good: '#116b38',
  bad: '#b3261e',
  warn: '#8a5300',
  accent: '#5b3fb5',
};
export const ARROW = '#2f5fb3';

/** U+FFFE and U+FFFF are not allowed in XML. */
export function escaped(text: string): string {
  return printable(text)
    .replace(/[\ufffe\uffff]/g, '\ufffd')
    .replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
