import { displayLabel } from '../../core/base/text/names.ts';
import { figure } from '../../core/base/text/quantities.ts';
import { isSameIfUnmasked, withoutSecrets } from '../../core/base/text/secrets.ts';
import { withoutNumbers } from '../../core/base/text/without-numbers.ts';
import { deniedWarnings } from '../../core/runner/facts/facts.ts';
import { table } from '../../core/verdicts/table.ts';
import { verdictOfFact, verdictOfSeverity, worstVerdict } from '../../core/verdicts/verdicts.ts';
import { seedsInWords } from '../../operations/jobs/seeds/seeds.ts';
import { replayCommand } from '../../report/reproduce.ts';
import type { Comparison, MetricComparison, ScenarioComparison } from '../../report/results/comparison.ts';
import type { ReportedCause, ReportedScenario } from '../../report/results/reported-scenario.ts';
import { plural } from '../../report/terminal/text.ts';
import { ALPHA, compareMetric, isNoisy, isTestable } from './compare-metric.ts';
import { doubtLevelOf, isImportant, withDoubt, withFurtherSeeds } from './doubts.ts';
import { isRepeated, isSteady } from './few-values.ts';
import { withPartsTolerated } from './parts.ts';
import { isWithinChance, RARE_LEVEL, type Reports, rareMetricsOf } from './rare-metrics.ts';
import { MUCH_WORSE } from './report/words.ts';
import { LEAST_SEEDS, type Skipped, SLOW_SEEDS, seriesOf } from './series.ts';
import { slowSeeds } from './slow-seeds.ts';
import type { Tolerance } from './tolerance.ts';
import { type WorseSeed, worseSeeds } from './worse-seeds.ts';

type Remark = ScenarioComparison['remarks'][number];
type ComparedFact =
  | 'regression'
  | 'not-compared'
  | 'undecided-change'
  | 'not-in-baseline'
  | 'failed-before'
  | 'slower-seed'
  | 'worse-seed'
  | 'no-longer-fails'
  | 'scenario-changed'
  | 'comparison-skipped';

/** The number of much worse seeds that get a remark of their own. */
const LISTED_SEEDS = 3;

/** The results of one scenario in the two reports. At least one of the two results is present. */
interface Pair {
  readonly before: ReportedScenario | null;
  readonly after: ReportedScenario | null;
}

/**
 * Compares the verdicts and metrics of two sweeps.
 *
 * @param isComplete true if the baseline is meant to have every scenario of the new sweep
 */
