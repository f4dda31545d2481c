import { instant } from '../base/text/quantities.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { NodeId } from '../sim/message.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from './property.ts';

/** The leader of a term and the time at which it was elected. */
interface Leadership {
  readonly node: NodeId;
  readonly sinceUs: number;
}

class ElectionSafety implements Listener {
  private readonly context: PropertyContext;
  private readonly leaders = new Map<number, Leadership>();
  /**
   * The candidates that each server voted for, keyed by `term/voter`. This map is used to identify servers that voted
   * twice.
   */
  private readonly votes = new Map<string, NodeId[]>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onVote(voter: NodeId, { epoch, candidate }: Observations['vote']): void {
    const key = `${epoch}/${voter}`;
    const earlier = this.votes.get(key);
    if (earlier === undefined) this.votes.set(key, [candidate]);
    else if (!earlier.includes(candidate)) earlier.push(candidate);
  }

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (role !== this.context.leaderRole) return;
    const first = this.leaders.get(epoch);
    if (first === undefined) this.leaders.set(epoch, { node, sinceUs: this.context.world.now() });
    else if (first.node !== node) this.reportConflict(epoch, first, node);
  }

  private reportConflict(term: number, first: Leadership, second: NodeId): void {
    const { world } = this.context;
    const twice = world.servers.filter((voter) => {
      const candidates = this.votes.get(`${term}/${voter}`) ?? [];
      return candidates.includes(first.node) && candidates.includes(second);
    });
    const culprits =
      twice.length === 0 ? '' : ` ${twice.map((node) => world.nameOf(node)).join(' and ')} voted for both.`;
    reportViolation(this.context, [first.node, second, ...twice], {
      text:
        `term ${term} has two leaders: ${world.nameOf(first.node)} since ${instant(first.sinceUs)}, ` +
        `${world.nameOf(second)} since ${instant(world.now())}.${culprits}`,
      epochs: [term],
      timesUs: [first.sinceUs],
    });
  }
}

export const electionSafety: PropertyDefinition = {
  name: 'election-safety',
  about: 'At most one server is ever leader in a given term.',
  source: 'Ongaro & Ousterhout 2014, Figure 3 and section 5.2',
  subject: { callback: 'onRole', whyIdle: 'no node reported that it became the leader' },
  create: (context) => new ElectionSafety(context),
};
