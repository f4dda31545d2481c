import type { Episode } from './episode.ts';
import { faultOf, keepsDown } from './traits.ts';
import { flood } from './verbs/flood.ts';

/** The faults that earlier faults leave nothing to act on. */
export function redundantAmong(episodes: readonly Episode[]): ReadonlySet<Episode> {
  const redundant = new Set<Episode>();
  let active: Episode[] = [];
  for (const episode of episodes) {
    active = active.filter(({ endUs }) => endUs === null || endUs >= episode.startUs);
    if (isRedundant(episode, active)) redundant.add(episode);
    // Only a fault that keeps a node down can cover another.
    if (keepsDown(episode.entry)) active.push(episode);
  }
  return redundant;
}

/** Whether a scripted fault needs running targets, but earlier faults keep all of them down for the whole time. */
function isRedundant({ entry, nodes, endUs }: Episode, earlier: readonly Episode[]): boolean {
  const fault = faultOf(entry);
  const isFlood = entry.verb === flood.verb;
  const onlyStops = keepsDown(entry) && !fault.altersDisks;
  if (entry.timing.kind === 'drawn' || !(isFlood || onlyStops) || nodes.length === 0) return false;
  // The earlier fault must be at least as severe, because a crash of a killed node still discards its unsynced files.
  const verbs = [entry.verb, fault.noWorseThan?.(entry.modifiers)];
  const covering = earlier.filter(
    (other) =>
      (isFlood ? keepsDown(other.entry) : verbs.includes(other.entry.verb)) &&
      !faultOf(other.entry).isGraceful &&
      (other.endUs === null || (endUs !== null && endUs < other.endUs)),
  );
  return nodes.every((node) => covering.some((other) => other.nodes.includes(node)));
}
