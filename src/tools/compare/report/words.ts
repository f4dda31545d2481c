import { asInvoked } from '../../../core/base/text/commands.ts';
import { displayLabel } from '../../../core/base/text/names.ts';
import { changeSize, distinctFigures, figure, share } from '../../../core/base/text/quantities.ts';
import { LOST_WRITES } from '../../../core/metrics/availability/lost-writes.ts';
import { rankingOf } from '../../../core/metrics/metric.ts';
import { metricsOf } from '../../../core/metrics/registry.ts';
import { seedsInWords } from '../../../operations/jobs/seeds/seeds.ts';
import type { Comparison, MetricComparison, ScenarioComparison } from '../../../report/results/comparison.ts';
import { plural, printable } from '../../../report/terminal/text.ts';
import { TOLERANCE_MARGIN } from '../tolerance.ts';

// This module defines the wording that all comparison reports share.

export const COLUMNS = ['before', 'after', 'change', 'interval'] as const;

const outcomes = { unchanged: '', better: 'better', worse: 'tolerated', regression: 'REGRESSION' } as const;
const doubts = { undecided: 'needs more seeds', 'within-noise': 'within noise' } as const;

const WORST_FIRST: readonly MetricComparison['outcome'][] = ['regression', 'worse', 'better'];
const RELATED = { regression: 'also regressed', worse: 'worse, but tolerated', better: 'better' } as const;
const CORRECTNESS = ['failing-seeds', 'known-seeds', LOST_WRITES];

export const MUCH_WORSE = 'much worse than any seed of the baseline';

export const ACCEPT =
  'If the change is intended, or a scenario was renamed, skipped or removed, record a new baseline:';

/** Formats a summary, such as `3 scenarios against the baseline: 1 regression`. It counts scenarios, not metrics. */
export function summaryOf({ scenarios }: Comparison): string {
  const withRemark = (wanted: string) =>
    scenarios.filter(({ remarks }) => remarks.some(({ severity }) => severity === wanted)).length;
  const regressions = scenarios.filter((each) => regressionsOf(each).length > 0).length;
  const failures = withRemark('fail');
  const open = scenarios.filter(({ verdict }) => verdict === 'inconclusive').length;
  const parts = [
    ...(failures === 0 ? [] : [plural(failures, 'new failure')]),
    ...(regressions === 0 ? [] : [plural(regressions, 'regression')]),
    ...(open === 0 ? [] : [`${open} inconclusive`]),
  ];
  const worse = scenarios.flatMap(({ worseSeeds = [] }) => worseSeeds).length;
  const added = scenarios.filter(({ before }) => before === null).length;
  const findings = [
    parts.join(', ') || 'no regression',
    ...(worse === 0 ? [] : [`${plural(worse, 'seed')} much worse`]),
    ...(added === 0 ? [] : [`${added} not in the baseline`]),
  ];
  return `${plural(scenarios.length, 'scenario')} against the baseline: ${findings.join('; ')}`;
}

export function legendOf({ confidence, tests }: Comparison): string {
  const values = "Each value is the mean over all seeds. Durations use the geometric mean, unless a seed's value is 0.";
  // Nothing is tested if there are too few seeds, or if the runs are identical.
  if (tests === 0) return values;
  const intervals = `${share(confidence)} confidence, corrected for ${plural(tests, 'test')}`;
  return `${values} Intervals: ${intervals}. The other metrics that were compared have no significant change.`;
}

export function labelOfCompared({ name, variant }: ScenarioComparison): string {
  return printable(variant === null ? name : `${name}[${variant}]`);
}

/** Formats the scope of a comparison, such as `pass → fail, 100 seeds, paired`. */
export function scopeOf({ before, after, metrics, furtherSeeds }: ScenarioComparison): string {
  // Beside a regression, `pass → pass` would read as a second verdict.
  const passesBoth = before?.verdict === 'pass' && after?.verdict === 'pass';
  const verdicts = passesBoth ? '' : `${before?.verdict ?? 'absent'} → ${after?.verdict ?? 'absent'}, `;
  const { seeds } = (after ?? before)!;
  const earlier = before !== null && before.seeds !== seeds ? `${before.seeds} → ` : '';
  const paired = metrics.some(({ isPaired }) => isPaired) ? ', paired' : '';
  const further = furtherSeeds === undefined ? '' : `, and ${plural(furtherSeeds, 'further seed')}`;
  return `${verdicts}${earlier}${plural(seeds, 'seed')}${paired}${further}`;
}

/** Returns the metrics with a significant change, starting with the one that matters most. */
export function changedOf({ metrics }: ScenarioComparison): readonly MetricComparison[] {
  const severity = ({ outcome }: MetricComparison) => WORST_FIRST.indexOf(outcome);
  return metrics
    .filter(({ outcome }) => outcome !== 'unchanged')
    .sort(
      (a, b) =>
        severity(a) - severity(b) || rankOf(a) - rankOf(b) || a.name.split('.').length - b.name.split('.').length,
    );
}

