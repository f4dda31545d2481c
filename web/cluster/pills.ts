import { ANSWER_SIGNS, messageLabelOf } from '../animation.ts';
import { colourOf } from '../player/pictures/theme.ts';
import { type Curve, curveBetween, type Point, pointOn } from './curves.ts';
import { type Flight, flightsAt, withArrival } from './in-flight.ts';
import { type Box, crosses, FONT_SIZE, type Labels } from './labels.ts';
import type { Scene } from './scene.ts';
import { textWidth } from './text-width.ts';

type Pill = Box & { readonly text: string };

/** At a decision, the message that caused it and those that it sends stand out, and all others fade. */
type Emphasis = 'cause' | 'normal' | 'faded';

/** A message in the picture: an arrow to its destination, and a pill on that arrow if there is room for one. */
export interface DrawnMessage extends Flight {
  readonly curve: Curve;
  readonly colour: string;
  /** True if a client sends or receives it. */
  readonly isOfClient: boolean;
  readonly emphasis: Emphasis;
  readonly pill: Pill | null;
}

export const PILL_WEIGHT = 600;
const PILL_HEIGHT = 20;
const PILL_PADDING = 16;
/** The size of a pill without text. */
const DOT = 13;
/** With more messages than this, each name is written only once, and with more than `some`, only a cause is. */
const MOST_NAMED = { all: 6, some: 24 };
/** What it costs a pill to cover another message's arrow, as a fraction of the way along its own. */
const COVERING_COST = 0.2;
/** More messages than this cannot be told apart, so only the latest are drawn. */
const MOST_DRAWN = 120;
/** The part of an arrow along which a pill travels. It leaves the arrowhead visible. */
const TRAVEL = { from: 0.32, to: 0.72 };
/** On a short and busy link, a dot may only touch its arrow. That is the last resort. */
const DOT_SHIFTS = [
  [0, 0],
  [0, DOT / 2],
  [0, -DOT / 2],
  [DOT / 2, 0],
  [-DOT / 2, 0],
] as const;
/** Unless it is faded, a name may likewise lie just above or below its arrow. */
const NAME_SHIFTS = [
  [0, 0],
  [0, PILL_HEIGHT / 2],
  [0, -PILL_HEIGHT / 2],
  [0, PILL_HEIGHT],
  [0, -PILL_HEIGHT],
] as const;
const SHIFT_COST = 100;
const STOPS = Array.from({ length: 19 }, (_, step) => 0.08 + step * 0.04);

type Route = Omit<DrawnMessage, 'pill'>;

/** The numbers of names that are tried, until every message has a pill. */
const NAME_LIMITS = [Number.POSITIVE_INFINITY, 2, 1, 0];

/** Places the messages after everything else. */
export function messagesOf(scene: Scene, labels: Labels, isMoving: boolean): readonly DrawnMessage[] {
  const { shown, row, timeUs, layout, colours, decision } = scene;
  const { places } = layout;
  const routes = withArrival(shown, flightsAt(shown, row, timeUs), decision?.cause)
    .slice(-MOST_DRAWN)
    .map((flight) => ({
      ...flight,
      emphasis: emphasisOf(flight, scene),
      curve: curveBetween(places[flight.from]!, places[flight.to]!, places),
      colour: flight.isLost ? colours.bad : colourOf(messageLabelOf(shown, flight.index).colour, colours),
      isOfClient: !shown.actors[flight.from]!.isServer || !shown.actors[flight.to]!.isServer,
    }))
    .sort((a, b) => rankOf(a, scene) - rankOf(b, scene));
  const isCrowd = routes.length > MOST_NAMED.some;
  // The arrowheads stay visible.
  for (const { curve } of isCrowd ? [] : routes) labels.avoid(pointOn(curve, 0.96), 5);
  let messages: readonly DrawnMessage[] = [];
  const causes = routes.filter(({ emphasis }) => emphasis === 'cause').length;
  for (const mostNames of isCrowd ? [causes] : NAME_LIMITS) {
    labels.releaseAll();
    messages = withPills(routes, scene, labels, { mostNames, isMoving });
    if (messages.every(({ pill, isLost }) => pill !== null || isLost)) break;
  }
  return messages;
}

