import type { Microseconds, NodeId, Timeouts } from '../../../core/sim/message.ts';
import { SwimDissemination } from './dissemination.ts';
import type { MemberState, Update } from './messages.ts';

const rank: Readonly<Record<MemberState, number>> = { alive: 0, suspect: 1, dead: 2 };

/** The membership list, and the precedence rules for alive, suspect and dead updates (Das et al. 2002, section 4.2). */
export abstract class SwimMembership extends SwimDissemination implements Timeouts<'Suspicion'> {
  /** This node's incarnation number, which it increments to refute a suspicion. */
  protected incarnation = 0;
  protected view = new Map<NodeId, Update>();
  /** The members that are dead in this node's view. */
  protected dead = new Set<NodeId>();
  /** Lifeguard's local health multiplier (Dadgar et al. 2017, section 4.1). */
  protected doubt = 0;
  /** The time at which each suspected member will be declared dead. */
  protected verdicts = new Map<NodeId, Microseconds>();

  protected override knownOf(member: NodeId): Update {
    return this.view.get(member) ?? { member, state: 'alive', incarnation: 0 };
  }

  protected isDead(member: NodeId): boolean {
    return this.dead.has(member);
  }

  protected learnAll(updates: readonly Update[]): void {
    for (const update of updates) this.learn(update);
  }

  protected learn(update: Update): void {
    if (update.member === this.id) this.hearOfMyself(update);
    else if (this.overrides(update, this.knownOf(update.member))) this.adopt(update);
  }

  /**
   * The order of precedence is alive(i) < suspect(i) < dead(i) < alive(i + 1). If rejoining is disabled, the dead state
   * overrides every other state.
   */
  protected overrides(update: Update, known: Update): boolean {
    if (!this.options.rejoin) {
      if (known.state === 'dead') return false;
      if (update.state === 'dead') return true;
    }
    if (update.incarnation !== known.incarnation) return update.incarnation > known.incarnation;
    return rank[update.state] > rank[known.state];
  }

  protected adopt(update: Update): void {
    const { member, state, incarnation } = update;
    this.view.set(member, update);
    if (state === 'dead') this.dead.add(member);
    else this.dead.delete(member);
    this.verdicts.delete(member);
    this.observe({ kind: 'swim:view', member, state, incarnation, deadIsFinal: !this.options.rejoin });
    this.spread(update);
    if (state === 'alive') {
      this.suspicions.trust(member);
    } else {
      this.suspicions.suspect(member);
      if (state === 'suspect') this.verdicts.set(member, this.now() + this.options.suspicion * this.options.period);
    }
    this.waitForVerdict();
  }

  private waitForVerdict(): void {
    let earliest = Number.POSITIVE_INFINITY;
    for (const due of this.verdicts.values()) earliest = Math.min(earliest, due);
    if (earliest === Number.POSITIVE_INFINITY) this.cancelTimer('Suspicion');
    else this.setTimer('Suspicion', Math.max(0, earliest - this.now()));
  }

  /** Declares a member dead if it has not refuted the suspicion in time (the paper's "Confirm" message). */
  onSuspicionTimeout(): void {
    for (const [member, due] of [...this.verdicts]) {
      if (due > this.now()) continue;
      this.mark('declared-dead');
      this.adopt({ ...this.knownOf(member), state: 'dead' });
    }
    this.waitForVerdict();
  }

  /**
   * Handles an update about this node. Only the member itself can refute a suspicion, by incrementing its incarnation
   * number.
   */
  protected hearOfMyself({ state, incarnation }: Update): void {
    if (state === 'alive') {
      // Adopt a higher incarnation number, which this node may have issued before it restarted.
      this.incarnation = Math.max(this.incarnation, incarnation);
      return;
    }
    if (state === 'dead') this.mark('heard-of-own-death');
    if (state === 'dead' && !this.options.rejoin) return;
    if (incarnation >= this.incarnation) {
      this.mark('suspicion-denied');
      this.doubtMore();
      this.incarnation = this.raised(incarnation);
      this.observe({ kind: 'swim:incarnation', incarnation: this.incarnation });
    }
    // A member that still gossips an old suspicion has missed the refutation, so this node sends the refutation again.
    this.spread({ member: this.id, state: 'alive', incarnation: this.incarnation });
  }

  protected doubtMore(): void {
    if (this.doubt >= this.options.localHealth) return;
    this.mark('doubted-itself');
    this.doubt += 1;
  }

  protected doubtLess(): void {
    this.doubt = Math.max(0, this.doubt - 1);
  }

  /** Returns the incarnation number needed to override a suspicion. */
  protected raised(incarnation: number): number {
    return incarnation + 1;
  }
}
