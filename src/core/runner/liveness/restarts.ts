import { progress } from '../../checkers/liveness/progress.ts';
import { usualWithinUs } from '../../checkers/liveness/property.ts';
import { isBuiltIn } from '../../checkers/property.ts';
import type { Episode } from '../../faults/episode.ts';
import { disrupts } from '../../faults/traits.ts';
import { deadlineAllowanceUs } from '../../scenario/recovery-allowance.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { Check } from './checks.ts';
import type { Deadline, Ending } from './deadline.ts';

/** The interrupted deadlines of one check, and the faults that must end before their time counts again. */
interface Suspension {
  readonly episode: Episode | null;
  readonly windows: number[];
  readonly faults: Set<Episode>;
}

/** A deadline that is to open now. */
export type Restart = Pick<Deadline, 'check' | 'episode' | 'repeats'> & { readonly withinUs: Microseconds };

/** Starts an interrupted deadline again when the interrupting faults end, so that a harmless fault cannot waive it. */
export class Restarts {
  /** The limit that was written for one fault may be too short for a recovery from another. */
  private readonly leastUs: Microseconds;
  private readonly suspended = new Map<Check, Suspension>();
  /** The windows of the interrupted deadlines that have not been met, not even after a restart. */
  private readonly unmet = new Set<number>();

  constructor(scenario: Scenario) {
    const { count, timeoutUs } = scenario.clients;
    this.leastUs = (deadlineAllowanceUs(scenario) || usualWithinUs(progress)) + (count > 0 ? timeoutUs : 0);
  }

  noteInterruption(fault: Episode, deadlines: readonly Deadline[]): void {
    for (const { check, window, episode, repeats, testsOmittedAfter } of deadlines) {
      // A user's monitor may assume that its window has only one fault.
      if (testsOmittedAfter || !isBuiltIn(check.property)) continue;
      if (repeats === undefined) this.unmet.add(window.id);
      const suspension = this.suspended.getOrInsertComputed(check, () => ({
        episode,
        windows: [],
        faults: new Set<Episode>(),
      }));
      suspension.windows.push(...(repeats ?? [window.id]));
    }
    if (fault.entry.lasts !== 'forever') for (const { faults } of this.suspended.values()) faults.add(fault);
    // A system need not recover from a further permanent fault, unless that only degrades it.
    else if (disrupts(fault.entry)) this.suspended.clear();
  }

  noteFaultEnd(fault: Episode): void {
    for (const { faults } of this.suspended.values()) faults.delete(fault);
  }

  /** Removes and returns the deadlines that no fault keeps waiting any more. */
  takeDue(): readonly Restart[] {
    const due = [...this.suspended].filter(([, { faults }]) => faults.size === 0);
    return due.flatMap(([check, { episode, windows }]) => {
      this.suspended.delete(check);
      const repeats = windows.filter((id) => this.unmet.has(id));
      const withinUs = Math.max(check.entry.withinUs, this.leastUs);
      return repeats.length === 0 ? [] : [{ check, episode, repeats, withinUs }];
    });
  }

  noteEnding({ window, repeats = [window.id] }: Deadline, { kind }: Ending): void {
    if (kind === 'met' || kind === 'idle') for (const id of repeats) this.unmet.delete(id);
  }

  /** Whether this is a restarted deadline, and all those that it repeats have been met in the meantime. */
  isSuperseded({ repeats }: Deadline): boolean {
    return repeats?.every((id) => !this.unmet.has(id)) ?? false;
  }
}
