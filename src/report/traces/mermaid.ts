import { printable } from '../../core/base/text/display.ts';
import { withoutSecrets } from '../../core/base/text/secrets.ts';
import { shortened } from '../../core/base/text/shorten.ts';
import { type Arrow, cutNote, diagramTime, type Item, sequenceOf } from './sequence.ts';
import type { TraceFormat } from './trace-format.ts';

const MOST_ITEMS = 600;
/** Mermaid's default `maxTextSize` is 50,000 characters. The rest is reserved for the last two lines. */
const MOST_CHARACTERS = 48_000;
const LONGEST_TEXT = 110;

/**
 * Exports a Mermaid sequence diagram. Mermaid's arrows are horizontal, so each message is drawn where it is sent, and
 * its label states the times.
 */
export const mermaid: TraceFormat = {
  name: 'mermaid',
  about: 'a sequence diagram for Markdown files on GitHub and GitLab',
  extensions: ['mmd', 'mermaid'],
  write(trace, setting, part = {}) {
    const { title, participants, down, items } = sequenceOf(trace, setting, part, MOST_ITEMS);
    // Use generated IDs, because a node name could be a Mermaid keyword such as `end` or `loop`.
    const idOf = (name: string) => `p${participants.indexOf(name) + 1}`;
    const everyone = participants.length > 1 ? `p1,p${participants.length}` : 'p1';
    const drawn = new Set<Arrow>();
    const lineOf = (item: Item): string => {
      if (item.kind === 'note') {
        const over = item.node === null ? everyone : idOf(item.node);
        return `  Note over ${over}: ${escaped(`${diagramTime(item.timeUs)} ${item.text}`)}\n`;
      }
      if (drawn.has(item.arrow)) return '';
      drawn.add(item.arrow);
      const { from, to, label, sentUs, endUs, loss } = item.arrow;
      const [head, fate] =
        endUs === null
          ? ['--)', ', in flight']
          : loss === null
            ? ['->>', ` to ${diagramTime(endUs)}`]
            : ['--x', `, ${loss}`];
      return `  ${idOf(from)}${head}${idOf(to)}: ${escaped(label)} (${escaped(diagramTime(sentUs) + fate)})\n`;
    };
    let text = `sequenceDiagram\n  title ${escaped(title)}\n`;
    for (const name of participants) text += `  participant ${idOf(name)} as ${escaped(name)}\n`;
    for (const name of participants) if (down.has(name)) text += `  Note over ${idOf(name)}: down\n`;
    for (const item of items) {
      if (text.length > MOST_CHARACTERS) return [text, lineOf(cutNote(item.timeUs))];
      text += lineOf(item);
    }
    return [text];
  },
};

/**
 * Writes every character that could be Mermaid, Markdown or HTML syntax as an entity code. The output does not recognise
 * a secret in that form, so secrets are masked first.
 */
function escaped(text: string): string {
  return shortened(printable(withoutSecrets(text)), LONGEST_TEXT).replace(
    /[^\p{L}\p{N} ,.()=/…-]/gu,
    (character) => `#${character.codePointAt(0)};`,
  );
}
