import { type Animation, clusterAt, countUpTo } from '../animation.ts';
import type { Point } from './curves.ts';
import { LINE_HEIGHT, type Side } from './labels.ts';
import { inscriptionOf } from './names.ts';
import { quartersOf, reachableSides, sidesAt } from './sides.ts';

/** The position and radius of a node, and the sides on which its label may be. */
export interface Place extends Point {
  readonly size: number;
  readonly sides: readonly Side[];
}

/** The positions on the stage. */
export interface Layout {
  /** One place per actor. */
  readonly places: readonly Place[];
  /** For the `ring` layout, the centre and outer radius of the key ranges. */
  readonly ring: (Point & { readonly radius: number }) | null;
  /** The horizontal extent of each side of a partition. There is one side if the cluster is connected. */
  readonly sides: readonly { readonly nodes: readonly number[]; readonly left: number; readonly right: number }[];
}

interface Area {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** The space for the headline, for the name below a region, and for the row of clients during a partition. */
export const HEADLINE = 40;
const REGION_NAME = 16;
const CLIENT_ROW = 30;
/** With more clients than this, clients are drawn as dots without names. */
export const CLIENTS_WITH_NAMES = 12;
/** With more servers than this in a circle, servers are drawn as dots. */
export const SERVERS_WITH_NAMES = 14;
/** The smallest radius that has room for a name. */
export const NAMED_SIZE = 11;

const BELOW: readonly Side[] = ['below', 'right', 'left', 'above', 'below right', 'below left'];
const RIGHT: readonly Side[] = ['right', 'below', 'left', 'above', 'above right', 'below right'];

/** Lays out the stage at a given time. At the start and end of a partition, nodes move gradually. */
export function layoutOf(shown: Animation, width: number, height: number, nowUs: number, horizonUs: number): Layout {
  const { latencyUs } = shown;
  // Nodes start moving shortly before a partition, so that they are already apart when it begins. The movement must not
  // reveal the answer to a pending question.
  const timeUs = Math.max(nowUs, Math.min(nowUs + 2 * latencyUs, horizonUs));
  const { sinceUs } = sidesAt(shown, timeUs);
  const to = arrange(shown, width, height, timeUs, nowUs);
  const moved = (nowUs + 2 * latencyUs - sinceUs) / (2 * latencyUs);
  if (moved >= 1) return to;
  const from = arrange(shown, width, height, sinceUs - 1, nowUs);
  const places = to.places.map((place, index) => {
    const between = (field: 'x' | 'y' | 'size') => place[field] * moved + from.places[index]![field] * (1 - moved);
    return { ...place, x: between('x'), y: between('y'), size: between('size') };
  });
  return { ...(nowUs < sinceUs ? from : to), places };
}

function arrange(shown: Animation, width: number, height: number, sidesUs: number, nowUs: number): Layout {
  const { actors, picture } = shown;
  const servers = [...actors.keys()].filter((index) => actors[index]!.isServer);
  const clients = [...actors.keys()].slice(servers.length);
  const roles = [...new Set(servers.map((index) => actors[index]!.fixedRole))];
  const byRole = roles.map((role) => servers.filter((index) => actors[index]!.fixedRole === role));
  const kind = picture?.layout ?? (roles.length > 1 ? 'columns' : 'circle');
  const groups = kind === 'circle' ? sidesAt(shown, sidesUs).groups : [servers];
  const reached = clients.map((client) => reachableSides(shown, sidesUs, client, groups));
  const areClientsApart = clients.length <= CLIENTS_WITH_NAMES && groups.length > 1 && reached.some(isOne);
  const left = clients.length === 0 || areClientsApart ? 0 : Math.min(76, width * 0.14);
  const top = HEADLINE;
  const area = { left, top, width: width - left, height: height - top - (areClientsApart ? CLIENT_ROW : 0) };
  const places: Place[] = [];
  const [main = [], ...others] = byRole;
  let sides: Layout['sides'] = [{ nodes: servers, left: 0, right: width }];
  let ring: Layout['ring'] = null;
  if (kind === 'columns') inColumns(byRole, area, places);
  else if (kind === 'chain') {
    const order = clusterAt(shown, countUpTo(shown.time, nowUs)).order ?? [];
    const rank = (index: number) => order.indexOf(actors[index]!.name) + 1 || order.length + 1;
    inRows([...others, main.toSorted((a, b) => rank(a) - rank(b))], area, labelLinesOf(shown), places);
  } else {
    const aside = others.length === 0 ? 0 : Math.min(120, area.width / 4);
    const inner = { ...area, width: area.width - aside };
    inColumns([others.flat()], { ...area, left: width - aside, width: aside }, places);
    if (kind === 'ring') ring = onRing(main, inner, places);
    else sides = inCircles(shown, roles.length > 1 ? [main] : groups, inner, places);
  }
  if (areClientsApart) besideTheirSides(clients, reached, sides, height - CLIENT_ROW / 2, places);
  else inClientColumn(clients, { left: 0, top, width: left, height: height - top }, places);
  return { places, sides, ring };
}

const isOne = ({ length }: readonly unknown[]) => length === 1;

const labelLines = new WeakMap<Animation, number>();

/** Returns the number of lines to reserve for a label. It is the same for the whole run, so that nodes stay in place. */
function labelLinesOf(shown: Animation): number {
  let lines = labelLines.get(shown);
  if (lines === undefined) {
    const notes = shown.picture?.cluster.values.some((json) => json.includes('"notes":{"')) ? 1 : 0;
    lines = 1;
    for (const { name, label, isByzantine, fixedRole } of shown.actors) {
      if (fixedRole !== shown.actors[0]!.fixedRole) continue;
      const forName = inscriptionOf(name) === name ? 0 : 1;
      const others = 1 + forName + notes + (isByzantine?.values.includes(true) ? 1 : 0);
      for (const { details = [] } of label?.values ?? []) lines = Math.max(lines, others + details.length);
    }
    labelLines.set(shown, lines);
  }
  return lines;
}

/** Places one circle per partition side and region, with widths that grow with the number of nodes. */
function inCircles(
  shown: Animation,
  groups: readonly (readonly number[])[],
  area: Area,
  places: Place[],
): Layout['sides'] {
  const circles = quartersOf(shown, groups).map(({ nodes }) => nodes);
  const count = groups.flat().length;
  const isCrowd = count > SERVERS_WITH_NAMES;
  const weightOf = ({ length }: readonly number[]) => length + (circles.length > 1 ? 1 : 0);
  const total = circles.reduce((sum, nodes) => sum + weightOf(nodes), 0);
  const height = area.height - (shown.regions.length > 1 ? REGION_NAME : 0);
  const size = isCrowd
    ? Math.max(3, Math.min(NAMED_SIZE - 1, (Math.min(area.width, height) * 1.1) / count))
    : Math.max(
        NAMED_SIZE,
        Math.min(28, height / (count > 7 ? 17 : count > 5 ? 14.5 : 12.5), area.width / (2.6 * Math.max(5, total))),
      );
  const above = size + (circles.length > 1 && !isCrowd ? 8 + LINE_HEIGHT : 8);
  const below = size + 8 + (isCrowd ? 0 : Math.min(labelLinesOf(shown) * LINE_HEIGHT, height / 5));
  let from = area.left;
  const extents = circles.map((nodes) => {
    const room = (area.width * weightOf(nodes)) / total;
    const tall = Math.min(height - above - below, Math.max(room, 180));
    const top = area.top + above + (height - above - below - tall) / 2;
    const half = Math.max(
      0,
      Math.min(room / 2 - (isCrowd ? size + 8 : Math.min(64, room / 4)), tall * (count > 4 ? 0.8 : 0.7)),
    );
    // A polygon with an odd number of corners does not reach the bottom of its circle.
    const lowest = -Math.cos((2 * Math.PI * Math.floor(nodes.length / 2)) / nodes.length);
    const isPair = nodes.length === 2 && circles.length === 1;
    nodes.forEach((node, index) => {
      const angle = (2 * Math.PI * index) / nodes.length - (isPair ? Math.PI / 2 : 0);
      const depth = nodes.length === 1 ? 0.5 : (1 - Math.cos(angle)) / (1 + lowest);
      const [outwards, inwards] = Math.sin(angle) < -0.01 ? (['left', 'right'] as const) : (['right', 'left'] as const);
      const [away, towards] = depth < 0.5 ? (['above', 'below'] as const) : (['below', 'above'] as const);
      // Messages cross the inside of the circle, so a label prefers the outside.
      const sides: readonly Side[] = [
        away,
        `${away} ${outwards}`,
        outwards,
        `${towards} ${outwards}`,
        towards,
        inwards,
      ];
      places[node] = {
        x: from + room / 2 + half * Math.sin(angle),
        y: top + tall * depth,
        size,
        sides,
      };
    });
    from += room;
    return { nodes, left: from - room, right: from };
  });
  return groups.map((nodes) => {
    const own = extents.filter((extent) => nodes.includes(extent.nodes[0]!));
    return { nodes, left: own[0]!.left, right: own.at(-1)!.right };
  });
}

function onRing(nodes: readonly number[], { left, top, width, height }: Area, places: Place[]): Layout['ring'] {
  const size = Math.max(5, Math.min(20, height / 15, (1.1 * height) / nodes.length));
  const radius = Math.max(20, Math.min(height / 2 - size - 6, width / 2 - size - 66));
  const centre = { x: left + width / 2, y: top + height / 2 };
  nodes.forEach((node, index) => {
    const angle = (2 * Math.PI * (index + 0.5)) / nodes.length;
    const sides: readonly Side[] = [
      Math.sin(angle) < -0.01 ? 'left' : 'right',
      Math.cos(angle) > 0 ? 'above' : 'below',
    ];
    places[node] = { x: centre.x + radius * Math.sin(angle), y: centre.y - radius * Math.cos(angle), size, sides };
  });
  return { ...centre, radius: Math.max(10, radius - size - 8) };
}

function inColumns(columns: readonly (readonly number[])[], area: Area, places: Place[]): void {
  const longest = Math.max(...columns.map(({ length }) => length));
  const size = Math.max(4, Math.min(26, area.height / longest / 2 - 5, area.width / columns.length / 4));
  const isTall = (nodes: readonly number[]) => nodes.length > 2 && columns.length > 1;
  // A tall column has its labels on the right, and a short one has them below its nodes.
  const margin = Math.min(60, area.width / 6);
  const forLabels = Math.min(230, area.width / 2.3);
  // A message within the last column needs room for its name.
  const forPills = Math.min(80, area.width / 4);
  const first = area.left + margin;
  const last = area.left + area.width - (isTall(columns.at(-1)!) ? forLabels : forPills);
  columns.forEach((nodes, column) => {
    const even =
      columns.length === 1 ? area.left + area.width / 2 : first + ((last - first) * column) / (columns.length - 1);
    const x =
      isTall(nodes) && column < columns.length - 1 ? Math.max(first, Math.min(even, last - forLabels - 30)) : even;
    const room = area.height / nodes.length;
    const lift = isTall(nodes) ? 0 : Math.max(0, Math.min(room / 2 - size - 6, size + 10 + 3 * LINE_HEIGHT - room / 2));
    nodes.forEach((node, index) => {
      // An arc keeps the messages between the nodes of a column visible.
      const bulge = isTall(nodes) ? 44 * (Math.sin((Math.PI * (index + 0.5)) / nodes.length) - 0.6) : 0;
      places[node] = {
        x: x + bulge,
        y: area.top + room * (index + 0.5) - lift,
        size,
        sides: isTall(nodes) ? RIGHT : BELOW,
      };
    });
  });
}

function inRows(rows: readonly (readonly number[])[], area: Area, lines: number, places: Place[]): void {
  const longest = Math.max(...rows.map(({ length }) => length));
  const size = Math.max(4, Math.min(26, area.height / 12, area.width / longest / 3.4));
  const tall = Math.min(area.height, 340) / rows.length;
  const top = area.top + (area.height - tall * rows.length) / 2;
  rows.forEach((nodes, row) => {
    const y = top + tall * row + Math.max(size + 4, (tall - lines * LINE_HEIGHT) / 2);
    nodes.forEach((node, index) => {
      const x = area.left + (area.width * (index + 0.5)) / nodes.length;
      places[node] = { x, y, size, sides: nodes.length === 1 ? RIGHT : BELOW };
    });
  });
}

/** Stacks the clients vertically, in several columns if there are many. */
function inClientColumn(clients: readonly number[], { top, width, height }: Area, places: Place[]): void {
  const columns = clients.length > CLIENTS_WITH_NAMES ? Math.max(3, Math.ceil(clients.length / 20)) : 1;
  const room = Math.min(90, (height - 18) / Math.ceil(clients.length / columns));
  const first = top + (height - 18 - room * Math.ceil(clients.length / columns)) / 2;
  clients.forEach((client, index) => {
    places[client] = {
      x: columns === 1 ? 20 : 8 + ((index % columns) * (width - 12)) / columns,
      y: first + room * (Math.floor(index / columns) + 0.5),
      size: columns === 1 ? Math.min(13, room / 2.3) : Math.min(6, room / 3, 25 / columns),
      sides: ['below', 'right'],
    };
  });
}

/** Places each client below the only side that it can reach. Any other client is placed between the sides. */
function besideTheirSides(
  clients: readonly number[],
  reached: readonly (readonly number[])[],
  sides: Layout['sides'],
  y: number,
  places: Place[],
): void {
  const centres = reached.map((own) => {
    const { left, right } = sides[own[0] ?? 0]!;
    return isOne(own) ? (left + right) / 2 : right;
  });
  clients.forEach((client, index) => {
    const peers = clients.filter((_, other) => centres[other] === centres[index]);
    const x = centres[index]! + 30 * (peers.indexOf(client) - (peers.length - 1) / 2);
    places[client] = { x, y, size: 12, sides: ['right', 'left'] };
  });
}
