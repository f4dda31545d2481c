// A permanent fault can leave a node running, but out of reach. Liveness does not apply to that node, and a pass says so.
import { allDecided } from '../../checkers/liveness/all-decided.ts';
import { converged } from '../../checkers/liveness/converged.ts';
import { eventualStrongAccuracy } from '../../checkers/liveness/eventual-strong-accuracy.ts';
import { areInTouch } from '../../checkers/liveness/in-touch.ts';
import { notChecked } from '../../checkers/liveness/not-checked.ts';
import { progress } from '../../checkers/liveness/progress.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

/** Returns the note on the running nodes that a property leaves out at this moment, or null if there are none. */
export function leftOutBy(property: string, world: World, remaining: World): string | null {
  if (property === eventualStrongAccuracy.name) {
    const running = world.servers.filter((node) => world.isUp(node));
    const isCut = running.some((one) => running.some((other) => !areInTouch(world, one, other)));
    return isCut ? notChecked(property, 'a permanent fault keeps them apart', 'the ends of a cut link') : null;
  }
  const counted = subjectsOf(property, remaining);
  const isLeftOut = (node: NodeId) => !counted.includes(node) && world.isUp(node) && !world.hasLied(node);
  const names = subjectsOf(property, world)
    .filter(isLeftOut)
    .map((node) => world.nameOf(node));
  if (names.length === 0) return null;
  const why = `a permanent fault keeps ${names.length === 1 ? 'it' : 'them'} from working with a majority`;
  return notChecked(property, why, names.join(', '));
}

/** The nodes of which a property demands something individually. */
function subjectsOf(property: string, world: World): readonly NodeId[] {
  if (property === progress.name) return world.clients;
  if (property === converged.name) return world.membersAndLearners;
  return property === allDecided.name ? world.servers : [];
}
