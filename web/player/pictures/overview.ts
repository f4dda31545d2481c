import { instant } from '../../../src/core/base/text/quantities.ts';
import type { Animation } from '../../animation.ts';
import { animation, before, dragged, horizonUs, moment, zoomUs } from '../state.ts';
import { drawBandLabels, drawSpans, spansOf } from './bands.ts';
import type { Frame } from './canvas.tsx';
import { cross, line } from './shapes.ts';
import { SMALLEST_FONT, sans, type Theme, theme } from './theme.ts';
import { drawCurtain, gutter, label, niceStep } from './time-axis.ts';

const pictures = new WeakMap<Animation, { readonly key: string; readonly picture: HTMLCanvasElement }>();

const THROUGHPUT_HEIGHT = 20;
const PERIOD_HEIGHT = 3;

/** Draws the whole run with one line per node. The image is cached, and only the time cursor is redrawn. */
function overviewOf(shown: Animation, { pen: target, width, height }: Frame, colours: Theme): HTMLCanvasElement {
  const scale = target.getTransform().a;
  const key = `${width} ${height} ${colours.ground} ${scale}`;
  const known = pictures.get(shown);
  if (known?.key === key) return known.picture;
  const picture = document.createElement('canvas');
  Object.assign(picture, { width: Math.round(width * scale), height: Math.round(height * scale) });
  const pen = picture.getContext('2d')!;
  pen.scale(scale, scale);
  const x = (us: number) => gutter + ((width - gutter - 6) * us) / shown.endUs;
  const servers = shown.actors.filter(({ isServer }) => isServer);
  const top = THROUGHPUT_HEIGHT + 4;
  const lane = (height - top - 14) / servers.length;
  for (const { startUs, endUs } of shown.faults) {
    pen.fillStyle = colours.bad;
    pen.globalAlpha = 0.07;
    pen.fillRect(x(startUs), 0, Math.max(1, x(endUs ?? shown.untilUs) - x(startUs)), height - 12);
    pen.globalAlpha = 1;
  }
  const most = Math.max(1, ...shown.answers);
  if (shown.answers.some((count) => count > 0)) {
    pen.fillStyle = colours.good;
    pen.globalAlpha = 0.55;
    const step = (width - gutter - 6) / shown.answers.length;
    shown.answers.forEach((count, index) => {
      const tall = (count / most) * THROUGHPUT_HEIGHT;
      pen.fillRect(gutter + index * step, THROUGHPUT_HEIGHT - tall, Math.max(0.6, step - 0.4), tall);
    });
    pen.globalAlpha = 1;
    label(pen, 'ops', THROUGHPUT_HEIGHT - 6, colours.soft);
  }
  pen.fillStyle = colours.accent;
  for (const { fromUs, untilUs } of shown.periods)
    pen.fillRect(x(fromUs), THROUGHPUT_HEIGHT + 1, Math.max(1, x(untilUs) - x(fromUs)), PERIOD_HEIGHT);
  servers.forEach((actor, index) => {
    const y = top + lane * (index + 0.5);
    const band = { spans: spansOf(shown, actor, colours), y, lane, fromUs: 0, toUs: shown.endUs, x };
    drawSpans(pen, band);
    drawBandLabels(pen, band);
    if (lane >= 10) label(pen, actor.name, y + 3.5, colours.soft, false, lane);
  });
  if (lane < 10) label(pen, `all ${servers.length}`, top + 10, colours.soft);
  pen.textAlign = 'center';
  pen.font = `${SMALLEST_FONT}px ${sans}`;
  pen.fillStyle = colours.soft;
  const every = niceStep(shown.endUs / Math.max(2, (width - gutter) / 90));
  for (let us = 0; us <= shown.endUs; us += every)
    pen.fillText(`${+(us / 1e6).toFixed(3)} s`, Math.min(width - 20, x(us)), height - 2);
  const moments = shown.chapters.filter(({ weight }) => weight === 3);
  for (const { timeUs, tone } of moments.length > 30 ? [] : moments) {
    pen.fillStyle = tone === 'plain' || tone === 'dim' ? colours.soft : colours[tone];
    pen.beginPath();
    pen.moveTo(x(timeUs) - 4, height - 14);
    pen.lineTo(x(timeUs) + 4, height - 14);
    pen.lineTo(x(timeUs), height - 20);
    pen.fill();
  }
  for (const { timeUs } of shown.violations) {
    pen.strokeStyle = colours.bad;
    pen.lineWidth = 2;
    line(pen, x(timeUs), 6, x(timeUs), height - 13);
    cross(pen, x(timeUs), 5, 4);
  }
  pictures.set(shown, { key, picture });
  return picture;
}

