import type { ExplorePlan } from '../../../core/scenario/scenario.ts';
import { LOST_PATIENCE } from '../../../core/workloads/command-client.ts';
import { Unexplorable } from '../unexplorable.ts';
import type { Action } from './action.ts';

/** Pseudo-budgets for actions that are always, or never, allowed. */
export const UNLIMITED = -1;
export const NEVER = -2;

/** The upper limit on the encoded budget usage, which states store as a 32-bit integer. */
const MAX_SPENT = 2 ** 31;

/** Encodes the usage of all budgets as one mixed-radix number, with one digit per budget. */
export class Budgets {
  readonly crashes: number;
  readonly duplicates: number;
  readonly pauses: number;
  readonly retries: number;
  readonly tornWrites: boolean;
  /** The budgets for membership changes. Each change has its own budget. */
  readonly changes: readonly number[];
  /** For each budget, the amount that one use adds to the encoded number. */
  readonly costs: number[] = [];
  private readonly limits: ExplorePlan;
  private readonly bases: number[] = [];
  private readonly timers = new Map<string, number>();
  /** If the plan has no rivals, each server has its own budgets for the named timers. This maps each of them to its server. */
  private readonly owners = new Map<number, number>();
  private readonly byAction: number[] = [];
  private readonly clients: ReadonlySet<number>;
  private readonly hasRequests: boolean;

  /**
   * Client timers are not limited by a budget, except for retry timers. Client timers never fire unless `hasRequests`
   * is true.
   */
  constructor(limits: ExplorePlan, clients: readonly number[], hasRequests = true) {
    this.limits = limits;
    this.clients = new Set(clients);
    this.hasRequests = hasRequests;
    this.crashes = this.open(limits.crashes);
    this.duplicates = this.open(limits.duplicates);
    this.pauses = this.open(limits.pauses);
    this.retries = this.open(limits.retries);
    this.tornWrites = limits.tornWrites;
    this.changes = (limits.changes ?? []).map(() => this.open(1));
  }

  private open(limit: number): number {
    if (limit === 0) return NEVER;
    if (limit === Number.POSITIVE_INFINITY) return UNLIMITED;
    const last = this.costs.length - 1;
    const cost = last < 0 ? 1 : this.costs[last]! * this.bases[last]!;
    if (cost * (limit + 1) > MAX_SPENT)
      throw new Unexplorable('the budgets are too large', '"Lower the counts under \'explore\'"');
    this.costs.push(cost);
    this.bases.push(limit + 1);
    return last + 1;
  }

  ofTimer({ id, node, name }: Action): number {
    let budget = this.byAction[id];
    if (budget === undefined) {
      budget = this.clients.has(node) ? this.ofClient(name) : this.named(name, node);
      this.byAction[id] = budget;
    }
    return budget;
  }

  private ofClient(name: string): number {
    if (!this.hasRequests) return NEVER;
    return name === LOST_PATIENCE ? this.retries : UNLIMITED;
  }

  private named(name: string, node: number): number {
    const hasNoRivals = this.limits.hasNoRivals === true && Object.hasOwn(this.limits.timers, name);
    const key = hasNoRivals ? `${node} ${name}` : name;
    let budget = this.timers.get(key);
    if (budget === undefined) {
      budget = this.open(this.limits.timers[name] ?? this.limits.otherTimers);
      this.timers.set(key, budget);
      if (hasNoRivals && budget >= 0) this.owners.set(budget, node);
    }
    return budget;
  }

  allows(budget: number, spent: number): boolean {
    if (budget < 0) return budget === UNLIMITED;
    return (
      this.used(budget, spent) < this.bases[budget]! - 1 && !(this.owners.size > 0 && this.hasRival(budget, spent))
    );
  }

  private used(budget: number, spent: number): number {
    return Math.floor(spent / this.costs[budget]!) % this.bases[budget]!;
  }

  private hasRival(budget: number, spent: number): boolean {
    const owner = this.owners.get(budget);
    if (owner === undefined) return false;
    for (const [other, server] of this.owners) if (server !== owner && this.used(other, spent) > 0) return true;
    return false;
  }
}
