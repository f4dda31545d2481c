// Orders the faults that end at one instant, so that a process that comes back meets none of them.
import type { Episode } from './episode.js';
import { faultOf } from './traits.js';

/** The end of such a fault runs no process. Examples are a cut and a slow disk. */
const SURROUNDINGS = 0;
/** The end of a full or failing disk restarts the process if the disk has stopped it. */
const BROKEN_DISK = 1;
/** A rollback decides which release the next process runs. */
const RELEASE = 2;
const PROCESS = 3;

/** Whether `one` must end before `other`. Faults that hold different processes keep the order in which they began. */
export function endsBefore(one: Episode, other: Episode): boolean {
  const rank = rankOf(one);
  if (rank >= rankOf(other)) return false;
  return rank === SURROUNDINGS || one.nodes.some((node) => other.nodes.includes(node));
}

function rankOf({ entry }: Episode): number {
  const { disables, restartsPrograms } = faultOf(entry);
  if (disables) return PROCESS;
  if (restartsPrograms) return RELEASE;
  const isBroken = entry.modifiers['full'] === true || entry.modifiers['fail-sync'] === true;
  return isBroken ? BROKEN_DISK : SURROUNDINGS;
}
