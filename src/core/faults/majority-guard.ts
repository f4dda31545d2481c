import type { NodeId } from '../sim/message.ts';
import type { World } from '../sim/world.ts';
import type { Episode } from './episode.ts';
import type { FaultEntry, NemesisEntry } from './fault.ts';
import { linkKey } from './groups.ts';
import { faultOf } from './traits.ts';

/**
 * Returns true if a quorum of the members (by default a majority) would still be running and able to exchange messages
 * after this fault is added to the active faults.
 */
export function leavesMajority(
  world: World,
  members: readonly NodeId[],
  running: Iterable<Pick<Episode, 'entry' | 'nodes'>>,
  strike: Pick<Episode, 'entry' | 'nodes' | 'cut'>,
  quorum = Math.floor(members.length / 2) + 1,
): boolean {
  const { entry, cut } = strike;
  const disabling = [...running, strike].filter((one) => mayDisable(one.entry));
  const isDown = (node: NodeId) => disabling.some(({ nodes }) => nodes.includes(node));
  const cutPairs = new Set(faultOf(entry).cutsLinks === true ? cut.map(([from, to]) => linkKey(from, to)) : []);
  const staysUp = (node: NodeId) => world.isUp(node) && world.isStopping?.(node) !== true;
  const up = members.filter((node) => staysUp(node) && !world.hasLied(node) && !isDown(node));
  if (up.length < quorum) return false;
  const isCut = (a: NodeId, b: NodeId) => world.isBlocked(a, b) || cutPairs.has(linkKey(a, b));
  const sees = (a: NodeId, b: NodeId) => !isCut(a, b) && !isCut(b, a);
  return up.some((node) => {
    const around = up.filter((other) => other === node || sees(node, other));
    return around.length >= quorum && around.every((a) => around.every((b) => a >= b || sees(a, b)));
  });
}

/**
 * A cluster of one or two loses its majority with any node, so a named nemesis would never test its recovery. It may
 * therefore disable one node at a time. Lies are excluded, because a node that has lied never recovers.
 *
 * @param hasOwnLimit true if the protocol defines `tolerates`, which always applies
 */
export function mayStopOneOf(members: number, entry: NemesisEntry, hasOwnLimit: boolean): boolean {
  return entry.mayStopOne === true && members <= 2 && !hasOwnLimit && faultOf(entry).lies === undefined;
}

/** A node with any disk fault counts as down, because it may fail at its next read or write. */
export function mayDisable(entry: FaultEntry): boolean {
  const { disables, disablesLater } = faultOf(entry);
  return disables === true || disablesLater !== undefined;
}
