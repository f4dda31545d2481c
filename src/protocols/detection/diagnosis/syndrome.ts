import type { NodeId } from '../../../core/sim/message.ts';
import type { Found } from './messages.ts';

/** All test results of a round, keyed by tester. Results from faulty testers are arbitrary. */
export type Syndrome = ReadonlyMap<NodeId, Found>;

/**
 * Returns the maximum number of faulty nodes. Faulty nodes must be a minority, because otherwise the test results could
 * not show which group is faulty and which is healthy.
 */
export function minorityOf(nodes: number): number {
  return Math.floor((nodes - 1) / 2);
}

/**
 * Returns a set of at most `atMost` faulty nodes that explains the syndrome, or null if there is none. The set is
 * unique if each node has `atMost` testers, no two nodes test each other, and there are more than 2 × `atMost` nodes.
 */
export function faultyBy(syndrome: Syndrome, nodes: readonly NodeId[], atMost: number): ReadonlySet<NodeId> | null {
  for (const node of nodes) {
    const faulty = faultyUnless(node, syndrome, nodes);
    if (faulty !== null && faulty.size <= atMost) return faulty;
  }
  return null;
}

/**
 * Returns the faulty nodes under the assumption that `healthyNode` is healthy, or null if the assumption leads to a
 * contradiction. The test results of a healthy node are correct, so every node that passes its tests is also healthy,
 * and so on transitively. Any node that is not reached in this way has only faulty testers. Those testers account for
 * all faults, so the node itself is healthy.
 */
function faultyUnless(healthyNode: NodeId, syndrome: Syndrome, nodes: readonly NodeId[]): ReadonlySet<NodeId> | null {
  const healthy = new Set([healthyNode]);
  const faulty = new Set<NodeId>();
  const believe = () => {
    // The loop also visits the nodes that it adds to the set.
    for (const tester of healthy) {
      for (const node of syndrome.get(tester)?.passed ?? []) healthy.add(node);
      for (const node of syndrome.get(tester)?.failed ?? []) faulty.add(node);
    }
  };
  believe();
  for (const node of nodes) if (!faulty.has(node)) healthy.add(node);
  believe();
  return faulty.isDisjointFrom(healthy) ? faulty : null;
}
