import { RECOVERY_TIME } from '../../metrics/availability/outage-metrics.ts';
import type { Caveat } from '../../metrics/caveats/caveat.ts';
import type { RunResult } from '../run-result.ts';

/** What else was happening during the recoveries of a sweep. A report says so beside their times. */
export class RecoveryContext {
  /** For each entry under which incidents are listed, the other entries whose faults were active in them. */
  readonly sharedWith = new Map<string, Set<string>>();
  /** The entries with a recovery during which the service was seen to be slow. */
  readonly withSlowRecovery = new Set<string>();
  /** Whether clients evidently waited while no fault was active. */
  hasBackgroundStall = false;

  add(run: RunResult): void {
    this.addOverlaps(run);
    this.addSlowRecoveries(run);
    this.hasBackgroundStall ||= (run.caveats ?? []).some(({ kind, isEvident }) => kind === 'background' && isEvident);
  }

  private addSlowRecoveries({ caveats = [], faults, metrics }: RunResult): void {
    const slow = caveats.filter(({ kind }) => kind === 'slow-service');
    for (const { fault, period } of metrics[RECOVERY_TIME] ?? []) {
      // The samples in older reports have no period.
      const isDuringRecovery = (caveat: Caveat): boolean =>
        period === undefined
          ? caveat.fault === fault
          : caveat.fromUs < period.untilUs && period.fromUs < caveat.fromUs + caveat.lengthUs;
      if (!slow.some(isDuringRecovery)) continue;
      const entry = faults.find(({ id }) => id === fault)?.entry;
      if (entry !== undefined) this.withSlowRecovery.add(entry);
    }
  }

  private addOverlaps({ caveats = [], faults }: RunResult): void {
    const overlaps = caveats.filter(({ otherFault }) => otherFault !== undefined);
    if (overlaps.length === 0) return;
    const entries = new Map<unknown, string>(faults.map(({ id, entry }) => [id, entry]));
    for (const { fault, otherFault } of overlaps) {
      const [main, other] = [entries.get(fault), entries.get(otherFault)];
      if (main !== undefined && other !== undefined && main !== other)
        this.sharedWith.getOrInsertComputed(main, () => new Set()).add(other);
    }
  }
}
