import type { NodeId } from '../sim/message.ts';
import type { Pair } from './groups.ts';

/** Whether a node would reach a majority of the members in both directions if only these links were cut. */
export function reachesMajority(node: NodeId, members: readonly NodeId[], cut: readonly Pair[]): boolean {
  const pairs = new Set(cut.map(([from, to]) => `${from} ${to}`));
  const reached = members.filter((other) => !pairs.has(`${node} ${other}`) && !pairs.has(`${other} ${node}`));
  return reached.length * 2 > members.length;
}
