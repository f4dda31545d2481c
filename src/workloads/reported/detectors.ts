import type { Listener } from '../../sim/listening/listener.js';
import type { Observations } from '../../sim/listening/observation.js';
import type { NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';

/**
 * Finds the programs that are failure detectors: those of a role that reports suspicions or trust. In a cluster with a
 * leader there are none, because followers need not watch each other.
 */
export class ReportedDetectors implements Listener {
  reportsTrust = false;
  private readonly world: World;
  private readonly leaderRole: string | null;
  private readonly reporters = new Set<NodeId>();
  private readonly reported = new Set<NodeId>();
  private hasLeader = false;

  constructor(world: World, leaderRole: string | null = null) {
    this.world = world;
    this.leaderRole = leaderRole;
  }

  get observers(): readonly NodeId[] {
    return this.withPeers(this.reporters);
  }

  /** The nodes that the observers watch. */
  get subjects(): readonly NodeId[] {
    return this.withPeers(this.reported);
  }

  onRole(_node: NodeId, { role }: Observations['role']): void {
    this.hasLeader ||= role === this.leaderRole;
  }

  onSuspect(node: NodeId, { suspect }: Observations['suspect']): void {
    this.reporters.add(node);
    this.reported.add(suspect);
  }

  onTrust(node: NodeId, { trusted }: Observations['trust']): void {
    this.reportsTrust = true;
    this.reporters.add(node);
    this.reported.add(trusted);
  }

  private withPeers(nodes: ReadonlySet<NodeId>): readonly NodeId[] {
    return this.hasLeader ? [] : [...new Set([...nodes].flatMap((node) => this.world.peersOf!(node)))];
  }
}
