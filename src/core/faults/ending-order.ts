// Orders the faults that end at one instant, so that a process that comes back meets none of them.
import type { Simulation } from '../sim/simulation.ts';
import type { Episode } from './episode.ts';
import { faultOf } from './traits.ts';

/** The end of such a fault runs no process. Examples are a cut and a slow disk. */
const SURROUNDINGS = 0;
/** A rollback, or the end of a full or failing disk, changes what the next process meets, and may also start it. */
const MACHINE = 1;
const PROCESS = 2;

/**
 * Ends one of the episodes that are due, together with those that its processes must not meet. Faults that hold
 * different processes keep the order in which they began.
 *
 * @param end ends one episode
 */
export function endAmong(
  due: readonly Episode[],
  episode: Episode,
  simulation: Simulation,
  end: (episode: Episode) => void,
): void {
  if (episode.endUs !== null) return;
  const others =
    rankOf(episode) === SURROUNDINGS ? [] : due.filter((other) => other !== episode && other.endUs === null);
  for (const other of others) if (rankOf(other) === SURROUNDINGS) end(other);
  const sharedWith = (other: Episode) => other.nodes.filter((node) => episode.nodes.includes(node));
  const onMachines = others.filter((other) => rankOf(other) === MACHINE && sharedWith(other).length > 0);
  simulation.withoutStarting(onMachines.flatMap(sharedWith), () => {
    for (const other of onMachines) endAmong(others, other, simulation, end);
    end(episode);
  });
}

function rankOf({ entry }: Episode): number {
  const { disables, restartsPrograms } = faultOf(entry);
  if (disables) return PROCESS;
  const isBroken = entry.modifiers['full'] === true || entry.modifiers['fail-sync'] === true;
  return isBroken || restartsPrograms ? MACHINE : SURROUNDINGS;
}
