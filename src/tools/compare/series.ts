import { isSameIfUnmasked } from '../../core/base/text/secrets.ts';
import { isLatency, LATENCY } from '../../core/metrics/availability/operation-latency.ts';
import { RECOVERY_TIME } from '../../core/metrics/availability/outage-metrics.ts';
import { metricsOf } from '../../core/metrics/registry.ts';
import { mean } from '../../core/metrics/statistics/difference.ts';
import type { Unit } from '../../core/metrics/statistics/statistics.ts';
import { abortReasons } from '../../protocols/commit/shared/abort-reasons.ts';
import { dictatedFraction } from '../../report/baseline/dictated-time.ts';
import { summaryIn } from '../../report/baseline/reported-run.ts';
import type { ReportedRun, ReportedScenario, SampleSummary } from '../../report/results/reported-scenario.ts';
import { agreementOn, followsItsBound, isUpgrade } from './definitions.ts';

/** Two sets of independent values, each keyed by seed. */
export interface Series {
  readonly name: string;
  readonly unit: Unit;
  readonly moreIsBetter: boolean;
  readonly before: ReadonlyMap<number, number>;
  readonly after: ReadonlyMap<number, number>;
  /** The fraction of the baseline's value that the scenario dictates. */
  readonly dictated?: number;
  /** True if the definitions differ slightly, so that a better value shows no improvement. */
  readonly isRedefined?: boolean;
  /** True if `before` may have too few values to estimate a variance of its own, compared with `after`. */
  readonly isPooled?: boolean;
}

/** The minimum number of seeds needed for a comparison. */
export const LEAST_SEEDS = 10;
export const FAILING_SEEDS = 'failing-seeds';
export const KNOWN_SEEDS = 'known-seeds';
export const SLOW_SEEDS = '.slow-seeds';
export const INTERRUPTED = '.interrupted';
export const NOT_REACHED = '.not-reached';

/** A reason why metrics were not compared. */
export interface Skipped {
  readonly reason: string;
  /** Null if the metrics are known not to have changed, or show no sign of a regression. */
  readonly remedy: string | null;
  readonly names: string[];
}

const NEW_BASELINE = 'Record a new baseline';
const STEADY = `fewer than ${LEAST_SEEDS} seeds have a value, and their change is within the noise or the tolerance`;

const BREAKDOWNS: ReadonlySet<string> = new Set(
  metricsOf({ metrics: [abortReasons] }).flatMap(({ name, isBreakdown }) => (isBreakdown ? [name] : [])),
);

/**
 * Returns a scenario's comparable series, the metrics that only the baseline has measured, and the skipped metrics.
 * `rare` names those of the skipped metrics that have changed, but have too few values.
 */
export function seriesOf(before: ReportedScenario, after: ReportedScenario, isSteady = (_metric: string) => false) {
  const series: Series[] = [];
  const unmeasured: string[] = [];
  const skipped: Skipped[] = [];
  const rare: string[] = [];
  const isSame = hasEqualRuns(before, after, ({ hash }) => hash);
  const skip = (name: string, reason: string, advice: string | null) => {
    const remedy = isSame ? null : advice;
    const group = skipped.find((each) => each.reason === reason && each.remedy === remedy);
    if (group === undefined) skipped.push({ reason, remedy, names: [name] });
    else group.names.push(name);
  };
  const bySeed = (value: (run: ReportedRun) => number | null) => ({
    before: valuesOf(before, value),
    after: valuesOf(after, value),
  });
  const failing = bySeed(({ violated }) => Number(violated.length > 0));
  if (isEverPositive(failing)) series.push({ name: FAILING_SEEDS, unit: 'share', moreIsBetter: false, ...failing });
  for (const finding of new Set([...before.runs, ...after.runs].flatMap(({ known = [] }) => known))) {
    // Older reports name only the property.
    const property = after.runs.flatMap(({ causes = [] }) => causes).find(({ cause }) => cause === finding)?.property;
    const affected = bySeed(({ findings = [] }) =>
      Number(findings.some((each) => isSameIfUnmasked(each, finding) || each === property)),
    );
    series.push({ name: `${KNOWN_SEEDS}.${finding}`, unit: 'share', moreIsBetter: false, ...affected });
  }
  for (const [name, unit] of Object.entries({ ...before.units, ...after.units })) {
    // A part repeats its whole, and each further test widens all intervals.
    if (isLatency(name) && name !== LATENCY ? !isListed(name, after) : BREAKDOWNS.has(name)) continue;
    const moreIsBetter = after.moreIsBetter[name] ?? before.moreIsBetter[name];
    const agreement = (before.units[name] ?? unit) === unit ? agreementOn(name, before, after) : 'different';
    const isRedefined = agreement === 'close';
    const sampled = bySeed((run) => summaryIn(run, name).count || null);
    if (isUnknownToBaseline(name, before, after))
      skip(name, `the baseline is from splitbrain ${before.version}, which did not report them`, null);
    else if (agreement === 'different')
      skip(name, 'the definitions differ', isUpgrade(before, after) ? null : NEW_BASELINE);
    // The downtime itself is still compared, as `unavailability`.
    else if (followsItsBound(name, before, after)) skip(name, 'the limit of progress may have changed', null);
    else if (hasVanished(sampled, after) && !isSteady(name)) unmeasured.push(name);
    else if (moreIsBetter === undefined)
      skip(name, 'neither report says whether higher or lower values are better', NEW_BASELINE);
    else {
      const measured = bySeed((run) => summaryIn(run, name).mean);
      // The fraction of censored samples is compared too. Otherwise, a system that never recovers would have no
      // samples, and no regression would be detected.
      const censored = bySeed((run) => censoredFraction(summaryIn(run, name)));
      const hasCensored = isEverPositive(censored) && shortageIn(censored) === null;
      const short = shortageIn(measured);
      const dictated = before.dictated?.[name] ?? dictatedFraction(name, before);
      if (short === null) series.push({ name, unit, moreIsBetter, isRedefined, dictated, ...measured });
      else {
        const isCovered =
          hasCensored ||
          (isRedefined && sampled.before.size === 0) ||
          hasEqualRuns(before, after, (run) => JSON.stringify(summaryIn(run, name)));
        const remedy =
          sampled.before.size === 0 ? NEW_BASELINE : 'Record the baseline and the new report with more seeds';
        if (!isCovered) rare.push(name);
        if (!isCovered && isSteady(name)) skip(name, STEADY, null);
        else skip(name, `fewer than ${LEAST_SEEDS} seeds have a value in ${short}`, isCovered ? null : remedy);
      }
      if (hasCensored) series.push({ name: name + NOT_REACHED, unit: 'share', moreIsBetter, isRedefined, ...censored });
      if (name === RECOVERY_TIME && !isRedefined) series.push(...interruptionsOf(before, after));
    }
  }
  return { series, unmeasured, skipped, rare };
}

