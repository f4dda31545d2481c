import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Hears } from '../../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import type { Update } from '../messages.ts';

interface View extends Update {
  readonly deadIsFinal: boolean;
}

interface Held extends Pick<Update, 'state' | 'incarnation'> {
  readonly sinceUs: Microseconds;
}

const rank = { alive: 0, suspect: 1, dead: 2 } as const;
const unheard: Held = { state: 'alive', incarnation: 0, sinceUs: 0 };

/**
 * Checks every change to a membership list against the precedence rules and the incarnation numbers that each member
 * has issued.
 */
class IncarnationOrder implements Hears<'swim:view', View>, Hears<'swim:incarnation', Pick<Update, 'incarnation'>> {
  private readonly context: PropertyContext;
  /** The highest incarnation number that each member has issued, across restarts. */
  private readonly issued: number[];
  /** The time at which each member issued that number. */
  private readonly issuedUs: Microseconds[] = [];
  /** Each observer's view of every member. */
  private readonly views: Map<NodeId, Held>[];

  constructor(context: PropertyContext) {
    this.context = context;
    this.issued = eachOf(context.world.servers, () => 0);
    this.views = eachOf(context.world.servers, () => new Map());
  }

  onCrash(node: NodeId): void {
    this.views[node]?.clear();
  }

  onSwimIncarnation(member: NodeId, { incarnation }: Pick<Update, 'incarnation'>): void {
    if (incarnation <= this.issued[member]!) return;
    this.issued[member] = incarnation;
    this.issuedUs[member] = this.context.world.now();
  }

  onSwimView(observer: NodeId, { member, state, incarnation, deadIsFinal }: View): void {
    const { world } = this.context;
    const now = world.now();
    const held = this.views[observer]!.get(member) ?? unheard;
    if (incarnation > this.issued[member]!) {
      reportViolation(
        this.context,
        [observer, member],
        {
          text: `${world.nameOf(observer)} marked ${world.nameOf(member)} as ${state}(${incarnation}), but ${world.nameOf(member)} never went beyond incarnation ${this.issued[member]}.`,
          epochs: [this.issued[member]!],
        },
        now,
        () => [
          { node: member, atUs: this.issuedUs[member] ?? 0 },
          { node: observer, atUs: now },
        ],
      );
    }
    if (!isNewer({ state, incarnation, sinceUs: now }, held, deadIsFinal)) {
      this.context.violate(
        [observer, member],
        `${world.nameOf(observer)} changed ${world.nameOf(member)} from ${held.state}(${held.incarnation}) ` +
          `to ${state}(${incarnation}), although the new state has lower precedence.`,
        now,
        () => [held.sinceUs, now].map((atUs) => ({ node: observer, atUs })),
      );
    }
    this.views[observer]!.set(member, { state, incarnation, sinceUs: now });
  }
}

function isNewer(next: Held, held: Held, deadIsFinal: boolean): boolean {
  if (deadIsFinal && held.state === 'dead') return false;
  if (deadIsFinal && next.state === 'dead') return true;
  if (next.incarnation !== held.incarnation) return next.incarnation > held.incarnation;
  return rank[next.state] > rank[held.state];
}

export const incarnationOrder: PropertyDefinition = {
  name: 'incarnation-order',
  about:
    "A member's incarnation number is incremented only by that member. In every membership list, a member's state advances only in the order alive(i) < suspect(i) < dead(i) < alive(i+1). If rejoining is disabled, the dead state is final.",
  source: 'Das, Gupta & Motivala 2002, section 4.2. The rules for rejoining follow HashiCorp memberlist.',
  create: (context) => new IncarnationOrder(context),
};
