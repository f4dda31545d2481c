import type { Episode } from '../../faults/episode.ts';
import type { FaultWatcher } from '../../faults/injector.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { SeedFact } from '../facts/seed-facts.ts';

/** Notices if the first fault of a run strikes a cluster that is still starting. */
export class FormationWatch implements Listener, FaultWatcher {
  private readonly world: World;
  private readonly scenario: Scenario;
  private firstLeaderUs: Microseconds | null = null;
  private latestLeaderUs: Microseconds = 0;
  private early: Episode | null = null;

  constructor(world: World, scenario: Scenario) {
    this.world = world;
    this.scenario = scenario;
  }

  onRole(_node: NodeId, { role }: Observations['role']): void {
    if (role !== this.scenario.protocol.leaderRole) return;
    this.firstLeaderUs ??= this.world.now();
    this.latestLeaderUs = this.world.now();
  }

  beforeFaultStart(episode: Episode): void {
    const { timing } = episode.entry;
    // A fault at time 0, a trigger and a nemesis may all be meant to disturb the start.
    if (episode.id > 0 || timing.kind !== 'at' || timing.at.max === 0) return;
    const { protocol, options } = this.scenario;
    // A fault that waits for the first leader strikes before any other node has heard of that leader.
    const hasLeader = this.firstLeaderUs !== null && this.firstLeaderUs < this.world.now();
    if (!hasLeader || protocol.isForming?.(this.world, options, this.latestLeaderUs)) this.early = episode;
  }

  get facts(): readonly SeedFact[] {
    // Nodes that never report a leader do not show when they have formed a cluster.
    if (this.early === null || this.firstLeaderUs === null) return [];
    const { path, verb } = this.early.entry;
    const message =
      `${path} (${verb}) struck before the cluster had formed, so its metrics include start-up. ` +
      'To measure a running cluster, start the fault later';
    return [{ kind: 'figure-misleads', property: path, message }];
  }
}