export function compareScenarios(
  baseline: readonly ReportedScenario[],
  current: readonly ReportedScenario[],
  tolerance: Tolerance,
  denyWarnings = false,
  isComplete = false,
): Comparison {
  const matched = pairsOf(baseline, current);
  const level = RARE_LEVEL / Math.max(1, matched.filter(isComparable).flatMap((pair) => rareMetricsOf(pair)).length);
  const pairs = matched.map((pair) => {
    const { before, after } = pair;
    if (!isComparable(pair))
      return { before, after, series: [], extended: [], important: [], unmeasured: [], skipped: [] };
    const found = seriesOf(pair.before, pair.after, (name) => {
      const allowed = tolerance(name);
      return isSteady(name, pair.before, pair.after, allowed) || isWithinChance(name, pair, allowed, level);
    });
    const extended = withFurtherSeeds(found.series, pair.before, pair.after);
    return {
      before,
      after,
      ...found,
      extended,
      important: extended.filter(({ name }) => isImportant(name, pair.after)),
    };
  });
  const tests = pairs.flatMap(({ series }) => series).filter(isTestable).length;
  const changed = pairs.filter(({ series }) => series.some(isTestable)).length;
  const figures = pairs
    .flatMap(({ important }) => important)
    .filter((each) => isNoisy(each, tolerance(each.name))).length;
  const scenarios = pairs.map((pair): ScenarioComparison => {
    const { before, after, series, extended, important, unmeasured, skipped } = pair;
    const scenario = (after ?? before)!;
    const replayOf = (seed: number) => replayCommand(scenario, seed);
    const compared = extended.map((each) => {
      const metric = compareMetric(each, { tests, tolerance: tolerance(each.name), replayOf });
      return important.some((figure) => figure === each)
        ? withDoubt(metric, each, doubtLevelOf(before!, figures))
        : metric;
    });
    const means = withPartsTolerated(compared, scenario, tolerance);
    const worse = before && after ? worseSeeds(before, after, means) : [];
    const tails = series.flatMap((each) => {
      return slowSeeds(each, worse, { tests: changed, tolerance: tolerance(each.name + SLOW_SEEDS), replayOf }) ?? [];
    });
    const metrics = [...means, ...tails];
    const hasRegression = metrics.some(({ outcome }) => outcome === 'regression');
    const remarks = [
      ...remarksOn({ before, after }, isComplete),
      ...(before && after && !after.kept ? listed('checked only in the baseline', uncheckedOf(before, after)) : []),
      ...listed('measured in the baseline, but in too few seeds of the new report', unmeasured),
      ...skipped.map(skippedRemark),
      ...furtherFailures(scenario),
      ...(hasRegression ? [] : undecidedRemarks(means)),
      // A regression of a mean already names its worst seed.
      ...(means.some(({ outcome }) => outcome === 'regression') ? [] : worseRemarks(worse, tolerance, replayOf)),
    ];
    const verdict = worstVerdict([
      verdictOfFact(hasRegression ? 'regression' : null),
      ...remarks.map(({ severity }) => verdictOfSeverity(severity)),
    ]);
    const { name, variant, file } = scenario;
    return {
      name,
      variant,
      file,
      verdict,
      before: summaryOf(before),
      after: summaryOf(after),
      remarks,
      metrics,
      ...(worse.length > 0 && { worseSeeds: worse.map(({ seed }) => seed) }),
      ...(after?.furtherRuns && { furtherSeeds: after.furtherRuns.length }),
    };
  });
  const verdict = worstVerdict(scenarios.map(({ verdict }) => verdict));
  const comparison = { verdict, confidence: 1 - ALPHA, tests, scenarios };
  return denyWarnings ? withDeniedRemarks(comparison) : comparison;
}

/** Returns the new scenarios whose verdict in a comparison could change with further seeds. */
export function scenariosInDoubt(
  baseline: readonly ReportedScenario[],
  current: readonly ReportedScenario[],
  tolerance: Tolerance,
  { scenarios }: Comparison,
): readonly ReportedScenario[] {
  return pairsOf(baseline, current).flatMap((pair, index) => {
    const { verdict, metrics } = scenarios[index]!;
    if (!isComparable(pair) || pair.after.verdict !== 'pass' || verdict === 'fail') return [];
    const { before, after } = pair;
    const isUnsteady = rareMetricsOf(pair).some((name) => !isSteady(name, before, after, tolerance(name)));
    return isUnsteady || metrics.some(({ doubt }) => doubt !== undefined) ? [after] : [];
  });
}

function isComparable(pair: Pair): pair is Reports {
  return Math.min(pair.before?.runs.length ?? 0, pair.after?.runs.length ?? 0) >= LEAST_SEEDS;
}

/** Applies `--deny-warnings` to a comparison. */
export function withDeniedRemarks(comparison: Comparison): Comparison {
  const scenarios = comparison.scenarios.map((scenario) => {
    const remarks = deniedWarnings(scenario.remarks);
    const verdict = worstVerdict([scenario.verdict, ...remarks.map(({ severity }) => verdictOfSeverity(severity))]);
    return { ...scenario, verdict, remarks };
  });
  return { ...comparison, verdict: worstVerdict(scenarios.map(({ verdict }) => verdict)), scenarios };
}

/**
 * Matches scenarios by name and variant. The file path is used only to distinguish scenarios with the same name, so
 * scenario files may be moved.
 */
function pairsOf(baseline: readonly ReportedScenario[], current: readonly ReportedScenario[]): readonly Pair[] {
  const unmatched = new Set(baseline);
  const take = (after: ReportedScenario, isSameFile: boolean) => {
    const before = [...unmatched].find(
      ({ name, variant, file }) =>
        name === after.name && variant === after.variant && (!isSameFile || file === after.file),
    );
    if (before !== undefined) unmatched.delete(before);
    return before ?? null;
  };
  const exact = current.map((after) => take(after, true));
  const pairs = current.map((after, index) => ({ before: exact[index] ?? take(after, false), after }));
  return [...pairs, ...[...unmatched].map((before) => ({ before, after: null }))];
}

