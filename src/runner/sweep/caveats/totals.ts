import { entryOf } from '../../../collections/maps.js';
import { RECOVERY_TIME, RECOVERY_TIMES, UNAVAILABILITY } from '../../../metrics/availability/outage-metrics.js';
import { CAVEAT_KINDS, type Caveat, type CaveatKind } from '../../../metrics/caveats/caveat.js';
import { SampleCounts } from '../../../metrics/statistics/sample-counts.js';
import { faultsDuring } from '../../active-faults.js';
import type { RunResult } from '../../run-result.js';

/** The metrics whose samples each kind of caveat can put in doubt. */
const QUALIFIED: Readonly<Record<CaveatKind, readonly string[]>> = {
  'still-failing': RECOVERY_TIMES,
  'slow-service': [RECOVERY_TIME],
  overlap: [],
  'few-clients': [],
  'several-outages': [RECOVERY_TIME],
  background: [RECOVERY_TIME, UNAVAILABILITY],
  'rare-requests': [RECOVERY_TIME],
};

export interface CaveatExample {
  readonly caveat: Caveat;
  readonly seed: number;
  /** The entry of the scenario that injected the caveat's fault, unless another was active in its period too. */
  readonly entry: string | undefined;
}

function soleEntryOf({ fault, fromUs, lengthUs }: Caveat, faults: RunResult['faults']): string | undefined {
  const own = faults.find(({ id }) => id === fault)?.entry;
  const active = faultsDuring({ fromUs, untilUs: fromUs + lengthUs }, faults);
  return active.every(({ entry }) => entry === own) ? own : undefined;
}

/** The caveats of one kind in a sweep. */
export class CaveatTally {
  readonly lengths = new SampleCounts();
  longest: CaveatExample | null = null;
  longestEvident: CaveatExample | null = null;
  /** By metric, its samples if each were as long as its evident caveats. */
  readonly reread = new Map<string, SampleCounts>();

  add(own: readonly Caveat[], { seed, faults, metrics }: RunResult, kind: CaveatKind): void {
    const evidentUs = new Map<number | null, number>();
    for (const caveat of own) {
      const { fault, lengthUs, isEvident } = caveat;
      const exceeds = (other: CaveatExample | null) => other === null || lengthUs > other.caveat.lengthUs;
      const example = () => ({ caveat, seed, entry: soleEntryOf(caveat, faults) });
      this.lengths.add(lengthUs);
      if (exceeds(this.longest)) this.longest = example();
      if (isEvident && exceeds(this.longestEvident)) this.longestEvident = example();
      if (isEvident) evidentUs.set(fault, Math.max(lengthUs, evidentUs.get(fault) ?? 0));
    }
    for (const metric of QUALIFIED[kind]) {
      for (const { value, fault } of metrics[metric] ?? []) {
        const counts = entryOf(this.reread, metric, () => new SampleCounts());
        counts.add(value === null ? null : Math.max(value, evidentUs.get(fault) ?? 0));
      }
    }
  }
}

export class CaveatTotals {
  private readonly tallies = new Map<CaveatKind, CaveatTally>();
  /** For each entry under which incidents are listed, the other entries whose faults were active in them. */
  readonly sharedWith = new Map<string, Set<string>>();
  /** The entries with a recovery during which the service was seen to be slow. */
  readonly withSlowRecovery = new Set<string>();

  of(kind: CaveatKind): CaveatTally {
    return entryOf(this.tallies, kind, () => new CaveatTally());
  }

  add(run: RunResult): void {
    this.addOverlaps(run);
    this.addSlowRecoveries(run);
    for (const kind of CAVEAT_KINDS) {
      const own = (run.caveats ?? []).filter((caveat) => caveat.kind === kind);
      this.of(kind).add(own, run, kind);
    }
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
        entryOf(this.sharedWith, main, () => new Set()).add(other);
    }
  }
}
