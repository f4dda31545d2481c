import type { ExplainedEdge } from '../../../../core/checkers/transactions/index.ts';
import type { Painter } from '../../../../report/painter.ts';
import { cut, printable, widthOf } from '../../../../report/terminal/text.ts';

/** The maximum width of a key, in columns. */
const LONGEST_KEY = 12;

/** Draws a cycle horizontally with its closing edge underneath, or vertically if that would be too wide. */
export function cyclePicture(cycle: readonly ExplainedEdge[], painter: Painter, columns: number): readonly string[] {
  const inRow = rowOf(cycle, painter);
  return widthOf(inRow[0]!) <= columns ? inRow : columnOf(cycle, painter);
}

/**
 *     T1 ── rw x ──▶ T2 ──╮
 *      ▲                  │
 *      ╰───── wr y ───────╯
 */
function rowOf(cycle: readonly ExplainedEdge[], painter: Painter): readonly string[] {
  const arrows = cycle.slice(0, -1).map((edge) => `${painter.bold(edge.from)} ── ${labelOf(edge)} ──▶ `);
  const last = cycle.at(-1)!;
  const row = `${arrows.join('')}${painter.bold(last.from)} ──╮`;
  const inner = widthOf(row) - 3;
  const label = ` ${labelOf(last)} `;
  const before = Math.max(0, Math.floor((inner - label.length) / 2));
  const after = Math.max(0, inner - label.length - before);
  return [row, ` ▲${' '.repeat(inner)}│`, ` ╰${'─'.repeat(before)}${label}${'─'.repeat(after)}╯`];
}

/**
 *     ╭▶ T1
 *     │   ↓ rw x
 *     │  T2
 *     ╰───↓ wr y
 */
function columnOf(cycle: readonly ExplainedEdge[], painter: Painter): readonly string[] {
  return cycle.flatMap((edge, index) => {
    const isLast = index === cycle.length - 1;
    const head = index === 0 ? '╭▶ ' : '│  ';
    return [`${head}${painter.bold(edge.from)}`, `${isLast ? '╰───' : '│   '}↓ ${labelOf(edge)}`];
  });
}

function labelOf({ kind, key }: ExplainedEdge): string {
  return key === null ? kind : `${kind} ${cut(printable(key), LONGEST_KEY)}`;
}