function remarksOn({ before, after }: Pair, isComplete: boolean): readonly Remark[] {
  if (after === null) return [remark('not-compared', 'missing from the new report')];
  const remarks: Remark[] = [];
  if (after.verdict === 'fail') remarks.push(failureOf(before, after));
  else if (after.verdict === 'inconclusive') remarks.push(remark('not-compared', 'inconclusive in the new report'));
  else if (before?.verdict === 'fail') remarks.push(remark('no-longer-fails', 'no longer fails'));
  if (after.runs.length < after.plannedSeeds)
    remarks.push(remark('not-compared', `${plural(after.plannedSeeds - after.runs.length, 'seed')} did not run`));
  if (after.kept) return remarks;
  if (before === null) {
    const message = 'the scenario is not in the baseline, so its metrics were not compared';
    remarks.push(
      isComplete
        ? remark('not-in-baseline', `${message}. Record a new baseline`)
        : remark('comparison-skipped', message),
    );
  }
  const [where, fewest] =
    before !== null && before.runs.length < after.runs.length ? ['the baseline', before] : ['the new report', after];
  if (fewest.runs.length < LEAST_SEEDS) {
    const message = `${where} has ${plural(fewest.runs.length, 'seed')}; comparing metrics requires at least ${LEAST_SEEDS}`;
    if (before === null) remarks.push(remark('comparison-skipped', message));
    else if (isRepeated(before, after))
      remarks.push(remark('comparison-skipped', `${message}, but each seed has the same metrics`));
    else remarks.push(remark('not-compared', message));
  }
  if (before?.hash && after.hash && before.hash !== after.hash)
    remarks.push(remark('scenario-changed', 'the scenario or its flags changed since the baseline'));
  return remarks;
}

/** A failure counts as known if the baseline has every failed check and every cause too. */
function failureOf(before: ReportedScenario | null, after: ReportedScenario): Remark {
  const known = before === null ? [] : failedChecksOf(before);
  const checks = failedChecksOf(after).filter((name) => !known.includes(name));
  const added = [...checks, ...(before === null ? [] : newCausesOf(before, after))];
  if (before?.verdict === 'fail' && added.length === 0)
    return remark('failed-before', 'the scenario fails, but it also failed in the baseline');
  const run = after.runs.find(({ violated, findings = [] }) =>
    [...violated, ...findings].some((name) => added.includes(name)),
  );
  const message = added.length === 0 ? 'new failure' : `new failure: ${added.map(displayLabel).join(', ')}`;
  return remark('regression', message, run === undefined ? null : replayCommand(after, run.seed));
}

/** Returns the new causes of the properties for which the baseline names a cause. Older reports name none. */
function newCausesOf(before: ReportedScenario, after: ReportedScenario): readonly string[] {
  const causesIn = ({ runs }: ReportedScenario) => runs.flatMap(({ causes = [] }) => causes);
  // The line of an exception moves whenever its file is edited.
  // A stored report has its secrets masked, and the results of this process do not.
  const keyOf = ({ property, cause }: ReportedCause) =>
    property === 'exception' ? withoutNumbers(withoutSecrets(cause, 'program')) : withoutSecrets(cause, 'program');
  const properties = new Set(causesIn(before).map(({ property }) => property));
  const known = [...new Set(causesIn(before).map(keyOf))];
  const isKnown = (key: string) => known.some((each) => isSameIfUnmasked(each, key));
  const added = causesIn(after).filter(
    (each) => !each.expected && properties.has(each.property) && !isKnown(keyOf(each)),
  );
  return [...new Set(added.map(({ cause }) => cause))];
}

