// Words the labels of the cluster, and places them in order of importance. A label that does not fit is left out.
import { NOT_SYNCED } from '../../src/core/protocol/picture-labels.ts';
import { cut, wrap } from '../../src/report/terminal/text.ts';
import { type Actor, latestFields, valueAt } from '../animation.ts';
import { looksOf } from '../player/pictures/looks.ts';
import { colourOf, textColour } from '../player/pictures/theme.ts';
import { inWords, span } from '../words.ts';
import { leadershipOf, sideInWords } from './headlines.ts';
import { FONT_SIZE, type Label, Labels, type Line } from './labels.ts';
import { CLIENTS_WITH_NAMES, NAMED_SIZE, SERVERS_WITH_NAMES } from './layout.ts';
import { inscriptionOf } from './names.ts';
import type { Scene } from './scene.ts';
import { quartersOf, troubledLinks } from './sides.ts';

/** The space around a node for its timer and its halo. */
const AROUND_NODE = 7;
const HEADLINE_SIZE = 15;
/** A side of a partition that is narrower than this has a smaller headline. */
const NARROW_SIDE = 120;

export function labelsOf(scene: Scene): Labels {
  const { shown, layout, width, height } = scene;
  const { places, ring } = layout;
  const labels = new Labels(width, height);
  const servers = [...shown.actors.keys()].filter((index) => shown.actors[index]!.isServer);
  for (const place of places) labels.avoid(place, place.size + (place.size < NAMED_SIZE ? 2 : AROUND_NODE));
  // Labels avoid every link, and not only those in use, so that they stay in place from one moment to the next.
  for (const from of servers.length <= SERVERS_WITH_NAMES ? servers : []) {
    for (const to of servers.slice(0, from)) labels.keepClear(places[from]!, places[to]!);
  }
  for (const { left: x } of layout.sides.slice(1)) labels.keepClear({ x, y: 0 }, { x, y: height });
  placeHeadlines(scene, labels);
  placeRegions(scene, labels);
  const own = servers.map((index) => ({ ...labelOfServer(scene, index), of: shown.actors[index]!.name }));
  // Messages cross the ring, so their pills may lie on it.
  if (ring === null) labels.placeAll(own);
  else labels.avoidWhile(ring, ring.radius, () => labels.placeAll(own));
  placeWaits(scene, labels);
  placeLegend(scene, labels);
  return labels;
}

function placeHeadlines({ shown, row, layout: { sides }, cluster, colours, width }: Scene, labels: Labels): void {
  const place = (left: number, right: number, headline: Line, detail: Line) => {
    const size = right - left < NARROW_SIDE ? FONT_SIZE : HEADLINE_SIZE;
    const lines = [{ ...headline, size, weight: 700 }, ...(detail.text === '' ? [] : [detail])];
    // Above the middle of the whole cluster, a headline would look like the label of the top node.
    const [x, side] = sides.length === 1 ? [0, 'below right' as const] : [(left + right) / 2, 'below' as const];
    labels.place({ x, y: -3, radius: 0, lines, sides: [side] }, right - left - 8);
  };
  if (cluster.headline !== undefined) {
    const { text, colour } = cluster.headline;
    const detail = { text: cluster.detail ?? '', colour: colours.soft };
    place(0, width, { text, colour: textColour(colourOf(colour, colours), colours) }, detail);
    return;
  }
  for (const { nodes, left, right } of sides) {
    const leadership = leadershipOf(shown, row, nodes);
    if (leadership === null) return;
    const { leader } = leadership;
    const own = leader === null ? null : looksOf(shown, shown.actors[leader]!, row, colours).colour;
    const colour = own === null ? colours.bad : textColour(own, colours);
    if (sides.length === 1) {
      const detail = { text: cluster.detail ?? leadership.detail, colour: colours.soft };
      place(left, right, { text: leadership.text, colour }, detail);
    } else {
      const { text, detail, isMajority } = sideInWords(shown, row, nodes, leadership);
      place(left, right, { text, colour }, { text: detail, colour: isMajority ? colours.good : colours.bad });
    }
  }
}

/** Explains the dashed lines, if there are any. */
function placeLegend({ shown, timeUs, colours, width, height }: Scene, labels: Labels): void {
  if (troubledLinks(shown, timeUs).degraded.length === 0) return;
  const lines = [{ text: '– – degraded link', colour: colours.warn, weight: 600 }];
  [height, 18].some((y) => labels.place({ x: width - 56, y, radius: 0, lines, sides: ['above'] }));
}

