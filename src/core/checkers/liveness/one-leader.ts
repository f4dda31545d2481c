import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { LivenessMonitor, Window, WindowOutcome } from './monitor.ts';
import type { LivenessProperty } from './property.ts';

/** Checks that exactly one running node is leader from some point in the window until its end. */
export class OneLeader implements LivenessMonitor {
  private readonly world: World;
  private readonly leaderRole: string | null;
  /**
   * The time since which there has been exactly one leader, or null if there is currently no leader or more than one.
   */
  private since: Microseconds | null = null;
  /** The earlier intervals with exactly one leader. */
  private readonly terms: { readonly fromUs: Microseconds; readonly toUs: Microseconds }[] = [];
  private hasEpochs = true;

  constructor(world: World, leaderRole: string | null) {
    this.world = world;
    this.leaderRole = leaderRole;
  }

  onRole(_node: NodeId, { lacksEpoch }: Observations['role']): void {
    if (lacksEpoch) this.hasEpochs = false;
    this.look();
  }

  onCrash(): void {
    this.look();
  }

  onPause(): void {
    this.look();
  }

  onResume(): void {
    this.look();
  }

  private look(): void {
    if (this.holders().length === 1) this.since ??= this.world.now();
    else if (this.since !== null) {
      this.terms.push({ fromUs: this.since, toUs: this.world.now() });
      this.since = null;
    }
  }

  /** @internal The total time with exactly one leader since the given time. */
  heldFor(sinceUs: Microseconds): Microseconds {
    const current = this.since === null ? [] : [{ fromUs: this.since, toUs: this.world.now() }];
    const lengths = [...this.terms, ...current].map(({ fromUs, toUs }) => toUs - Math.max(fromUs, sinceUs));
    return lengths.reduce((sum, length) => sum + Math.max(0, length), 0);
  }

  private holders(): readonly NodeId[] {
    return this.world.servers.filter((node) => this.world.isUp(node) && this.world.roleOf(node) === this.leaderRole);
  }

  /** Counts the leaders again, because the set of relevant nodes may have changed without any role change. */
  begin(_window: Window): void {
    this.look();
  }

  end({ fromUs }: Window): WindowOutcome {
    if (this.since !== null) return { kind: 'met', tookUs: Math.max(0, this.since - fromUs) };
    const holders = this.holders();
    const names = leaderNames(this.world, holders, this.hasEpochs).join(' and ');
    const message =
      holders.length === 0 ? `no node is ${this.leaderRole}.` : `${names} are ${this.leaderRole} at once.`;
    return { kind: 'late', nodes: holders, message, topics: { isLeadership: true } };
  }
}

/** @internal The roles of nodes that expect to have a leader. */
export const CONTENDING_ROLES = ['candidate', 'follower'];

/** Expects a leader only if the nodes have shown that they elect one, and a majority of them is left to do so. */
class ImpliedLeader extends OneLeader {
  private readonly cluster: World;
  private readonly remaining: World;
  private readonly electionRoles: readonly (string | null)[];
  private readonly contenders = new Set<NodeId>();

  constructor(cluster: World, remaining: World, leaderRole: string | null) {
    super(remaining, leaderRole);
    this.cluster = cluster;
    this.remaining = remaining;
    this.electionRoles = [leaderRole, ...CONTENDING_ROLES];
  }

  override onRole(node: NodeId, observation: Observations['role']): void {
    if (this.electionRoles.includes(observation.role)) this.contenders.add(node);
    super.onRole(node, observation);
  }

  override end(window: Window): WindowOutcome {
    const outcome = super.end(window);
    if (outcome.kind !== 'late') return outcome;
    const { cluster, remaining } = this;
    // A leader that was removed from the cluster may never hear of its successor.
    const leaders = outcome.nodes.filter((node) => remaining.members.includes(node));
    if (leaders.length > 0) return leaders.length > 1 ? outcome : { kind: 'idle' };
    // A leader that has lied is not among the remaining nodes, but the others may have no reason to replace it.
    const [leaderRole] = this.electionRoles;
    const liars = cluster.servers.filter((node) => cluster.hasLied(node) && cluster.isUp(node));
    if (liars.some((node) => cluster.roleOf(node) === leaderRole)) return { kind: 'idle' };
    const peers = [...this.contenders].flatMap((node) => cluster.peersOf?.(node) ?? cluster.servers);
    const voters = cluster.members.filter((node) => peers.includes(node));
    const left = voters.filter((node) => remaining.members.includes(node) && remaining.isUp(node));
    return left.length > voters.length / 2 ? outcome : { kind: 'idle' };
  }
}

/** @internal If a program reports no epochs, the engine's own only order the leaders, and would mislead a reader. */
export function leaderNames(world: World, leaders: readonly NodeId[], hasEpochs: boolean): readonly string[] {
  return leaders.map((node) => (hasEpochs ? `${world.nameOf(node)} (${world.epochOf(node)})` : world.nameOf(node)));
}

export const oneLeader: LivenessProperty = {
  name: 'leader',
  about: 'exactly one node that is up is the leader',
  source: 'Ongaro & Ousterhout 2014, section 5.6',
  value: 'one',
  isState: true,
  whyNotJudged: ({ name, leaderRole }) => (leaderRole === null ? `${name} has no leader` : null),
  create: ({ world, remaining, leaderRole = null, isImplied }) =>
    isImplied ? new ImpliedLeader(world, remaining, leaderRole) : new OneLeader(remaining, leaderRole),
};
