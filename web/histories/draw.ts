import type { PicturedOperation } from '../../src/report/page/history-picture.ts';
import type { Frame } from '../player/pictures/canvas.tsx';
import { inkOn, sans, theme } from '../player/pictures/theme.ts';
import { GUTTER, type Row, Scale, type Span } from './layout.ts';

/** The kinds of operation, with their colours and their words in the legend. */
export const KINDS = {
  culprit: { colour: 'bad', words: 'fails the check' },
  clash: { colour: 'accent', words: 'part of the conflict' },
  ok: { colour: 'faint', words: 'succeeded' },
  fail: { colour: 'warn', words: 'refused' },
  info: { colour: 'warn', words: 'no response: may take effect at any later time' },
} as const;

export const kindOf = ({ part, outcome }: PicturedOperation): keyof typeof KINDS => part ?? outcome;

/** The minimum height and width in pixels at which a label is legible. */
const READABLE = { height: 12, width: 26 };
const GAP = 4;
const UNANSWERED_OPACITY = 0.35;

/** A bar in pixels. */
interface Box {
  readonly operation: PicturedOperation;
  readonly left: number;
  readonly right: number;
  readonly middle: number;
  readonly height: number;
}

export function drawDiagram(frame: Frame, rows: readonly Row[], span: Span, pointed: PicturedOperation | null): void {
  const { pen, width } = frame;
  const scale = new Scale(rows.length, span, width);
  pen.font = `12px ${sans}`;
  pen.textBaseline = 'middle';
  for (const [index, { who, bars }] of rows.entries()) {
    const middle = scale.top(index) + scale.row / 2;
    const boxes = bars.map(({ operation, from, to }): Box => {
      const left = Math.max(GUTTER, scale.x(from));
      const right = Math.max(Math.min(width, scale.x(to)) - 1, left + 1);
      return { operation, left, right, middle, height: scale.row * 0.76 };
    });
    for (const box of boxes) drawBar(frame, box, box.operation === pointed);
    if (scale.row < READABLE.height) continue;
    pen.fillStyle = theme().soft;
    pen.textAlign = 'right';
    pen.fillText(who.length > 12 ? `…${who.slice(-11)}` : who, GUTTER - 2 * GAP, middle);
    pen.textAlign = 'left';
    for (const [place, box] of boxes.entries())
      label(frame, box, { from: boxes.length === 1 ? GUTTER : box.left, to: boxes[place + 1]?.left ?? width });
  }
}

const colourOf = ({ operation }: Box) => theme()[KINDS[kindOf(operation)].colour];

function drawBar({ pen, width }: Frame, box: Box, isPointed: boolean): void {
  const { operation, left, right, middle, height } = box;
  const area = [left, middle - height / 2, right - left, height] as const;
  pen.fillStyle = colourOf(box);
  pen.globalAlpha = operation.end === null ? UNANSWERED_OPACITY : 1;
  pen.fillRect(...area);
  pen.globalAlpha = 1;
  if (operation.end === null)
    for (let x = right + GAP; x < width; x += 2 * GAP) pen.fillRect(x, middle + height / 2 - 1, GAP, 1);
  if (!isPointed) return;
  pen.strokeStyle = theme().ink;
  pen.strokeRect(...area);
}

/** Writes a label in its bar, or in the free space around it. If it fits nowhere, it is shortened. */
function label({ pen }: Frame, box: Box, free: { readonly from: number; readonly to: number }): void {
  const { operation, left, right, middle } = box;
  const { ink } = theme();
  const needed = pen.measureText(operation.label).width;
  const roomOf = (from: number, to: number) => Math.min(needed, to - from - 2 * GAP);
  const before = roomOf(free.from, left);
  const places = [
    { x: left + GAP, room: roomOf(left, right), colour: operation.end === null ? ink : inkOn(colourOf(box)) },
    { x: right + GAP, room: roomOf(right, free.to), colour: ink },
    { x: left - GAP - before, room: before, colour: ink },
  ];
  const { x, room, colour } = places.reduce((best, place) => (place.room > best.room ? place : best));
  if (room < Math.min(needed, READABLE.width)) return;
  pen.fillStyle = colour;
  pen.fillText(shortened(pen, operation.label, room), x, middle);
}

function shortened(pen: CanvasRenderingContext2D, text: string, room: number): string {
  const needed = pen.measureText(text).width;
  if (needed <= room) return text;
  return `${text.slice(0, Math.max(1, Math.floor((text.length * room) / needed) - 2))}…`;
}
