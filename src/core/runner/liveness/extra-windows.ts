import type { Window, WindowOutcome } from '../../checkers/liveness/monitor.ts';
import { OneLeader } from '../../checkers/liveness/one-leader.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { Check, Checks } from './checks.ts';

/**
 * The windows that have no deadline. The extra time ends them, and returns the outcomes as evidence.
 *
 * - An *attempt* asks whether an entry has held yet. If not, another attempt may follow.
 * - A *trial* asks whether some properties hold if they are given more time.
 */
export class ExtraWindows {
  private readonly checks: Checks;
  private readonly world: World;
  /** The open attempt of each check. */
  private readonly attempts = new Map<Check, Window>();

  constructor(checks: Checks, world: World) {
    this.checks = checks;
    this.world = world;
  }

  /** Opens windows that do not count towards the result. Returns a function that ends them and returns their outcomes. */
  openTrialWindows(names: readonly string[], lengthUs: Microseconds): () => readonly WindowOutcome[] {
    const window = this.newWindow(this.world.now(), lengthUs);
    const named = this.checks.all.filter(({ property }) => names.includes(property.name));
    for (const { monitor } of named) monitor.begin(window);
    return () => named.map(({ monitor }) => monitor.end(window));
  }

  hasAttempt(check: Check): boolean {
    return this.attempts.has(check);
  }

  /** Opens a window for a check, unless it has one that is still open. */
  beginAttempt(check: Check, lengthUs: Microseconds): void {
    if (this.attempts.has(check)) return;
    const window = this.newWindow(this.world.now(), lengthUs);
    this.attempts.set(check, window);
    this.checks.begin(check, window);
  }

  /** Ends that window now. It stays open if the outcome is `pending`. */
  endAttempt(check: Check): WindowOutcome {
    const window = { ...this.attempts.get(check)!, toUs: this.world.now() };
    const outcome = this.checks.outcomeOf(check, window);
    if (outcome.kind !== 'pending') this.attempts.delete(check);
    return outcome;
  }

  /** Returns the time since which a state has held, as far as its monitor can tell. */
  reachedAt(check: Check, fromUs: Microseconds): Microseconds {
    const window = this.newWindow(fromUs, this.world.now() - fromUs);
    this.checks.begin(check, window);
    const outcome = this.checks.outcomeOf(check, window);
    return outcome.kind === 'met' ? fromUs + outcome.tookUs : this.world.now();
  }

  /** Checks that a condition that holds now has not lapsed since the given time. Returns null if its monitor cannot tell. */
  heldSince(check: Check, sinceUs: Microseconds): WindowOutcome | null {
    if (check.monitor.stillHolds === undefined) return null;
    const window = this.newWindow(sinceUs, 0);
    this.checks.begin(check, window);
    return this.checks.outcomeOf(check, window, 'stillHolds');
  }

  /** The time for which `leader` has held since the given time, or null for any other property. */
  heldFor({ monitor }: Check, sinceUs: Microseconds): Microseconds | null {
    return monitor instanceof OneLeader ? monitor.heldFor(sinceUs) : null;
  }

  newWindow(fromUs: Microseconds, lengthUs: Microseconds): Window {
    return { id: this.checks.newWindowId(), fromUs, toUs: fromUs + lengthUs };
  }
}