export function isListed(metric: string, { expectations }: ReportedScenario): boolean {
  return expectations.some(({ kind, name }) => kind === 'metric' && `${name}.`.startsWith(`${metric}.`));
}

/** Chance decides how many faults interrupt the service, and that noise can hide a change in those that do. */
function interruptionsOf(before: ReportedScenario, after: ReportedScenario): readonly Series[] {
  const timesOf = ({ samples }: ReportedRun) => (samples[RECOVERY_TIME] ?? []).filter((value) => value !== null);
  if (![...before.runs, ...after.runs].some((run) => timesOf(run).includes(0))) return [];
  const meanIn = (run: ReportedRun) => meanOf(timesOf(run).filter((value) => value > 0));
  const values = { before: valuesOf(before, meanIn), after: valuesOf(after, meanIn) };
  return shortageIn(values) === null
    ? [{ name: RECOVERY_TIME + INTERRUPTED, unit: 'ms', moreIsBetter: false, ...values }]
    : [];
}

/** Whether the baseline comes from another release, and has neither samples nor a definition of a metric. */
function isUnknownToBaseline(metric: string, before: ReportedScenario, after: ReportedScenario): boolean {
  return before.version !== after.version && !(metric in before.units) && !(metric in before.metricRevisions);
}

/** Whether the reports have enough seeds in common, and each of these seeds has the same key in both. */
function hasEqualRuns(
  before: ReportedScenario,
  after: ReportedScenario,
  keyOf: (run: ReportedRun) => string | undefined,
): boolean {
  const keys = new Map(before.runs.map((run) => [run.seed, keyOf(run)]));
  const paired = after.runs.filter(({ seed }) => keys.has(seed));
  return (
    paired.length >= LEAST_SEEDS && paired.every((run) => keyOf(run) !== undefined && keyOf(run) === keys.get(run.seed))
  );
}

/**
 * Returns true if the new report has too few values for a comparison, and the missing values are unlikely to be due to
 * chance.
 */
function hasVanished({ before, after }: Pick<Series, 'before' | 'after'>, { runs }: ReportedScenario): boolean {
  if (before.size >= LEAST_SEEDS) return after.size < LEAST_SEEDS;
  return after.size === 0 && runs.some(({ seed }) => before.has(seed));
}

export function valuesOf(
  { runs }: ReportedScenario,
  value: (run: ReportedRun) => number | null,
): ReadonlyMap<number, number> {
  const values = new Map<number, number>();
  for (const run of runs) {
    const found = value(run);
    if (found !== null) values.set(run.seed, found);
  }
  return values;
}

function censoredFraction({ count, censored }: SampleSummary): number | null {
  return count === 0 ? null : censored / count;
}

function meanOf(values: readonly number[]): number | null {
  return values.length === 0 ? null : mean(values);
}

function isEverPositive({ before, after }: Pick<Series, 'before' | 'after'>): boolean {
  return [...before.values(), ...after.values()].some((value) => value > 0);
}

function shortageIn({ before, after }: Pick<Series, 'before' | 'after'>): string | null {
  if (before.size < LEAST_SEEDS) return after.size < LEAST_SEEDS ? 'both reports' : 'the baseline';
  return after.size < LEAST_SEEDS ? 'the new report' : null;
}
