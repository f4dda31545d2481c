import type { Moment, PropertyContext, PropertyDefinition } from '../../../core/checkers/property.ts';
import type { Hears, Listener } from '../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Plan } from './messages.ts';

interface Decided {
  readonly plan: Plan;
}

/** Checks condition IC1: all loyal lieutenants agree. */
class SamePlan implements Listener, Hears<'general:decided', Decided> {
  private readonly context: PropertyContext;
  private first: { readonly node: NodeId; readonly plan: Plan } | null = null;
  /** The time at which each lieutenant received the commander's order, for the violation report. */
  private readonly ordered = new Map<NodeId, Moment>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onDeliver(from: NodeId, node: NodeId): void {
    const { world } = this.context;
    if (from === world.servers[0] && !this.ordered.has(node)) this.ordered.set(node, { node, atUs: world.now() });
  }

  onGeneralDecided(node: NodeId, { plan }: Decided): void {
    const { world } = this.context;
    // Condition IC1 applies only to lieutenants. The commander is covered by condition IC2.
    if (node === world.servers[0]) return;
    this.first ??= { node, plan };
    if (this.first.plan === plan) return;
    const { node: other, plan: otherPlan } = this.first;
    this.context.violate(
      [other, node],
      `${world.nameOf(other)} decided to ${otherPlan}, but ${world.nameOf(node)} decided to ${plan}.`,
      world.now(),
      () => [other, node].flatMap((each) => this.ordered.get(each) ?? []),
    );
  }
}

/** Checks condition IC2: loyal lieutenants obey a loyal commander. */
class CommanderObeyed implements Hears<'general:decided', Decided> {
  private readonly context: PropertyContext;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onGeneralDecided(node: NodeId, { plan }: Decided): void {
    const { world, options } = this.context;
    const commander = world.servers[0]!;
    const order = options?.order;
    if (world.hasLied(commander) || plan === order) return;
    this.context.violate(
      [commander, node],
      `${world.nameOf(node)} decided to ${plan}, but the loyal commander ${world.nameOf(commander)} gave the order to ${String(order)}.`,
    );
  }
}

const source = 'Lamport, Shostak & Pease, "The Byzantine Generals Problem", 1982, section 1';

export const samePlan: PropertyDefinition = {
  name: 'ic1-same-plan',
  about: 'All loyal lieutenants decide on the same plan.',
  source: `${source}, IC1`,
  create: (context) => new SamePlan(context),
};

export const commanderObeyed: PropertyDefinition = {
  name: 'ic2-commander-obeyed',
  about: "If the commander is loyal, every loyal lieutenant obeys the commander's order.",
  source: `${source}, IC2`,
  create: (context) => new CommanderObeyed(context),
};
