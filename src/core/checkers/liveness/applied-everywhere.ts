import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import { AppliedIndexes, type Lag } from '../../workloads/reported/applied-indexes.ts';
import { wellConnected } from './in-touch.ts';
import type { LivenessMonitor, Window, WindowOutcome } from './monitor.ts';

/** Checks that every replica of a program applies what one of them had applied when the window began. */
export class AppliedEverywhere extends AppliedIndexes implements LivenessMonitor {
  private readonly remaining: World;
  private readonly open = new Map<number, { lags: readonly Lag[]; lastUs: Microseconds }>();
  /** Under load, some replica is always behind, so the extra time waits only for the entries of the run. */
  private finalGoals: readonly Lag[] | null = null;

  constructor(world: World, remaining: World) {
    super(world);
    this.remaining = remaining;
  }

  private get available(): readonly NodeId[] {
    return wellConnected(this.world, this.remaining.members);
  }

  onEnd(): void {
    this.finalGoals ??= this.goalsAmong(this.available);
  }

  begin({ id, fromUs }: Window): void {
    const goals = this.finalGoals ?? this.goalsAmong(this.remaining.members);
    if (goals.length > 0) this.open.set(id, { lags: goals.filter((goal) => this.isBehind(goal)), lastUs: fromUs });
  }

  protected override move(node: NodeId, group: string | undefined, index: number): void {
    super.move(node, group, index);
    for (const window of this.open.values()) {
      const lags = window.lags.filter((lag) => this.isBehind(lag));
      if (lags.length < window.lags.length) Object.assign(window, { lags, lastUs: this.world.now() });
    }
  }

  end({ id, fromUs }: Window): WindowOutcome {
    const window = this.open.get(id);
    this.open.delete(id);
    const { available } = this;
    if (window === undefined || available.length < 2) return { kind: 'idle' };
    const late = window.lags.filter(({ node }) => available.includes(node));
    if (late.length === 0) return { kind: 'met', tookUs: window.lastUs - fromUs };
    const nodes = [...new Set(late.map(({ node }) => node))];
    const shortfall = late.reduce((sum, lag) => sum + lag.goal - this.appliedBy(lag), 0);
    return { kind: 'late', nodes, message: this.describe(late[0]!), shortfall, topics: { indexes: [late[0]!.goal] } };
  }

  private appliedBy({ node, group }: Lag): number {
    return this.positionOf(node, group)?.index ?? -1;
  }

  private describe(lag: Lag): string {
    const { node, group, goal } = lag;
    const index = this.appliedBy(lag);
    const state = index < 0 ? 'has applied nothing' : `has applied only up to index ${index}`;
    const place = group === undefined ? '' : ` in group ${group}`;
    return (
      `${this.world.nameOf(node)} ${state}${place}, but another replica has reached index ${goal}. ` +
      'A replica that installs a snapshot must report that too.'
    );
  }
}
