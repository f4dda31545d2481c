import { horizonUs } from '../state.ts';
import { SMALLEST_FONT, sans, type Theme } from './theme.ts';

/** The width of the column of node names, left of the time axis. It has room for `coordinator1`. */
export const gutter = 92;

/** Writes the name of a lane in the gutter. The text shrinks if the lane's `room` is less than its height. */
export function label(
  pen: CanvasRenderingContext2D,
  text: string,
  y: number,
  colour: string,
  bold = false,
  room = SMALLEST_FONT,
) {
  pen.fillStyle = colour;
  pen.font = `${bold ? 700 : 500} ${Math.min(SMALLEST_FONT, Math.floor(room))}px ${sans}`;
  pen.textAlign = 'right';
  pen.fillText(text, gutter - 6, y, gutter - 6);
  pen.textAlign = 'left';
}

/** Returns the distance between ticks: 1, 2 or 5 times a power of ten. */
export function niceStep(least: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, least)));
  return [1, 2, 5, 10].map((factor) => factor * power).find((step) => step >= least)!;
}

/** Hides the rest of the run while a student predicts what happens next. */
export function drawCurtain(
  pen: CanvasRenderingContext2D,
  from: number,
  width: number,
  height: number,
  colours: Theme,
) {
  if (horizonUs.value === Number.POSITIVE_INFINITY || from >= width) return;
  const x = Math.max(gutter, from);
  pen.fillStyle = colours.raised;
  pen.fillRect(x, 0, width - x, height);
  pen.fillStyle = colours.soft;
  pen.font = `700 ${width - x > 60 ? 22 : 14}px ${sans}`;
  pen.textAlign = 'center';
  if (width - x > 20) pen.fillText('?', x + (width - x) / 2, height / 2 + 7);
}
