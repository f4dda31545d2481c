// Finds the other faults that were active in the periods that a report lists under one fault.

import { describeFault } from '../../faults/describe-fault.ts';
import { disrupts } from '../../faults/traits.ts';
import type { Metric } from '../../metrics/metric.ts';
import { firstStartingFrom, type Period } from '../../metrics/timeline/periods.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { isHarmful, periodOf } from '../active-faults.ts';
import type { FaultEpisode, RunResult } from '../run-result.ts';

/** The number of episodes of one fault entry whose figures also cover another entry of some kind. */
export interface Overlap {
  /** A measured time began during the other fault, before its own fault did. */
  before: number;
  /** The other fault was active during a measured time, such as a recovery. */
  times: number;
  /** It was active during the fault itself, which the rates cover. */
  rates: number;
  /** It was active in the periods that the two cover together. */
  both: number;
}

/**
 * Scripted entries are of one kind if a report cannot tell them apart, and a kind is named by its first entry that
 * had an effect. Counting pairs of entries instead would take quadratic time for a generated list of faults.
 */
export class Overlaps {
  private readonly byEntry = new Map<string, Map<string, Overlap>>();
  private readonly timeMetrics: readonly string[];
  private readonly descriptions: ReadonlyMap<string, string>;
  private readonly kinds = new Map<string, string>();

  constructor(metrics: readonly Metric[], scripted: Scenario['faults'] = []) {
    this.timeMetrics = metrics.filter(({ afterFault }) => afterFault !== undefined).map(({ name }) => name);
    this.descriptions = new Map(scripted.map((entry) => [entry.path, `${describeFault(entry)} ${disrupts(entry)}`]));
  }

  /** The overlaps of an entry, by the kind of the other entry. */
  of(entry: string): ReadonlyMap<string, Overlap> {
    return this.byEntry.get(entry) ?? new Map();
  }

  add({ faults, metrics }: RunResult): void {
    const harmful = faults.filter(isHarmful);
    if (harmful.every(({ entry }) => entry === harmful[0]!.entry)) return;
    const byKind = Map.groupBy(harmful, ({ entry }) => this.kindOf(entry));
    const activities = [...byKind].map(([kind, episodes]) => [kind, new Activity(episodes)] as const);
    const samples = this.timeMetrics.flatMap((name) => metrics[name] ?? []);
    const samplesByFault = Map.groupBy(samples, ({ fault }) => fault);
    for (const episode of harmful) {
      const own = periodOf(episode);
      // A fault that was never detected has a sample without a period.
      const times = (samplesByFault.get(episode.id) ?? []).map(({ period }) => period ?? own);
      const earlier = times.filter(({ fromUs }) => fromUs < own.fromUs);
      for (const [kind, activity] of activities) {
        const meets = (period: Period) => activity.hasOtherEntry(period, episode.entry);
        const isInTimes = times.some(meets);
        const isInFault = meets(own);
        if (!(isInTimes || isInFault)) continue;
        const overlaps = this.byEntry.getOrInsertComputed(episode.entry, () => new Map<string, Overlap>());
        const overlap = overlaps.getOrInsertComputed(kind, () => ({ before: 0, times: 0, rates: 0, both: 0 }));
        overlap.both += 1;
        if (isInTimes) overlap.times += 1;
        if (isInFault) overlap.rates += 1;
        if (earlier.some(({ fromUs }) => meets({ fromUs, untilUs: own.fromUs }))) overlap.before += 1;
      }
    }
  }

  private kindOf(entry: string): string {
    return this.kinds.getOrInsert(this.descriptions.get(entry) ?? entry, entry);
  }
}

interface ActivePeriod extends Period {
  readonly entry: string;
}

/** Says in logarithmic time whether any of some episodes was active in a period. */
class Activity {
  private readonly periods: readonly ActivePeriod[];
  /** For each period: of those up to it, the one that ends last, and the one of another entry that ends last. */
  private readonly lastToEnd: (readonly ActivePeriod[])[] = [];

  /** @param episodes sorted by their start */
  constructor(episodes: readonly FaultEpisode[]) {
    this.periods = episodes.map((episode) => ({ ...periodOf(episode), entry: episode.entry }));
    for (const period of this.periods) {
      const candidates = [...(this.lastToEnd.at(-1) ?? []), period];
      const [last, ...rest] = candidates.sort((a, b) => (a.untilUs < b.untilUs ? 1 : -1));
      this.lastToEnd.push([last!, ...rest.filter(({ entry }) => entry !== last!.entry).slice(0, 1)]);
    }
  }

  hasOtherEntry({ fromUs, untilUs }: Period, ownEntry: string): boolean {
    const started = firstStartingFrom(this.periods, untilUs);
    return started > 0 && this.lastToEnd[started - 1]!.some((each) => each.entry !== ownEntry && each.untilUs > fromUs);
  }
}
