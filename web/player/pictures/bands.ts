import type { Actor, Animation } from '../../animation.ts';
import { looksOf } from './looks.ts';
import { cross } from './shapes.ts';
import { inkOn, SMALLEST_FONT, sans, type Theme } from './theme.ts';

/** A period in which a node's appearance does not change. It is drawn as a band in the node's lane. */
interface Span {
  readonly startUs: number;
  endUs: number;
  readonly colour: string;
  /** 1 if the node is the leader or has a label, 0 if it is running, and -1 if it is down or paused. */
  readonly weight: 1 | 0 | -1;
  /** The label, which is drawn in the band if it fits. */
  readonly word: string;
}

const known = new WeakMap<Actor, { readonly ground: string; readonly spans: readonly Span[] }>();

/** Splits a node's timeline into spans of uniform appearance. */
export function spansOf(shown: Animation, actor: Actor, colours: Theme): readonly Span[] {
  const cached = known.get(actor);
  if (cached?.ground === colours.ground) return cached.spans;
  const tracks = [actor.up, actor.role, actor.epoch, actor.label, actor.isByzantine].filter(
    (track) => track !== undefined,
  );
  const rows = [...new Set(tracks.flatMap(({ at }) => at))].sort((a, b) => a - b);
  const spans: Span[] = [];
  for (const row of rows) {
    const startUs = shown.time[row - 1] ?? 0;
    const { state: up, colour, text, isHighlighted, isByzantine } = looksOf(shown, actor, row, colours);
    const span =
      up === 'down'
        ? { colour: colours.bad, weight: -1 as const, word: 'down' }
        : up === 'paused'
          ? { colour: colours.warn, weight: -1 as const, word: 'paused' }
          : isByzantine
            ? { colour: colours.bad, weight: 1 as const, word: `Byzantine ${text}` }
            : { colour, weight: isHighlighted ? (1 as const) : (0 as const), word: isHighlighted ? text : '' };
    const last = spans.at(-1);
    if (last !== undefined) last.endUs = startUs;
    if (last !== undefined && last.colour === span.colour && last.weight === span.weight && last.word === span.word)
      continue;
    spans.push({ startUs, endUs: shown.untilUs, ...span });
  }
  // A merged span extends to the start of the next one.
  spans.forEach((span, index) => {
    span.endUs = spans[index + 1]?.startUs ?? shown.untilUs;
  });
  known.set(actor, { ground: colours.ground, spans });
  return spans;
}

/** One actor's spans, and where to draw them. */
export interface Band {
  readonly spans: readonly Span[];
  /** The center and the height of the lane, in pixels. */
  readonly y: number;
  readonly lane: number;
  /** The visible time range. */
  readonly fromUs: number;
  readonly toUs: number;
  readonly x: (us: number) => number;
}

export function drawSpans(pen: CanvasRenderingContext2D, { spans, y, lane, fromUs, toUs, x }: Band) {
  for (const { startUs, endUs, colour, weight } of spans) {
    if (endUs <= fromUs || startUs >= toUs) continue;
    const [left, right] = [x(Math.max(fromUs, startUs)), x(Math.min(toUs, endUs))];
    pen.fillStyle = colour;
    const wide = Math.max(1, right - left);
    if (weight === 1) pen.fillRect(left, y - lane * 0.36, wide, lane * 0.72);
    else if (weight === 0) {
      pen.globalAlpha = 0.45;
      pen.fillRect(left, y - Math.max(0.5, lane * 0.07), wide, Math.max(1, lane * 0.14));
      pen.globalAlpha = 1;
    } else {
      pen.globalAlpha = 0.16;
      pen.fillRect(left, y - lane * 0.36, wide, lane * 0.72);
      pen.globalAlpha = 1;
      pen.strokeStyle = colour;
      pen.lineWidth = Math.min(2, Math.max(1, lane / 9));
      if (lane > 7) cross(pen, left + Math.min(wide / 2, lane * 0.4), y, Math.min(4, lane * 0.2));
    }
  }
}

/** Writes each label inside its band if there is room, so that no legend is needed. */
export function drawBandLabels(pen: CanvasRenderingContext2D, { spans, y, lane, fromUs, toUs, x }: Band) {
  if (lane < 14) return;
  pen.font = `600 ${SMALLEST_FONT}px ${sans}`;
  pen.textAlign = 'left';
  for (const { startUs, endUs, colour, weight, word } of spans) {
    if (weight === 0 || word === '' || endUs <= fromUs || startUs >= toUs) continue;
    const [left, right] = [x(Math.max(fromUs, startUs)), x(Math.min(toUs, endUs))];
    const indent = weight === 1 ? 7 : lane * 0.4 + 8;
    if (right - left < 50 || pen.measureText(word).width > right - left - indent - 4) continue;
    pen.fillStyle = weight === 1 ? inkOn(colour) : colour;
    pen.fillText(word, left + indent, y + Math.min(4, lane * 0.24));
  }
}
