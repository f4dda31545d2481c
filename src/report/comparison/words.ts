import type { Comparison, MetricComparison, ScenarioComparison } from '../../jobs/compare/result.js';
import { displayLabel } from '../../text/names.js';
import { figure } from '../quantities.js';
import { plural, printable } from '../terminal/text.js';

// This module defines the wording that all comparison reports share.

export const COLUMNS = ['before', 'after', 'change', 'interval'] as const;

const outcomes = { unchanged: '', better: 'better', worse: 'tolerated', regression: 'REGRESSION' } as const;

/** Formats a summary, such as `2 regressions in 1 scenario; 1 scenario not compared`. */
export function summaryOf({ scenarios }: Comparison): string {
  const withRemark = (wanted: string) =>
    scenarios.filter(({ remarks }) => remarks.some(({ severity }) => severity === wanted)).length;
  const regressions = scenarios.flatMap(regressionsOf).length;
  const [failures, open] = [withRemark('fail'), withRemark('inconclusive')];
  const parts = [
    ...(failures === 0 ? [] : [plural(failures, 'new failure')]),
    ...(regressions === 0 ? [] : [plural(regressions, 'regression')]),
    ...(open === 0 ? [] : [`${open} inconclusive`]),
  ];
  const worse = scenarios.flatMap(({ worseSeeds = [] }) => worseSeeds).length;
  const tail = worse === 0 ? '' : `; ${plural(worse, 'seed')} much worse`;
  return `${plural(scenarios.length, 'scenario')} against the baseline: ${parts.join(', ') || 'no regression'}${tail}`;
}

export function legendOf({ confidence, tests }: Comparison): string {
  const intervals = `${Math.round(confidence * 100)} % confidence, corrected for ${plural(tests, 'test')}`;
  return (
    "Each value is the mean over all seeds. Durations use the geometric mean, unless a seed's value is 0. " +
    `Intervals: ${intervals}. Metrics without a significant change are omitted.`
  );
}

export function labelOfCompared({ name, variant }: ScenarioComparison): string {
  return printable(variant === null ? name : `${name}[${variant}]`);
}

/** Formats the scope of a comparison, such as `pass → fail, 100 seeds, paired`. */
export function scopeOf({ before, after, metrics }: ScenarioComparison): string {
  const verdicts = `${before?.verdict ?? 'absent'} → ${after?.verdict ?? 'absent'}`;
  const { seeds } = (after ?? before)!;
  const earlier = before !== null && before.seeds !== seeds ? `${before.seeds} → ` : '';
  return `${verdicts}, ${earlier}${plural(seeds, 'seed')}${metrics.some(({ isPaired }) => isPaired) ? ', paired' : ''}`;
}

/** Returns the metrics with a significant change, which are the rows of a scenario's table. */
export function changedOf({ metrics }: ScenarioComparison): readonly MetricComparison[] {
  return metrics.filter(({ outcome }) => outcome !== 'unchanged');
}

export function hasTable(scenario: ScenarioComparison): boolean {
  return changedOf(scenario).length > 0;
}

export function nameOf({ name }: MetricComparison): string {
  return printable(displayLabel(name));
}

/** Returns one table cell for each entry of `COLUMNS`, followed by a cell for the outcome. */
export function cellsOf(metric: MetricComparison): readonly [string, string, string, string, string] {
  const { before, after, unit, change, outcome } = metric;
  const amount = (value: number) => {
    const percent = Math.abs(value) * 100;
    const size =
      before === 0 ? figure(Math.abs(value), unit) : `${percent.toFixed(percent < 1 ? 2 : percent < 100 ? 1 : 0)}%`;
    return `${value < 0 ? '-' : '+'}${size}`;
  };
  return [
    figure(before, unit),
    figure(after, unit),
    outcome === 'unchanged' ? '~' : amount(change.estimate),
    change.low === change.high ? '' : `[${amount(change.low)}, ${amount(change.high)}]`,
    outcomes[outcome],
  ];
}

/** Returns a line such as `worst seed 17: recovery-time 301 ms → 912 ms`, and the command that replays that seed. */
export function worstSeedLines(metric: MetricComparison): readonly string[] {
  if (metric.worstSeed === null) return [];
  const { seed, before, after, replay } = metric.worstSeed;
  const earlier = before === null ? '' : `${figure(before, metric.unit)} → `;
  return [`Worst seed ${seed}: ${nameOf(metric)} ${earlier}${figure(after, metric.unit)}`, `Reproduce: ${replay}`];
}

/** Describes the worst seed of the scenario's largest regression. */
export function worstSeedOf(scenario: ScenarioComparison): readonly string[] {
  const [largest] = regressionsOf(scenario).toSorted(
    (a, b) => Math.abs(b.change.estimate) - Math.abs(a.change.estimate),
  );
  return largest === undefined ? [] : worstSeedLines(largest);
}

function regressionsOf({ metrics }: ScenarioComparison): readonly MetricComparison[] {
  return metrics.filter(({ outcome }) => outcome === 'regression');
}
