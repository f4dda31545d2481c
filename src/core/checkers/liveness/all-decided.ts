import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { LivenessMonitor, Window, WindowOutcome } from './monitor.ts';
import type { LivenessProperty, LivenessSubject } from './property.ts';

/**
 * Checks that every running node has learned the decision (reported a commit) in its current incarnation by the end of
 * the window.
 */
export class AllDecided implements LivenessMonitor {
  private readonly world: World;
  /** The time at which each node learned the decision. A crash clears the node's entry. */
  private readonly since = new Map<NodeId, Microseconds>();

  constructor(world: World) {
    this.world = world;
  }

  onCommit(node: NodeId): void {
    if (!this.since.has(node)) this.since.set(node, this.world.now());
  }

  onCrash(node: NodeId): void {
    this.since.delete(node);
  }

  begin(_window: Window): void {}

  end({ fromUs }: Window): WindowOutcome {
    const running = this.world.servers.filter((node) => this.world.isUp(node));
    const undecided = running.filter((node) => !this.since.has(node));
    if (undecided.length > 0) {
      const names = undecided.map((node) => this.world.nameOf(node)).join(', ');
      const verb = undecided.length === 1 ? 'has' : 'have';
      // The list omits nodes that are cut off for good, so it would suggest that those have learned the decision.
      const subject = this.since.size === 0 ? 'no running node has' : `${names} ${verb} not`;
      return { kind: 'late', nodes: undecided, message: `${subject} learned any decision.` };
    }
    if (running.length === 0) return { kind: 'idle' };
    const last = Math.max(...running.map((node) => this.since.get(node)!));
    return { kind: 'met', tookUs: Math.max(0, last - fromUs) };
  }
}

/** @internal */
export function decidesOneValue({ ballots, replicatedLog }: LivenessSubject): boolean {
  return ballots !== undefined && replicatedLog === null;
}

export const allDecided: LivenessProperty = {
  name: 'all-decided',
  about: 'every node that is up has decided',
  source: 'Lamport, "Paxos Made Simple", 2001, section 2.4',
  whyNotJudged: (protocol) =>
    protocol.liveness.includes(allDecided.name) || decidesOneValue(protocol)
      ? null
      : `${protocol.name} has no single decision`,
  isState: true,
  isDecision: true,
  waitsFor: ({ ballots }) => ballots?.role ?? null,
  create: ({ remaining }) => new AllDecided(remaining),
};