function placeRegions({ shown, layout, colours, height }: Scene, labels: Labels): void {
  if ((shown.picture?.layout ?? 'circle') !== 'circle' || shown.actors[0]!.fixedRole !== null) return;
  const groups = layout.sides.map(({ nodes }) => nodes);
  for (const { region, nodes } of quartersOf(shown, groups)) {
    if (region === '') continue;
    const x = nodes.reduce((sum, node) => sum + layout.places[node]!.x, 0) / nodes.length;
    const lines = [{ text: region, colour: colours.soft, weight: 700 }];
    [height, height - 30].some((y) => labels.place({ x, y, radius: 0, lines, sides: ['above'] }));
  }
}

/**
 * Returns a server's label, with the most important line first. A server that is drawn as a dot is labelled only if it
 * is of interest.
 */
function labelOfServer({ shown, row, colours, layout, cluster, chosen, mentioned }: Scene, index: number): Label {
  const actor = shown.actors[index]!;
  const place = layout.places[index]!;
  const { state, colour, text, details, isLeader, isHighlighted, isByzantine } = looksOf(shown, actor, row, colours);
  if (place.size < NAMED_SIZE) {
    const name = { text: actor.name, colour: state === 'down' ? colours.bad : colours.ink, weight: 700 };
    const isOfInterest = state === 'down' || chosen === index || mentioned.includes(index);
    return { ...place, radius: place.size + 2, lines: isOfInterest ? [name] : [] };
  }
  const note = cluster.notes?.[actor.name];
  const isNamedInside = inscriptionOf(actor.name) === actor.name;
  const lines: Line[] = isNamedInside ? [] : [{ text: actor.name, colour: colours.ink, weight: 700 }];
  if (state === 'down') lines.push({ text: 'down', colour: colours.bad, weight: 700 });
  else {
    if (state === 'paused') lines.push({ text: 'paused', colour: colours.warn, weight: 700 });
    if (isByzantine) lines.push({ text: 'Byzantine', colour: colours.bad, weight: 700 });
    const first = `${isLeader && isHighlighted ? '★ ' : ''}${text}`;
    const look = isHighlighted ? { colour: textColour(colour, colours), weight: 700 } : { colour: colours.ink };
    // A server that has not announced a role has the role `node`, and a name such as `acceptor1` states its role.
    if (first !== 'node' && !actor.name.startsWith(text)) lines.push({ text: first, ...look });
  }
  if (note?.text !== undefined)
    lines.push({ text: note.text, colour: textColour(colourOf(note.colour, colours), colours) });
  if (state !== 'down')
    lines.push(...[...details, ...ownFields(actor, row)].map((text) => ({ text, colour: colours.soft })));
  return { ...place, radius: place.size + AROUND_NODE, lines };
}

/** The maximum number of characters in a line that shows a field. */
const FIELD_WIDTH = 30;

/** If the protocol does not label its nodes, shows the values that a node stored last, and then its status. */
function ownFields({ stored, status, atRisk }: Actor, row: number): readonly string[] {
  if (stored === undefined) return [];
  const reported = Object.entries(status).filter(
    ([name, track]) => name !== 'role' && valueAt(track, row) !== undefined,
  );
  // A field takes at most two lines.
  return [...latestFields(stored, row).slice(0, 2), ...reported.slice(0, 2)].flatMap(([name, track]) => {
    const isUnsynced = valueAt(atRisk, row)?.some((write) => write.startsWith(`${name}:`));
    const [first = '', ...rest] = wrap(
      `${isUnsynced ? `${NOT_SYNCED} ` : ''}${name} ${inWords(valueAt(track, row))}`,
      FIELD_WIDTH,
    );
    return rest.length === 0 ? [first] : [first, cut(rest.join(' '), FIELD_WIDTH)];
  });
}

function placeWaits({ shown, layout, colours, height, waits }: Scene, labels: Labels): void {
  const clients = shown.actors.filter(({ isServer }) => !isServer).length;
  if (clients > CLIENTS_WITH_NAMES) {
    const text = waits.size === 0 ? `${clients} clients` : `${waits.size} of ${clients} waiting`;
    const lines = [{ text, colour: waits.size > 0 ? colours.warn : colours.soft, weight: 600 }];
    labels.place({ x: 0, y: height, radius: 0, lines, sides: ['above'] });
    return;
  }
  for (const [client, waitedUs] of waits) {
    const place = layout.places[client];
    if (place === undefined) continue;
    const radius = place.size + AROUND_NODE;
    [`waits ${span(waitedUs)}`, span(waitedUs)].some((text) =>
      labels.place({ ...place, radius, lines: [{ text, colour: colours.warn }] }),
    );
  }
}