export function drawBefore(frame: Frame): void {
  const { pen, width, height } = frame;
  const old = before.value;
  if (old !== null) pen.drawImage(overviewOf(old, frame, theme()), 0, 0, width, height);
}

export function drawOverview(frame: Frame): void {
  const { pen, width, height } = frame;
  const shown = animation.value;
  if (shown === null) return;
  const colours = theme();
  pen.drawImage(overviewOf(shown, frame, colours), 0, 0, width, height);
  drawHandles(pen, shown, height, (us) => gutter + ((width - gutter - 6) * us) / shown.endUs, colours);
  const x = gutter + ((width - gutter - 6) * moment.value.timeUs) / shown.endUs;
  drawCurtain(pen, gutter + ((width - gutter - 6) * horizonUs.value) / shown.endUs + 5, width, height, colours);
  const half = ((width - gutter - 6) * zoomUs.value) / shown.endUs / 2;
  pen.fillStyle = colours.accent;
  pen.globalAlpha = 0.14;
  // The gutter has the names of the nodes.
  const left = Math.max(gutter, x - half);
  pen.fillRect(left, 0, x + half - left, height - 12);
  pen.globalAlpha = 1;
  pen.fillStyle = colours.ink;
  pen.fillRect(x - 1, 0, 2, height - 11);
  pen.beginPath();
  pen.arc(x, height - 10, 5, 0, 2 * Math.PI);
  pen.fill();
}

/** Returns the fault whose drag handle is at this point of the overview. */
export function faultNear(shown: Animation, px: number, py: number, width: number): number | null {
  if (py > THROUGHPUT_HEIGHT + 6) return null;
  const x = (us: number) => gutter + ((width - gutter - 6) * us) / shown.endUs;
  const at = shown.faults.findIndex(({ entry, startUs }) => entry !== null && Math.abs(x(startUs) - px) < 10);
  return at === -1 ? null : at;
}

/** Draws a drag handle for each fault that starts at a fixed time. */
function drawHandles(
  pen: CanvasRenderingContext2D,
  shown: Animation,
  height: number,
  x: (us: number) => number,
  colours: Theme,
) {
  const held = dragged.value;
  shown.faults.forEach(({ entry, startUs, verb }, index) => {
    if (entry === null) return;
    const isHeld = held?.fault === index;
    const at = x(isHeld ? held.atUs : startUs);
    pen.fillStyle = colours.bad;
    pen.beginPath();
    pen.roundRect(at - 5, 1, 10, 15, 3);
    pen.fill();
    pen.fillStyle = colours.ground;
    pen.fillRect(at - 2, 5, 1.2, 7);
    pen.fillRect(at + 1, 5, 1.2, 7);
    if (!isHeld) return;
    pen.fillStyle = colours.bad;
    pen.fillRect(at - 0.75, 16, 1.5, height - 28);
    pen.font = `700 12px ${sans}`;
    pen.textAlign = at > pen.canvas.clientWidth - 130 ? 'right' : 'left';
    pen.fillText(`${verb} at ${instant(held.atUs, 2)}`, at + (pen.textAlign === 'left' ? 9 : -9), 13);
  });
}

export const timeAt = (x: number, width: number, endUs: number) => ((x - gutter) / (width - gutter - 6)) * endUs;
