// Finds the other faults that were active in the periods that a report lists under one fault.

import { entryOf, groupBy } from '../../../collections/maps.js';
import type { Metric } from '../../../metrics/metric.js';
import { merged, overlapping, type Period } from '../../../metrics/timeline/periods.js';
import { isHarmful, periodOf } from '../../active-faults.js';
import type { RunResult } from '../../run-result.js';

/** The number of episodes of one fault entry whose figures also cover another entry. */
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

export class Overlaps {
  private readonly byEntry = new Map<string, Map<string, Overlap>>();
  private readonly timeMetrics: readonly string[];

  constructor(metrics: readonly Metric[]) {
    this.timeMetrics = metrics.filter(({ afterFault }) => afterFault !== undefined).map(({ name }) => name);
  }

  /** The overlaps of an entry, by the other entry. */
  of(entry: string): ReadonlyMap<string, Overlap> {
    return this.byEntry.get(entry) ?? new Map();
  }

  add({ faults, metrics }: RunResult): void {
    const harmful = faults.filter(isHarmful);
    const active = [...groupBy(harmful, ({ entry }) => entry)].map(([entry, episodes]) => ({
      entry,
      periods: merged(episodes.map(periodOf)),
    }));
    if (active.length < 2) return;
    const samples = this.timeMetrics.flatMap((name) => metrics[name] ?? []);
    const samplesByFault = groupBy(samples, ({ fault }) => fault);
    for (const episode of harmful) {
      const own = periodOf(episode);
      // A fault that was never detected has a sample without a period.
      const times = (samplesByFault.get(episode.id) ?? []).map(({ period }) => period ?? own);
      const earlier = times.filter(({ fromUs }) => fromUs < own.fromUs);
      for (const { entry, periods } of active) {
        const meets = ({ fromUs, untilUs }: Period) => overlapping(periods, fromUs, untilUs).length > 0;
        const isInTimes = times.some(meets);
        const isInFault = meets(own);
        if (entry === episode.entry || !(isInTimes || isInFault)) continue;
        const overlaps = entryOf(this.byEntry, episode.entry, () => new Map<string, Overlap>());
        const overlap = entryOf(overlaps, entry, () => ({ before: 0, times: 0, rates: 0, both: 0 }));
        overlap.both += 1;
        if (isInTimes) overlap.times += 1;
        if (isInFault) overlap.rates += 1;
        if (earlier.some(({ fromUs }) => meets({ fromUs, untilUs: own.fromUs }))) overlap.before += 1;
      }
    }
  }
}
