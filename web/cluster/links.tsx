import { looksOf } from '../player/pictures/looks.ts';
import { colourOf } from '../player/pictures/theme.ts';
import { type Curve, curveBetween, middleOfLink } from './curves.ts';
import { HEADLINE } from './layout.ts';
import type { Scene } from './scene.ts';
import { troubledLinks } from './sides.ts';

export function Arrow({
  curve,
  colour,
  kind,
}: {
  readonly curve: Curve;
  readonly colour: string;
  readonly kind: string;
}) {
  const { start, control, end } = curve;
  const degrees = (Math.atan2(end.y - control.y, end.x - control.x) * 180) / Math.PI;
  return (
    <g class={`arrow ${kind}`}>
      <path class="shaft" d={`M${start.x} ${start.y}Q${control.x} ${control.y} ${end.x} ${end.y}`} stroke={colour} />
      <path
        d="M2 0l-11 -4.5l2 4.5l-2 4.5z"
        transform={`translate(${end.x} ${end.y}) rotate(${degrees})`}
        fill={colour}
      />
    </g>
  );
}

/** The blocked and the degraded links, and a wall between the sides of a partition. */
export function Cuts({ scene: { shown, timeUs, layout, height } }: { readonly scene: Scene }) {
  const { sides, places } = layout;
  const sideOf = (node: number) => sides.findIndex(({ nodes }) => nodes.includes(node));
  const { cut, degraded } = troubledLinks(shown, timeUs);
  const links = [...degraded, ...cut].map((link) => {
    const [a, b] = [places[link[0]], places[link[1]]];
    if (a === undefined || b === undefined || (sides.length > 1 && sideOf(link[0]) !== sideOf(link[1]))) return null;
    const { x, y } = middleOfLink(a, b, places);
    const isCut = cut.includes(link);
    return (
      <g key={link.join()} class={isCut ? 'link cut' : 'link degraded'}>
        <path class="line" d={`M${a.x} ${a.y}Q${2 * x - (a.x + b.x) / 2} ${2 * y - (a.y + b.y) / 2} ${b.x} ${b.y}`} />
        {isCut && <path d={`M${x - 4} ${y - 4}l8 8m0 -8l-8 8`} />}
      </g>
    );
  });
  return (
    <>
      {links}
      {sides.slice(1).map(({ left }) => (
        <path key={left} class="wall" d={`M${left} ${HEADLINE + 4}V${height - 8}`} />
      ))}
    </>
  );
}

/** The relations that the protocol's picture declares, such as suspicions. */
export function Relations({ scene: { shown, layout, cluster, colours } }: { readonly scene: Scene }) {
  const placeOf = (name: string) => layout.places[shown.actors.findIndex((actor) => actor.name === name)];
  const arrows = (cluster.arrows ?? []).map(({ from, to, colour }) => {
    const [a, b] = [placeOf(from), placeOf(to)];
    if (a === undefined || b === undefined || a === b) return null;
    const curve = curveBetween(a, b, layout.places);
    return <Arrow key={`${from} ${to}`} curve={curve} colour={colourOf(colour, colours)} kind="relation" />;
  });
  return <>{arrows}</>;
}

/**
 * The key ranges, with one band per copy in the colour of the node that holds the copy. A range that is being moved has
 * a mark on the outer edge of the ring.
 */
export function Ranges({ scene: { shown, row, layout, cluster, colours, chosen } }: { readonly scene: Scene }) {
  const { ring } = layout;
  const { ranges = [] } = cluster;
  if (ring === null) return null;
  const total = ranges.reduce((sum, { size }) => sum + size, 0);
  const band = Math.min(15, (0.62 * ring.radius) / Math.max(1, ...ranges.map(({ holders }) => holders.length)));
  const looks = new Map(shown.actors.map((actor) => [actor.name, looksOf(shown, actor, row, colours)]));
  let before = 0;
  const arcs = ranges.flatMap(({ size, holders, isMoving }) => {
    const dashes = { pathLength: total, 'stroke-dasharray': `0 ${before} ${size} ${total}` };
    before += size;
    const copies = holders.map((name, copy) => {
      const holder = looks.get(name);
      const isFaded = holder?.state === 'down' || (chosen !== null && shown.actors[chosen]?.name !== name);
      const r = ring.radius - 5 - band * (copy + 0.5);
      const stroke = holder?.colour ?? colours.faint;
      return { ...dashes, r, stroke, 'stroke-width': band * 0.86, opacity: isFaded ? 0.18 : 0.9 };
    });
    return isMoving ? [...copies, { ...dashes, r: ring.radius - 1.5, stroke: colours.ink, 'stroke-width': 3 }] : copies;
  });
  return (
    <g transform={`translate(${ring.x} ${ring.y}) rotate(-90)`} fill="none">
      {arcs.map((arc, index) => (
        <circle key={index} {...arc} />
      ))}
    </g>
  );
}
