import { instant } from '../../core/base/text/quantities.ts';
import type { Painter } from '../painter.ts';
import { hang, left, printable, right, widest, widthOf, wrap } from '../terminal/text.ts';

/** One formatted row of a timeline. */
export interface TimelineRow {
  readonly timeUs: number;
  /** The row's node, or null for an event that is not tied to a node. */
  readonly node: string | null;
  /** A symbol that is one column wide, or a space if the row has no symbol. */
  readonly glyph: string;
  readonly tone: Tone;
  readonly text: string;
  /** Additional information, such as unsynced writes, voters or the number of omitted rows. */
  readonly note: string | null;
}

export type Tone = 'plain' | 'good' | 'bad' | 'warn' | 'accent' | 'dim';

const gap = 2;
/** If fewer columns than this are left for a note, the note is moved below the text. */
const narrowestNote = 14;

/** Lays out rows in four columns: time, node, text and note. Long notes are easier to read below their text. */
export function timelineTable(
  rows: readonly TimelineRow[],
  painter: Painter,
  columns: number,
  notesBelow = false,
): readonly string[] {
  if (rows.length === 0) return [];
  const times = rows.map(({ timeUs }) => instant(timeUs));
  const timeWidth = widest(times);
  const nodeWidth = widest(
    rows.map(({ node }) => printable(node ?? '')),
    2,
  );
  const start = timeWidth + gap + nodeWidth + gap;
  const room = columns - start;
  const noted = rows.filter(({ note }) => note !== null).map(({ text }) => text);
  // Without a margin, one long row would push every note far to the right.
  const unwrapped = Number.isFinite(columns) ? room : 40;
  const textWidth = notesBelow ? room : Math.min(widest(noted) + 2, Math.max(30, Math.floor(room * 0.45)), unwrapped);
  return rows.flatMap((row, index) => {
    const head = `${painter.dim(right(times[index]!, timeWidth))}  ${left(painter.bold(printable(row.node ?? '')), nodeWidth)}  `;
    return hang(head, body(row, textWidth, room, painter));
  });
}

function body({ glyph, tone, text, note }: TimelineRow, textWidth: number, room: number, painter: Painter) {
  const paint = tone === 'plain' ? (plain: string) => plain : painter[tone];
  const alone = hang(
    glyph === ' ' ? '  ' : `${paint(glyph)} `,
    wrap(text, room - 2).map((line) => (tone === 'bad' || tone === 'dim' ? paint(line) : line)),
  );
  if (note === null) return alone;
  const behind = widthOf(alone[0]!) + 3 + widthOf(note) <= room;
  if (alone.length === 1 && behind && widthOf(alone[0]!) > textWidth) return [`${alone[0]}   ${painter.dim(note)}`];
  const noteRoom = room - textWidth - 3;
  if (alone.length > 1 || widthOf(alone[0]!) > textWidth || noteRoom < narrowestNote) {
    return [...alone, ...hang('    ', wrap(note, room - 4).map(painter.dim))];
  }
  return hang(left(alone[0]!, textWidth + 3), wrap(note, noteRoom).map(painter.dim));
}
