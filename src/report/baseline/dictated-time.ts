// A time that spans a fault consists of the fault's length, which the scenario dictates, and the time that the system
// needs. A tolerance applies only to the second part.
import { mayIncludeFault } from '../../core/metrics/laws.ts';
import { mean } from '../../core/metrics/statistics/difference.ts';
import type { ReportedRun, ReportedScenario } from '../results/reported-scenario.ts';

/** A wait begins with the first request that meets the fault, so it may be this fraction of the fault's length. */
const NEARLY_ALL = 0.9;

/** Without this minimum, a value that equals the length of its fault could not change by a microsecond. */
const LEAST_OWN_FRACTION = 0.001;

/** Converts a tolerance for the time that the system needs to one for the whole value. */
export function toleranceOfWhole(tolerance: number, dictated: number): number {
  return tolerance * Math.max(LEAST_OWN_FRACTION, 1 - dictated);
}

/** Returns the fraction of a metric's value that the lengths of the faults account for, averaged over the seeds. */
export function dictatedFraction(metric: string, { runs }: Pick<ReportedScenario, 'runs'>): number {
  if (!mayIncludeFault(metric)) return 0;
  const fractions = runs.flatMap((run) => fractionIn(metric, run) ?? []);
  // A seed that finishes while its faults are active has the fraction 0, so only that seed keeps the full tolerance.
  return fractions.length === 0 ? 0 : mean(fractions);
}

function fractionIn(metric: string, { samples, faultLengths }: ReportedRun): number | null {
  let total = 0;
  let dictated = 0;
  for (const [index, value] of (samples[metric] ?? []).entries()) {
    if (value === null) continue;
    const spanned = (faultLengths?.(metric, index) ?? []).filter((length) => NEARLY_ALL * length <= value);
    total += value;
    // The system also decides by how much a wait is shorter than its fault.
    const own = Math.abs(value - Math.max(0, ...spanned));
    dictated += value - own;
  }
  return total === 0 ? null : dictated / total;
}
