// Draws the periods that the metrics have measured. They often share a start, so one line carries all of them.
import type { Animation } from '../../animation.ts';
import { line } from './shapes.ts';
import { SMALLEST_FONT, sans, type Theme } from './theme.ts';
import { gutter } from './time-axis.ts';

const STRIP_HEIGHT = 15;
const LABEL_GAP = 4;

/** The height that the measured periods take below the lanes of a diagram. */
export function periodsHeight({ periods }: Animation): number {
  return periods.length === 0 ? 0 : STRIP_HEIGHT;
}

interface Strip {
  /** The position of the line. */
  readonly y: number;
  readonly fromUs: number;
  readonly toUs: number;
  readonly nowUs: number;
  readonly x: (us: number) => number;
}

/** Marks each start and end up to the current time. A value appears only once its period has ended. */
export function drawPeriods(pen: CanvasRenderingContext2D, shown: Animation, strip: Strip, colours: Theme): void {
  const { y, fromUs, toUs, nowUs, x } = strip;
  const begun = shown.periods.filter((period) => period.fromUs <= Math.min(toUs, nowUs) && period.untilUs >= fromUs);
  const ended = begun.filter(({ untilUs }) => untilUs <= nowUs);
  pen.lineWidth = 1.5;
  pen.strokeStyle = colours.accent;
  for (const period of begun) line(pen, x(period.fromUs), y, x(Math.min(period.untilUs, nowUs)), y);
  for (const timeUs of [...begun.map((period) => period.fromUs), ...ended.map(({ untilUs }) => untilUs)])
    line(pen, x(timeUs), y - LABEL_GAP, x(timeUs), y + 1);

  pen.font = `600 ${SMALLEST_FONT}px ${sans}`;
  pen.textAlign = 'left';
  pen.fillStyle = colours.ink;
  // Each label ends at its mark. If two would overlap, the later end keeps its label, and the timeline has both.
  let freeUntil = x(toUs);
  for (const { name, figure, untilUs } of ended.toSorted((a, b) => b.untilUs - a.untilUs)) {
    const text = `${name} ${figure}`;
    const left = x(untilUs) - pen.measureText(text).width;
    if (x(untilUs) > freeUntil || left < gutter) continue;
    pen.fillText(text, left, y - LABEL_GAP - 1);
    freeUntil = left - LABEL_GAP;
  }
  const open = begun.filter(({ untilUs }) => untilUs > nowUs).map(({ name }) => name);
  const text = `measuring ${open.join(', ')}`;
  const left = x(nowUs) + LABEL_GAP;
  pen.fillStyle = colours.soft;
  if (open.length > 0 && left >= gutter && left + pen.measureText(text).width <= x(toUs))
    pen.fillText(text, left, y - LABEL_GAP - 1);
}
