import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

/**
 * Finds the programs that are failure detectors: those of a role that reports suspicions or trust. In a cluster with a
 * leader, followers may watch only the leader, so they count only once a follower has reported on another follower.
 */
export class ReportedDetectors implements Listener {
  reportsTrust = false;
  private readonly world: World;
  private readonly leaderRole: string | null;
  private readonly reported = new Set<NodeId>();
  /** The nodes that have been the leader, with the latest one last. */
  private readonly leaders: NodeId[] = [];
  /** Whether each observer trusts the peers on which it has reported. */
  private readonly opinions = new Map<NodeId, Map<NodeId, boolean>>();
  private watchesFollowers = false;

  constructor(world: World, leaderRole: string | null = null) {
    this.world = world;
    this.leaderRole = leaderRole;
  }

  get observers(): readonly NodeId[] {
    return this.withPeers(this.opinions.keys());
  }

  /** The nodes that the observers watch. */
  get subjects(): readonly NodeId[] {
    return this.withPeers(this.reported);
  }

  onRole(node: NodeId, { role }: Observations['role']): void {
    if (role === this.leaderRole) this.leaders.push(node);
  }

  onSuspect(node: NodeId, { suspect }: Observations['suspect']): void {
    this.note(node, suspect, false);
  }

  onTrust(node: NodeId, { trusted }: Observations['trust']): void {
    this.reportsTrust = true;
    this.note(node, trusted, true);
  }

  private note(observer: NodeId, subject: NodeId, isTrusted: boolean): void {
    const opinions = this.opinions.get(observer) ?? new Map<NodeId, boolean>();
    this.opinions.set(observer, opinions.set(subject, isTrusted));
    this.reported.add(subject);
    if (this.leaders.includes(observer) || this.leaders.includes(subject)) return;
    // A follower that relies on no other node may be watching the one that it expects to lead next.
    const leader = this.leaders.at(-1);
    const followsLeader = leader !== undefined && opinions.get(leader) !== false;
    const trustsAnother = [...opinions].some(([peer, trusts]) => trusts && peer !== subject);
    this.watchesFollowers ||= followsLeader || trustsAnother;
  }

  private withPeers(nodes: Iterable<NodeId>): readonly NodeId[] {
    if (this.leaders.length > 0 && !this.watchesFollowers) return [];
    return [...new Set([...nodes].flatMap((node) => this.world.peersOf!(node)))];
  }
}
