import type { Moment } from './trace.ts';

/** A period includes its start, but not its end. `endUs` is Infinity if it never ends. */
export interface Period extends Moment {
  readonly endUs: number;
}

export function includes(period: Period, timeUs: number): boolean {
  return period.timeUs <= timeUs && timeUs < period.endUs;
}

/** A fault acts on the events that follow its start in the trace, but on no event at the instant of its end. */
export function actsAt(period: Period, moment: Moment): boolean {
  return period.place < moment.place && moment.timeUs < period.endUs;
}

/** Whether a period shares an instant with an interval, counting the ends of both. */
export function touches(period: Period, fromUs: number, toUs: number): boolean {
  return period.timeUs <= toUs && fromUs <= period.endUs;
}

export function isBetween(moment: Moment, earlier: Moment, later: Moment): boolean {
  return earlier.place < moment.place && moment.place < later.place;
}

/** Returns the first time from `timeUs` on that none of the periods includes. */
export function firstOutside(periods: readonly Period[], timeUs: number): number {
  const current = periods.find((period) => includes(period, timeUs));
  return current === undefined ? timeUs : firstOutside(periods, current.endUs);
}

/** The speed of a clock or a link, which depends on the periods that are active. */
export class Speed<P extends Period = Period> {
  private readonly steps: readonly { fromUs: number; toUs: number; speed: number }[];

  constructor(periods: readonly P[], speedDuring: (active: readonly P[]) => number) {
    const edges = new Set([0, ...periods.flatMap(({ timeUs, endUs }) => [timeUs, endUs])]);
    const starts = [...edges].filter(Number.isFinite).sort((a, b) => a - b);
    this.steps = starts.map((fromUs, index) => ({
      fromUs,
      toUs: starts[index + 1] ?? Infinity,
      speed: speedDuring(periods.filter((period) => includes(period, fromUs))),
    }));
  }

  /** Returns the progress that is made in an interval. */
  progress(fromUs: number, toUs: number): number {
    let total = 0;
    for (const step of this.steps) {
      const durationUs = Math.min(toUs, step.toUs) - Math.max(fromUs, step.fromUs);
      if (durationUs > 0) total += durationUs * step.speed;
    }
    return total;
  }

  /** Returns the time at which the progress since `fromUs` reaches `goal`. */
  finish(fromUs: number, goal: number): number {
    let left = goal;
    for (const step of this.steps) {
      if (step.toUs <= fromUs) continue;
      const startUs = Math.max(fromUs, step.fromUs);
      const finishUs = startUs + left / step.speed;
      if (finishUs <= step.toUs) return finishUs;
      left -= (step.toUs - startUs) * step.speed;
    }
    return Infinity;
  }
}
