import { type Actor, countUpTo } from '../animation.ts';
import { looksOf } from '../player/pictures/looks.ts';
import { inkOn } from '../player/pictures/theme.ts';
import { FONT_SIZE } from './labels.ts';
import { NAMED_SIZE } from './layout.ts';
import { inscriptionOf } from './names.ts';
import type { Scene } from './scene.ts';
import { type Hands, targetOf } from './target.ts';

interface NodeProps {
  readonly scene: Scene;
  readonly index: number;
  readonly hands: Hands | undefined;
}

/** The distance of a timer's arc from its node. */
const TIMER_GAP = 4;

export function Server({ scene, index, hands }: NodeProps) {
  const { shown, row, colours, layout, chosen, mentioned } = scene;
  const actor = shown.actors[index]!;
  const { x, y, size } = layout.places[index]!;
  const { state, colour, isHighlighted, isByzantine, gauge } = looksOf(shown, actor, row, colours);
  const isDot = size < NAMED_SIZE;
  const isDown = state === 'down';
  const left = isDot || state !== 'up' || gauge !== undefined ? null : timeLeft(scene, actor);
  const subject = { node: actor.name };
  const ink = isHighlighted ? inkOn(colour) : isDown ? colours.soft : colours.ink;
  return (
    <g
      class={`node ${state}`}
      data-node={actor.name}
      transform={`translate(${x} ${y})`}
      {...targetOf(hands, subject, inscriptionOf(actor.name))}
    >
      {hands && <title>{hands.describe(subject)}</title>}
      {mentioned.includes(index) && <circle class="halo" r={size * 1.36} fill={isDown ? colours.bad : colour} />}
      <circle class={chosen === index ? 'ring chosen' : 'ring'} r={size + (isDot ? 3 : 7)} />
      <circle r={size} fill={colours.raised} />
      <circle
        class="body"
        r={size}
        fill={colour}
        fill-opacity={isDown ? 0 : isHighlighted ? 1 : 0.16}
        stroke={isDown || isByzantine ? colours.bad : colour}
        stroke-width={isDot ? 1.2 : isByzantine ? 3.5 : 2}
      />
      {isDown && <Crossed size={size} />}
      {isByzantine && !isDown && <Horns size={size} />}
      {state === 'paused' && !isDot && (
        <path d={`M${size * 0.6} ${-size}h3.5v11h-3.5zm6 0h3.5v11h-3.5z`} fill={colours.warn} />
      )}
      {left !== null && (
        <circle class="timer" r={size + TIMER_GAP} stroke={colour} pathLength={1} stroke-dasharray={`${left} 1`} />
      )}
      {gauge !== undefined && state === 'up' && !isDot && <Gauge size={size} fraction={gauge} colour={colour} />}
      {!isDot && <Name name={actor.name} size={size} colour={ink} />}
    </g>
  );
}

export function Client({ scene: { shown, layout, colours, waits }, index, hands }: NodeProps) {
  const { name } = shown.actors[index]!;
  const { x, y, size } = layout.places[index]!;
  const isWaiting = waits.has(index);
  return (
    <g
      class="node client"
      data-node={name}
      transform={`translate(${x} ${y})`}
      {...targetOf(hands, { node: name }, inscriptionOf(name))}
    >
      {hands && <title>{hands.describe({ node: name })}</title>}
      <circle class="ring" r={size + 4} />
      <circle
        class="body"
        r={size}
        fill={colours.raised}
        stroke={isWaiting ? colours.warn : colours.faint}
        stroke-width={isWaiting ? 2.5 : 1.5}
      />
      {size > 8 && <Name name={name} size={size} colour={colours.soft} />}
    </g>
  );
}

function Name({ name, size, colour }: { readonly name: string; readonly size: number; readonly colour: string }) {
  const text = inscriptionOf(name);
  const fontSize = Math.min(Math.max(FONT_SIZE, size * 0.62), (size * 2.6) / text.length);
  return (
    <text class="name" font-size={fontSize} fill={colour}>
      {text}
    </text>
  );
}

/** The cross on a node that is down. It is beside the name, if the node has room for one. */
function Crossed({ size }: { readonly size: number }) {
  const [offset, radius] = size < NAMED_SIZE ? [0, size] : [size * 0.66, Math.max(6, size * 0.34)];
  return (
    <g class="crossed" transform={`translate(${offset} ${-offset}) scale(${radius})`}>
      <circle r={1} />
      <path d="M-.4 -.4l.8 .8m0 -.8l-.8 .8" />
    </g>
  );
}

/** Marks a Byzantine node by its shape, so that the mark does not depend on colour. */
function Horns({ size }: { readonly size: number }) {
  return (
    <path
      class="horns"
      transform={`scale(${size})`}
      d="M.86 -.52L.98 -1.22L.34 -.95zM-.86 -.52L-.98 -1.22L-.34 -.95z"
    />
  );
}

function Gauge({
  size,
  fraction,
  colour,
}: {
  readonly size: number;
  readonly fraction: number;
  readonly colour: string;
}) {
  const filled = 2 * size * Math.min(1, fraction);
  return (
    <>
      <rect class="gauge" x={-size - 9} y={-size} width={6} height={2 * size} />
      <rect x={-size - 9} y={size - filled} width={6} height={filled} fill={colour} />
    </>
  );
}

/** Returns the fraction that remains of the first of the picture's timers that is set, or null if none is. */
function timeLeft({ shown, row, timeUs }: Scene, { timers }: Actor): number | null {
  for (const name of shown.picture?.timers ?? []) {
    const track = timers[name];
    if (track === undefined) continue;
    const at = countUpTo(track.at, row) - 1;
    const deadline = track.values[at];
    if (deadline == null || deadline <= timeUs) continue;
    const setUs = shown.time[track.at[at]! - 1] ?? 0;
    return Math.min(1, (deadline - timeUs) / Math.max(1, deadline - setUs));
  }
  return null;
}
