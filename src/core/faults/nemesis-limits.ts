import type { NodeId } from '../sim/message.ts';
import type { Episode } from './episode.ts';
import type { FaultEntry, NemesisEntry, NemesisPlan } from './fault.ts';
import type { Hit } from './hit.ts';
import { leavesMajority, mayDisable, mayStopOneOf } from './majority-guard.ts';
import type { TargetContext } from './targets.ts';
import { faultOf } from './traits.ts';
import { crash } from './verbs/crash.ts';

export interface LimitsPlan {
  readonly nemesis: NemesisPlan | null;
  /** How many members may fail at once in a cluster of this size. The default is a minority. */
  readonly tolerates?: ((members: number) => number) | undefined;
  /** Whether a node runs a test, or a program that has not shown that it is a server. */
  readonly mayBeTest?: (node: NodeId) => boolean;
  /** The roles in `run.tests`. */
  readonly tests?: readonly string[] | undefined;
}

interface Injected {
  readonly episodes: readonly Episode[];
  readonly active: readonly Episode[];
}

/** Applies `max`, `cooldown` and `keep` to the faults of a nemesis. */
export class NemesisLimits {
  private readonly plan: LimitsPlan;
  private readonly injected: Injected;

  constructor(plan: LimitsPlan, injected: Injected) {
    this.plan = plan;
    this.injected = injected;
  }

  /** Returns true if a fault may start now. Otherwise it is skipped rather than postponed. */
  allowStart(limits: NemesisEntry, context: TargetContext, entry: FaultEntry, hit: Hit): boolean {
    if (this.isSpared(context, entry, hit) || this.isAtMost(limits) || this.isCoolingDown(limits, context))
      return false;
    if (faultOf(entry).rolloutStep !== undefined) return this.allowRestart(limits, context, entry, hit.nodes[0]!);
    return this.keepsMajority(limits, context, entry, hit);
  }

  /** Returns true if a rollout may restart this node now. Each restart counts as a crash. */
  allowRestart(limits: NemesisEntry, context: TargetContext, entry: FaultEntry, node: NodeId): boolean {
    return this.keepsMajority(limits, context, { ...entry, verb: crash.verb }, { nodes: [node], cut: [] });
  }

  private keepsMajority(limits: NemesisEntry, { world, members }: TargetContext, entry: FaultEntry, hit: Hit): boolean {
    if (!limits.keepMajority) return true;
    const { tolerates, mayBeTest } = this.plan;
    const hitsTest = () => mayBeTest !== undefined && hit.nodes.some(mayBeTest);
    const isExempt = mayStopOneOf(members.length, limits, tolerates !== undefined) && !hitsTest();
    const needed = isExempt ? members.length - 1 : tolerates && members.length - tolerates(members.length);
    if (isExempt && needed === 0) return true;
    return leavesMajority(world, members, this.injected.active, { entry, ...hit }, needed);
  }

  private isAtMost({ path, most }: NemesisEntry): boolean {
    return most !== null && this.injected.active.filter(({ entry }) => entry.path === path).length >= most;
  }

  private isCoolingDown({ path, cooldownUs }: NemesisEntry, { world }: TargetContext): boolean {
    if (cooldownUs === undefined) return false;
    const latest = this.injected.episodes.findLast(({ entry }) => entry.path === path);
    return latest !== undefined && world.now() < latest.startUs + cooldownUs;
  }

  /** A named nemesis may cut the links of a test, but leaves its process and its disk alone. */
  private isSpared({ world }: TargetContext, entry: FaultEntry, { nodes }: Hit): boolean {
    const { nemesis, tests = [] } = this.plan;
    if (nemesis?.mix === undefined || !mayDisable(entry)) return false;
    const isTest = (node: NodeId) => tests.some((role) => world.plays(node, role));
    // If every node is a test, the tests themselves are the system under test.
    return nodes.some(isTest) && !world.servers.every(isTest);
  }
}
