import type { Unit } from '../../core/base/text/quantities.ts';
import { RECOVERY_TIME } from '../../core/metrics/availability/outage-metrics.ts';
import { suggestName } from '../../core/options/synonyms.ts';
import { TOLERANCE } from '../../core/options/tolerance.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { MetricComparison } from '../../report/results/comparison.ts';
import { FAILING_SEEDS, INTERRUPTED, KNOWN_SEEDS, NOT_REACHED, SLOW_SEEDS } from './series.ts';

/** Returns the allowed regression of a metric, as a fraction of its baseline value. */
export type Tolerance = (metric: string) => number;

const DEFAULT = 0.1;

/**
 * Parses `--tolerance 10%` and `--tolerance METRIC=25%`. A metric's tolerance also applies to its parts, such as
 * `recovery-time.leader`.
 *
 * @param metrics the names that may be used
 */
export function parseTolerance(texts: readonly string[], metrics: readonly string[]): Tolerance {
  const known = [
    ...metrics,
    ...metrics.flatMap((name) => [name + NOT_REACHED, name + SLOW_SEEDS]),
    RECOVERY_TIME + INTERRUPTED,
    FAILING_SEEDS,
    KNOWN_SEEDS,
  ];
  const byName = new Map<string | undefined, number>();
  for (const text of texts) {
    const match = TOLERANCE.exec(text);
    if (match === null) {
      throw new UsageError(
        `--tolerance takes a percentage or METRIC=PERCENTAGE, not '${text}'.`,
        'For example: --tolerance 10% --tolerance failover-time=5%',
      );
    }
    const [, name, percent] = match;
    if (name !== undefined && !known.includes(name)) {
      const meant = suggestName(name, metrics);
      const hint = meant === null ? 'See splitbrain list metrics.' : `Did you mean '${meant}'?`;
      throw new UsageError(`--tolerance: unknown metric '${name}'.`, hint);
    }
    byName.set(name, Number(percent) / 100);
  }
  const of: Tolerance = (metric) => {
    const dot = metric.lastIndexOf('.');
    return byName.get(metric) ?? (dot < 0 ? (byName.get(undefined) ?? DEFAULT) : of(metric.slice(0, dot)));
  };
  return of;
}

/** Prevents a rounding error from pushing a change that equals the tolerance over the limit. */
export const TOLERANCE_MARGIN = 1e-12;

/** True if the estimate of a change is worse than the tolerance allows, whether or not the change is significant. */
export function exceedsTolerance(
  metric: Pick<MetricComparison, 'unit' | 'moreIsBetter' | 'before' | 'change' | 'tolerance'>,
): boolean {
  const { moreIsBetter, before, change, tolerance } = metric;
  const worsening = moreIsBetter ? -change.estimate : change.estimate;
  if (before === 0) return worsening > 0;
  // For a success rate, the tolerance applies to the error rate. Otherwise, a drop from 100% to 91% would be within a
  // tolerance of 10%.
  const allowed = isSuccessRate(metric) ? (tolerance * (1 - before)) / before : tolerance;
  return worsening > allowed + TOLERANCE_MARGIN;
}

/** The tolerance of such a metric applies to its error rate. */
export function isSuccessRate({
  unit,
  moreIsBetter,
}: {
  readonly unit: Unit;
  readonly moreIsBetter: boolean;
}): boolean {
  return unit === 'share' && moreIsBetter;
}
