import { type Animation, changedAt, epochInWords, valueAt } from '../animation.ts';

/** The default headline over a group of servers. */
export interface Leadership {
  readonly text: string;
  readonly detail: string;
  /** The running leader with the highest epoch, or null if there is none. */
  readonly leader: number | null;
}

/** Names the leader among some servers. Returns null if the protocol has no leader. */
export function leadershipOf(shown: Animation, row: number, nodes: readonly number[]): Leadership | null {
  const { actors, leaderRole } = shown;
  if (leaderRole === null) return null;
  const epochOf = (node: number) => valueAt(actors[node]!.epoch, row) ?? 0;
  const leaders = nodes
    .filter((node) => valueAt(actors[node]!.role, row) === leaderRole && valueAt(actors[node]!.up, row) !== 'down')
    .sort((a, b) => epochOf(b) - epochOf(a));
  const [leader] = leaders;
  if (leader === undefined) return { text: `no ${leaderRole}`, detail: '', leader: null };
  const epoch = epochOf(leader) > 0 ? epochInWords(shown, epochOf(leader)) : '';
  const detail = leaders.length > 1 ? `${leaders.length} nodes claim to be` : epoch;
  return { text: `${actors[leader]!.name} is ${leaderRole}`, detail, leader };
}

/** Returns the servers that can vote, as the side's leader knows them, or else the one that last learned of a change. */
function membersKnownTo(shown: Animation, row: number, side: readonly number[], leader: number | null) {
  const { actors, joiners = [] } = shown;
  const [latest] = (leader === null ? side : [leader])
    .flatMap((node) => actors[node]!.status.members ?? [])
    .sort((a, b) => changedAt(b, row) - changedAt(a, row));
  const reported = valueAt(latest, row);
  const isMember = (node: number) =>
    Array.isArray(reported) ? reported.includes(actors[node]!.name) : !joiners.includes(node);
  return [...actors.keys()].filter((node) => actors[node]!.isServer && isMember(node));
}

/** Describes one side of a partition. A leader without a majority of running members gets a question mark. */
export function sideInWords(shown: Animation, row: number, side: readonly number[], leadership: Leadership) {
  const members = membersKnownTo(shown, row, side, leadership.leader);
  const present = side.filter((node) => members.includes(node));
  const size = present.filter((node) => valueAt(shown.actors[node]!.up, row) !== 'down').length;
  const isMajority = 2 * size > members.length;
  const isEveryServer = members.length === shown.actors.filter(({ isServer }) => isServer).length;
  const [count, state] = [`${size} of ${members.length}`, size < present.length ? ' up' : ''];
  const share = 2 * size === members.length ? 'half' : `a ${isMajority ? 'majority' : 'minority'}`;
  return {
    text: isMajority || leadership.leader === null ? leadership.text : `${leadership.text}?`,
    // A side on a phone has no room for both words.
    detail: isEveryServer ? `${count}${state}: ${share}` : `${count} members${state}`,
    isMajority,
  };
}
