import type { PicturedOperation } from '../../src/report/page/history-picture.js';
import type { Frame } from '../player/pictures/canvas.js';
import { inkOn, sans, theme } from '../player/pictures/theme.js';
import { GUTTER, isInConflict, type Row, Scale, type Span } from './layout.js';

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
    const conflicting = boxes.filter((_, place) => isInConflict(bars[place]!));
    const taken = labelConflict(frame, conflicting);
    for (const [place, box] of boxes.entries()) {
      const next = boxes[place + 1]?.left ?? width;
      const isCovered = taken.some(({ left, right }) => left < next && right > box.left);
      if (box.operation.part === null && !isCovered) label(frame, box, next);
    }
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

function writeInside({ pen }: Frame, box: Box, text: string): void {
  pen.fillStyle = box.operation.end === null ? theme().ink : inkOn(colourOf(box));
  pen.fillText(text, box.left + GAP, box.middle);
}

/** Writes a label in its bar or after it, or shortens it. `next` is where the next bar begins. */
function label(frame: Frame, box: Box, next: number): void {
  const { pen } = frame;
  const text = box.operation.label;
  const needed = pen.measureText(text).width;
  const room = box.right - box.left - 2 * GAP;
  if (needed > room && needed + 2 * GAP < next - box.right) {
    pen.fillStyle = theme().ink;
    pen.fillText(text, box.right + GAP, box.middle);
  } else if (room >= Math.min(needed, READABLE.width)) writeInside(frame, box, shortened(pen, text, room));
}

/** Every operation in the conflict gets its label, if necessary over other bars. Returns the places of those labels. */
function labelConflict(frame: Frame, boxes: readonly Box[]): readonly { left: number; right: number }[] {
  const { pen, width } = frame;
  let free = GUTTER;
  return boxes.flatMap((box, place) => {
    const text = shortened(pen, box.operation.label, width - GUTTER - 2 * GAP);
    const needed = pen.measureText(text).width + 2 * GAP;
    if (needed <= box.right - box.left && box.left >= free) {
      writeInside(frame, box, text);
      free = box.right;
      return [];
    }
    const fitsAfter = box.right + needed <= (boxes[place + 1]?.left ?? width);
    const left = Math.max(free, fitsAfter ? box.right : box.left - needed);
    free = Math.max(box.right, left + needed);
    pen.fillStyle = theme().raised;
    pen.fillRect(left, box.middle - box.height / 2, needed, box.height - 1);
    pen.fillStyle = colourOf(box);
    pen.fillText(text, left + GAP, box.middle);
    return { left, right: left + needed };
  });
}

function shortened(pen: CanvasRenderingContext2D, text: string, room: number): string {
  const needed = pen.measureText(text).width;
  if (needed <= room) return text;
  return `${text.slice(0, Math.max(1, Math.floor((text.length * room) / needed) - 2))}…`;
}
