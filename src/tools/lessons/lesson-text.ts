import type { Painter } from '../../report/painter.ts';
import { tableLines } from '../../report/terminal/table.ts';
import { paragraph, printable } from '../../report/terminal/text.ts';
import { type Block, type Part, textOf } from './blocks.ts';

/** Formats blocks for a terminal, with an empty line between them. */
export function blockLines(blocks: readonly Block[], columns: number, painter: Painter): readonly string[] {
  return blocks.flatMap((block, index) => [...(index === 0 ? [] : ['']), ...linesOf(block, columns, painter)]);
}

function linesOf(block: Block, columns: number, painter: Painter): readonly string[] {
  const wrapped = (parts: readonly Part[]) => paragraph(terminalText(parts), Math.max(20, columns), 0).split('\n');
  switch (block.kind) {
    case 'paragraph':
      return wrapped(block.parts);
    case 'heading':
      return wrapped(block.parts).map(painter.bold);
    case 'quote':
      return blockLines(block.blocks, columns - 2, painter).map((line) => `${painter.dim('│')} ${line}`);
    case 'list':
      return block.items.flatMap((item, index) => {
        const marker = block.start === null ? '• ' : `${block.start + index}. `;
        const lines = item.flatMap((each) => linesOf(each, columns - marker.length, painter));
        return lines.map((line, place) => (place === 0 ? marker : ' '.repeat(marker.length)) + line);
      });
    case 'table': {
      const rows = block.rows.map((row) => row.map(terminalText));
      return tableLines(rows, { gap: 2 }).map((line, index) => (index === 0 ? painter.bold(line) : line));
    }
    case 'listing':
      return block.text.split('\n').map((line) => `  ${line.replace(/[^ \t]+/g, (word) => printable(word))}`);
    case 'rule':
      return [painter.dim('─'.repeat(Math.max(3, columns)))];
  }
}

/** A terminal shows no images, so their descriptions and paths are printed instead. */
export function terminalText(parts: readonly Part[]): string {
  return textOf(
    parts,
    ({ text, url }) => `[image: ${[text, url.startsWith('data:') ? '' : url].filter(Boolean).join(', ')}]`,
  );
}
