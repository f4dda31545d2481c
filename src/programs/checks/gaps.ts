// A gap is something that a program asked for and that is not simulated. It can have caused a failure only on a node
// that it could reach.

import type { Violation } from '../../core/checkers/property.ts';
import { NOT_SIMULATED } from '../../core/plugin/check-names.ts';
import type { SeedFact } from '../../core/runner/facts/seed-facts.ts';
import type { NodeDisk } from '../../core/sim/disk/node-disk.ts';
import type { Listener } from '../../core/sim/listening/listener.ts';
import type { NodeId } from '../../core/sim/message.ts';
import type { Simulation } from '../../core/sim/simulation.ts';

/** Describes the first gap that a program on one of these nodes has met, or returns null. */
export function gapIn(simulation: Simulation, nodes: readonly NodeId[] = simulation.servers): string | null {
  for (const program of nodes.flatMap((id) => simulation.programsOf(id))) {
    const gap = program.distortion?.() ?? null;
    if (gap !== null) return gap;
  }
  return null;
}

/** Says which values a power failure could have kept on Linux, but not in this run. */
export function unwatchedMappings(simulation: Simulation): readonly SeedFact[] {
  for (const node of simulation.servers) {
    const [path] = (simulation.diskOf(node) as NodeDisk).fileStore?.unwatchedPaths ?? [];
    if (path === undefined) continue;
    const message =
      `a power failure could not keep short-lived values of mapped files, such as ${path}. ` +
      "To include them, set 'disk: { watchMappings: true }'";
    return [{ kind: 'not-covered', property: NOT_SIMULATED, message }];
  }
  return [];
}

/** Records which nodes have sent each other a message. */
export class GapWatch implements Listener {
  private readonly receivers: Set<NodeId>[] = [];

  onSend(from: NodeId, to: NodeId): void {
    this.receivers[from] ??= new Set();
    this.receivers[from].add(to);
  }

  /** Returns what the gaps of a run mean for one of its failures, or null if there are none. */
  factAbout({ nodes, message }: Pick<Violation, 'nodes' | 'message'>, simulation: Simulation): SeedFact | null {
    const any = gapIn(simulation);
    if (any === null) return null;
    const near = nodes.length === 0 ? any : gapIn(simulation, this.connectedTo(nodes));
    if (near !== null) {
      const remedy =
        'To find out whether the failure is real, run the program without the feature that is not simulated.';
      return {
        kind: 'gap-near-failure',
        property: NOT_SIMULATED,
        message: `${near}\nThe failure: ${message}\n${remedy}`,
      };
    }
    const names = simulation.servers
      .filter((id) => gapIn(simulation, [id]) !== null)
      .map((id) => simulation.nameOf(id));
    const remark = `${names.join(', ')} used something that is not simulated, but had no contact with the node that failed`;
    return { kind: 'beside-failure', property: NOT_SIMULATED, message: remark };
  }

  /** The direction of a message does not matter, because a gap can also keep a node from responding. */
  private connectedTo(nodes: readonly NodeId[]): readonly NodeId[] {
    const reached = new Set(nodes);
    for (const node of reached) {
      for (const receiver of this.receivers[node] ?? []) reached.add(receiver);
      for (const [sender, receivers] of this.receivers.entries())
        if (receivers?.has(node)) reached.add(sender as NodeId);
    }
    return [...reached];
  }
}
