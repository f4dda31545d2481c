import type { Microseconds, NodeId } from '../sim/message.js';
import type { MeasuredEpisode } from './measured-episode.js';

/**
 * Returns the part of an interval in which the faults let one of `nodes` run and reach a majority. The scenario dictates
 * the rest, so it says nothing about the system.
 *
 * The time since the last change of the faults always counts, because a system that finishes in it needs no majority.
 */
export function timeWithQuorum(
  nodes: readonly NodeId[],
  episodes: readonly MeasuredEpisode[],
  fromUs: Microseconds,
  untilUs: Microseconds,
): Microseconds {
  const obstacles = episodes.filter(({ obstacle }) => obstacle !== undefined);
  const changes = obstacles
    .flatMap(({ startUs, endUs }) => (endUs === null ? [startUs] : [startUs, endUs]))
    .filter((timeUs) => fromUs < timeUs && timeUs <= untilUs)
    .sort((a, b) => a - b);
  let totalUs = untilUs - fromUs;
  let sinceUs = fromUs;
  for (const changeUs of changes) {
    const active = obstacles.filter(({ startUs, endUs }) => startUs <= sinceUs && (endUs ?? untilUs) > sinceUs);
    if (active.length > 0 && !nodes.some((node) => hasQuorum(node, active))) totalUs -= changeUs - sinceUs;
    sinceUs = changeUs;
  }
  return totalUs;
}

function hasQuorum(node: NodeId, active: readonly MeasuredEpisode[]): boolean {
  const { members } = active.at(-1)!;
  const stopped = active.flatMap(({ obstacle }) => obstacle!.stopped);
  const cutLinks = active.flatMap(({ obstacle }) => obstacle!.cut).filter((link) => link.includes(node));
  const unreachable = new Set([...stopped, ...cutLinks.flat().filter((other) => other !== node)]);
  return !unreachable.has(node) && 2 * members.filter((other) => !unreachable.has(other)).length > members.length;
}
