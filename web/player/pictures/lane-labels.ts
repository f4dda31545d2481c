import { type Animation, countUpTo, messageLabelOf } from '../../animation.ts';
import { counterexample, horizonUs } from '../state.ts';
import type { Lanes } from './lanes.ts';
import { arrow, type Pen } from './shapes.ts';
import { sans, type Theme } from './theme.ts';
import { gutter } from './time-axis.ts';

/**
 * The minimum lane height for message labels. A smaller lane leaves no room for text between its own labels and those
 * of the next lane.
 */
const LEAST_LANE = 22;
/** If more messages than this are in view, only those of the counterexample are labelled. */
const MOST_LABELLED = 80;

interface Arrow {
  readonly from: number;
  readonly to: number;
  readonly sentUs: number;
  readonly endUs: number;
  readonly text: string;
}

/** Draws the messages of the counterexample in bold, and writes the type on every message for which there is room. */
export function labelArrows(pen: Pen, shown: Animation, lanes: Lanes, width: number, colours: Theme): void {
  const { x, y, has, lane } = lanes;
  const isDrawn = ({ from, to }: Arrow) => from !== to && has(from) && has(to);
  const causes = causesOf(shown).filter(isDrawn);
  pen.lineWidth = 1.8;
  pen.strokeStyle = colours.accent;
  for (const { from, to, sentUs, endUs } of causes) arrow(pen, { x: x(sentUs), y: y(from) }, { x: x(endUs), y: y(to) });
  if (lane < LEAST_LANE) return;
  pen.textAlign = 'center';
  /** The extents of the labels in each gap between two lanes. */
  const taken = new Map<number, (readonly [left: number, right: number])[]>();
  const others = ordinaryOf(shown, lanes).filter(
    (each) => isDrawn(each) && !causes.some(({ to, sentUs }) => to === each.to && sentUs === each.sentUs),
  );
  for (const each of [...causes, ...others]) {
    const isCause = causes.includes(each);
    pen.font = `${isCause ? 700 : 400} 10px ${sans}`;
    const half = pen.measureText(each.text).width / 2 + 2;
    const gaps = Math.round(Math.abs(y(each.to) - y(each.from)) / lane);
    for (let gap = 0; gap < gaps; gap += 1) {
      const share = (gap + 0.5) / gaps;
      const middle = x(each.sentUs) + share * (x(each.endUs) - x(each.sentUs));
      const height = Math.round(y(each.from) + share * (y(each.to) - y(each.from)));
      const row = taken.get(height) ?? [];
      const [left, right] = [middle - half, middle + half];
      if (
        left < gutter ||
        right > Math.min(width, x(horizonUs.value)) ||
        row.some((other) => left < other[1] && other[0] < right)
      )
        continue;
      taken.set(height, [...row, [left, right]]);
      pen.fillStyle = colours.raised;
      pen.fillRect(left, height - 5, 2 * half, 10);
      pen.fillStyle = isCause ? colours.accent : colours.soft;
      pen.fillText(each.text, middle, height + 3.5);
      break;
    }
  }
}

function causesOf({ actors }: Animation): readonly Arrow[] {
  const numberOf = (name: string | null) => actors.findIndex((actor) => actor.name === name);
  return counterexample.value.flatMap(({ arrow: cause, node, timeUs }) =>
    cause?.sentUs == null
      ? []
      : [{ from: numberOf(cause.from), to: numberOf(node), sentUs: cause.sentUs, endUs: timeUs, text: cause.type }],
  );
}

function ordinaryOf(shown: Animation, { fromUs, toUs }: Lanes): readonly Arrow[] {
  const { from, to, sentUs, endUs, fate } = shown.messages;
  const [first, last] = [countUpTo(sentUs, fromUs), countUpTo(sentUs, Math.min(toUs, horizonUs.value))];
  if (last - first > MOST_LABELLED) return [];
  return Array.from({ length: last - first }, (_, offset) => first + offset)
    .filter((at) => fate[at] === 1 && endUs[at]! <= Math.min(toUs, horizonUs.value))
    .map((at) => ({
      from: from[at]!,
      to: to[at]!,
      sentUs: sentUs[at]!,
      endUs: endUs[at]!,
      text: messageLabelOf(shown, at).text,
    }));
}