function emphasisOf({ index, from }: Flight, { shown, decision }: Scene): Emphasis {
  if (decision === null) return 'normal';
  if (index === decision.cause) return 'cause';
  const isEffect = decision.nodes.includes(from) && shown.messages.sentUs[index] === decision.timeUs;
  return isEffect ? 'normal' : 'faded';
}

interface Placing {
  readonly mostNames: number;
  /** While time passes, a pill must not jump along its arrow. It shrinks instead, and may pass over a label. */
  readonly isMoving: boolean;
}

function withPills(
  routes: readonly Route[],
  { shown }: Scene,
  labels: Labels,
  placing: Placing,
): readonly DrawnMessage[] {
  const { mostNames, isMoving } = placing;
  const written: string[] = [];
  return routes.map((route) => {
    const { index, curve, isLost, emphasis } = route;
    const { text, answer } = messageLabelOf(shown, index);
    const sign = isLost ? '✕' : answer === undefined ? '' : ANSWER_SIGNS[answer];
    const name = isLost ? `lost: ${shown.messages.types[shown.messages.type[index]!]}` : text;
    const isWorthNaming = routes.length <= MOST_NAMED.all || (emphasis !== 'faded' && !written.includes(name));
    const isNamed = isWorthNaming && written.length < mostNames;
    const boxesFor = (words: string) =>
      isMoving ? [pillAt(pointOn(curve, fractionOf(route)), words)] : boxesAlong(route, words, routes);
    const place = (words: string) => boxesFor(words).find((box) => labels.reserve(box));
    const named = isNamed ? place(name) : undefined;
    if (named !== undefined) written.push(name);
    return { ...route, pill: named ?? place(sign) ?? (isMoving ? boxesFor(sign)[0] : place('')) ?? null };
  });
}

const fractionOf = ({ progress }: Flight) => TRAVEL.from + (TRAVEL.to - TRAVEL.from) * progress;

/** Returns the positions for a pill. Those that are near its message's progress and cover few arrows come first. */
function boxesAlong(route: Route, text: string, all: readonly Route[]): readonly Pill[] {
  const wanted = fractionOf(route);
  const others =
    all.length > MOST_NAMED.some ? [] : all.filter(({ from, to }) => from !== route.from || to !== route.to);
  const shifts = shiftsOf(route, text);
  return [wanted, ...STOPS]
    .flatMap((fraction) => {
      const { x, y } = pointOn(route.curve, fraction);
      return shifts.map(([right, down]) => {
        const box = pillAt({ x: x + right, y: y + down }, text);
        const covered = others.filter(({ curve }) => coversCurve(box, curve)).length;
        return {
          box,
          cost: Math.abs(fraction - wanted) + COVERING_COST * covered + SHIFT_COST * Math.hypot(right, down),
        };
      });
    })
    .sort((a, b) => a.cost - b.cost)
    .map(({ box }) => box);
}

function shiftsOf({ emphasis }: Route, text: string): readonly (readonly [right: number, down: number])[] {
  if (text === '') return DOT_SHIFTS;
  return emphasis === 'faded' ? [[0, 0]] : NAME_SHIFTS;
}

/** The cause of a decision is placed first, then the messages of the deciding node, and those of clients last. */
function rankOf({ from, isLost, isOfClient, emphasis }: Route, { mentioned }: Scene): number {
  if (emphasis === 'cause') return -1;
  if (isOfClient) return 3;
  if (isLost) return 2;
  return mentioned.includes(from) ? 0 : 1;
}

function coversCurve(box: Box, curve: Curve): boolean {
  const middle = pointOn(curve, 0.5);
  return crosses([curve.start, middle], box) || crosses([middle, curve.end], box);
}

function pillAt({ x, y }: Point, text: string): Pill {
  const height = text === '' ? DOT : PILL_HEIGHT;
  const width = text.length > 1 ? textWidth(text, FONT_SIZE, PILL_WEIGHT) + PILL_PADDING : height;
  return { left: x - width / 2, top: y - height / 2, width, height, text };
}