/** Returns the important figures that seem worse than their tolerance allows, but whose change is not significant. */
export function undecidedOf({ metrics }: ScenarioComparison): readonly MetricComparison[] {
  return metrics.filter(({ doubt }) => doubt !== undefined).sort((a, b) => rankOf(a) - rankOf(b));
}

/** Wrong results come first, and then the figures in the order that other reports use. A part ranks as its metric does. */
function rankOf({ name }: MetricComparison): number {
  const whole = name.split('.')[0]!;
  if (CORRECTNESS.includes(whole)) return CORRECTNESS.indexOf(whole) - CORRECTNESS.length;
  return rankingOf(metricsOf({}).find((each) => each.name === whole)).rank;
}

/** Returns the most important change, or nothing if no metric has changed. */
export function mainChangeOf(scenario: ScenarioComparison): readonly MetricComparison[] {
  return changedOf(scenario).slice(0, 1);
}

/** Lists the changes other than the main one, in lines such as `also regressed: failover-time +25.6%, …`. */
export function relatedLines(scenario: ScenarioComparison): readonly string[] {
  const related = changedOf(scenario).slice(1);
  return Object.entries(RELATED).flatMap(([outcome, label]) => {
    const changes = related
      .filter((each) => each.outcome === outcome)
      .map((each) => `${nameOf(each)} ${cellsOf(each)[2]}`);
    return changes.length === 0 ? [] : [`${label}: ${changes.join(', ')}`];
  });
}

/** The main reason for a scenario's verdict, such as `recovery-time regressed: 301 ms → 412 ms (+36.9%)`. */
export function reasonOf(scenario: ScenarioComparison): string {
  const deciding = scenario.remarks.find(({ severity }) => severity === scenario.verdict);
  if (deciding !== undefined) return deciding.message;
  const [main] = regressionsOf(scenario);
  if (main === undefined) return 'no regression';
  const [before, after, change] = cellsOf(main);
  return `${nameOf(main)} regressed: ${before} → ${after}${main.before === 0 ? '' : ` (${change})`}`;
}

export function hasTable(scenario: ScenarioComparison): boolean {
  return changedOf(scenario).length + undecidedOf(scenario).length > 0;
}

export function nameOf({ name }: MetricComparison): string {
  return printable(displayLabel(name));
}

/** Returns one table cell for each entry of `COLUMNS`, followed by a cell for the outcome. */
export function cellsOf(metric: MetricComparison): readonly [string, string, string, string, string] {
  const { before, after, unit, change, tolerance, outcome, doubt } = metric;
  const isShown = outcome !== 'unchanged' || doubt !== undefined;
  const means = isShown ? distinctFigures(before, after, unit) : ([figure(before, unit), figure(after, unit)] as const);
  // A tolerated change may exceed the tolerance by a rounding error, which must not be shown.
  const isAtTolerance = outcome === 'worse' && Math.abs(Math.abs(change.estimate) - tolerance) <= TOLERANCE_MARGIN;
  const estimate = isAtTolerance ? Math.sign(change.estimate) * tolerance : change.estimate;
  const amount = (value: number) => {
    const size = before === 0 ? figure(Math.abs(value), unit) : changeSize(value, tolerance);
    return `${value < 0 ? '-' : '+'}${size}`;
  };
  return [
    ...means,
    isShown ? amount(estimate) : '~',
    change.low === change.high ? '' : `[${amount(change.low)}, ${amount(change.high)}]`,
    doubt === undefined ? outcomes[outcome] : doubts[doubt],
  ];
}

/** Returns a line such as `worst seed 17: recovery-time 301 ms → 912 ms`, and the command that replays that seed. */
export function worstSeedLines(metric: MetricComparison): readonly string[] {
  if (metric.worstSeed === null) return [];
  const { seed, before, after, replay } = metric.worstSeed;
  const earlier = before === null ? '' : `${figure(before, metric.unit)} → `;
  return [
    `Worst seed ${seed}: ${nameOf(metric)} ${earlier}${figure(after, metric.unit)}`,
    `Reproduce: ${asInvoked(replay)}`,
  ];
}

/** Describes the worst seed of the scenario's main regression, and names the much worse seeds if no remark does. */
export function worstSeedOf(scenario: ScenarioComparison): readonly string[] {
  const [main] = regressionsOf(scenario);
  if (main === undefined) return [];
  const { worseSeeds = [], remarks } = scenario;
  const areNamed = worseSeeds.length === 0 || remarks.some(({ message }) => message.includes(MUCH_WORSE));
  const seeds = seedsInWords(worseSeeds.toSorted((a, b) => a - b));
  return [...worstSeedLines(main), ...(areNamed ? [] : [`Seeds that are ${MUCH_WORSE}: ${seeds}`])];
}

export function regressionsOf(scenario: ScenarioComparison): readonly MetricComparison[] {
  return changedOf(scenario).filter(({ outcome }) => outcome === 'regression');
}