/** Returns the checks that have a verdict in the baseline, but not in the new report. */
function uncheckedOf(before: ReportedScenario, after: ReportedScenario): readonly string[] {
  const remaining = [...after.expectations];
  const decided = before.expectations.filter(({ verdict }) => verdict === 'pass' || verdict === 'fail');
  const unchecked = decided.filter(({ kind, name, examined }) => {
    // Reports without `examined` come from earlier versions, which passed a safety property even if it had examined
    // nothing. For such a property, `not-judged` in the new report does not count as a lost check.
    const mayBeIdle = kind === 'always' && examined === undefined;
    const index = remaining.findIndex((each) => {
      return each.kind === kind && each.name === name && (each.verdict !== 'not-judged' || mayBeIdle);
    });
    if (index >= 0) remaining.splice(index, 1);
    return index < 0;
  });
  const roles = Object.keys(before.mainFunctions).filter(
    (role) => before.mainFunctions[role] && !after.mainFunctions[role],
  );
  return [...unchecked.map(({ name }) => name), ...roles.map((role) => `the main function of ${role}`)];
}

/** A further seed ran only for its figures, but its violation is as real as any other. */
function furtherFailures(scenario: ReportedScenario): readonly Remark[] {
  const run = scenario.furtherRuns?.find(({ violated }) => violated.length > 0);
  if (run === undefined) return [];
  const message = `new failure in the further seed ${run.seed}: ${run.violated.map(displayLabel).join(', ')}`;
  return [remark('regression', message, replayCommand(scenario, run.seed))];
}

function undecidedRemarks(metrics: readonly MetricComparison[]): readonly Remark[] {
  const names = metrics.filter(({ doubt }) => doubt === 'undecided').map(({ name }) => displayLabel(name));
  if (names.length === 0) return [];
  const message = `probably worse than the tolerance allows: ${names.join(', ')}`;
  return [remark('undecided-change', `${message}. To decide, record the baseline and the new report with more seeds`)];
}

function skippedRemark({ reason, remedy, names }: Skipped): Remark {
  const list = names.map(displayLabel).join(', ');
  return remedy === null
    ? remark('comparison-skipped', `skipped, because ${reason}: ${list}`)
    : remark('not-compared', `not compared, because ${reason}: ${list}. ${remedy}`);
}

function worseRemarks(
  seeds: readonly WorseSeed[],
  tolerance: Tolerance,
  replayOf: (seed: number) => string,
): readonly Remark[] {
  // Something that never occurred in the baseline is infinitely worse, which chance often explains.
  const isSlower = ({ metrics }: WorseSeed) =>
    metrics.some(
      ({ name, unit, ratio }) => unit === 'ms' && Number.isFinite(ratio) && ratio > 1 + tolerance(name + SLOW_SEEDS),
    );
  const kindOf = (some: readonly WorseSeed[]) => (some.some(isSlower) ? 'slower-seed' : 'worse-seed');
  const listed = seeds.slice(0, LISTED_SEEDS).map((worse): Remark => {
    const { seed } = worse;
    const [first, ...others] = worse.metrics;
    const { name, unit, value, worstBefore } = first!;
    const also = others.length === 0 ? '' : ` (also ${others.map((other) => displayLabel(other.name)).join(', ')})`;
    const message =
      `seed ${seed} is ${MUCH_WORSE}: ` +
      `${displayLabel(name)} is ${figure(value, unit)}, against ${figure(worstBefore, unit)} at worst${also}`;
    return remark(kindOf([worse]), message, replayOf(seed));
  });
  const rest = seeds
    .slice(LISTED_SEEDS)
    .map(({ seed }) => seed)
    .sort((a, b) => a - b);
  return rest.length === 0
    ? listed
    : [...listed, remark(kindOf(seeds.slice(LISTED_SEEDS)), `other seeds that are much worse: ${seedsInWords(rest)}`)];
}

function listed(what: string, names: readonly string[]): readonly Remark[] {
  return names.length === 0 ? [] : [remark('not-compared', `${what}: ${names.map(displayLabel).join(', ')}`)];
}

function failedChecksOf({ runs, expectations }: ReportedScenario): readonly string[] {
  const failedExpectations = expectations.filter(({ verdict }) => verdict === 'fail').map(({ name }) => name);
  return [...new Set([...runs.flatMap(({ violated }) => violated), ...failedExpectations])];
}

function remark(kind: ComparedFact, message: string, replay: string | null = null): Remark {
  return { severity: table[kind].severity, message, replay };
}

function summaryOf(scenario: ReportedScenario | null): ScenarioComparison['before'] {
  return scenario && { verdict: scenario.verdict, seeds: scenario.runs.length };
}
