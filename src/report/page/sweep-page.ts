import { RECOVERY_TIME } from '../../core/metrics/availability/outage-metrics.ts';
import type { Diagnostic, ExpectationResult, ScenarioResult, Verdict } from '../../core/runner/scenario-result.ts';
import { gateVerdict } from '../../core/verdicts/verdicts.ts';
import { labelOf } from '../label.ts';
import { mainColumnsOf, perOf } from '../main-figures.ts';
import { worstPeriodOf } from '../missed-period.ts';
import type { GateRow } from '../reporters/command-report.ts';
import { gateRows, gateTotals, partsOf } from '../reporters/gate.ts';
import type { ReportContext } from '../reporters/reporter.ts';
import { skipText } from '../skipped.ts';
import { factsOf, hasWrongResult, withoutAnswer, withoutDetails } from '../terminal/default-report.ts';
import {
  type Description,
  describe,
  outcomeOf,
  type Passed,
  shortSelectionOf,
  withoutCheckLines,
} from '../terminal/expectations.ts';
import { scaledTimesOf } from '../terminal/scaled-times.ts';
import { totalsWithUnmatched } from '../terminal/summary.ts';
import { causeCell, diagnosticText, seedsCell, seedsOf } from '../terminal/verdict.ts';
import { type ThresholdPlot, thresholdPlot } from '../threshold.ts';
import type { ComparisonPage, NotableSeed } from './comparison-page.ts';
import { type DrillsPage, drillsPages } from './drills-page.ts';
import { extremesOf, type FindExtreme, type Sighting } from './extremes.ts';
import { type FailurePage, failurePage } from './failure-page.ts';
import { type FamilyPage, familyPages } from './family-page.ts';
import { allMetricsTable, type FiguresPage, type FigureTable, figuresPage } from './figures-page.ts';
import type { HuntPage } from './hunt-page.ts';
import type { Choice, Source } from './order.ts';
import { withRegressionTimes } from './regression-times.ts';

export type { Choice, Source };

/** The data that the HTML report displays for a sweep. */
export interface SweepPage {
  readonly version: string;
  readonly verdict: Verdict;
  /** The number of scenarios and seeds, and how many passed. */
  readonly totals: string;
  readonly scenarios: readonly ScenarioPage[];
  /** True if the report has nothing to say but the results of a single scenario. */
  readonly isOneScenario: boolean;
  readonly families: readonly FamilyPage[];
  readonly drills: readonly DrillsPage[];
  /** One line for each scenario that was skipped because it sets `skip`. */
  readonly skipped?: readonly string[];
  /** The distinct source files of the scenarios. */
  readonly sources: readonly Source[];
  /** The result of comparing the sweep with the report given by `--baseline`. */
  readonly comparison: ComparisonPage | null;
  /** The result of `--hunt`. */
  readonly hunt?: HuntPage | undefined;
  /** With a baseline or a hunt, one verdict for each scenario and each hunt, worst first. */
  readonly rows?: readonly GateRow[];
}

export interface ScenarioPage {
  readonly label: string;
  readonly file: string;
  readonly about: string | null;
  /** What ran, such as `raft on 5 nodes`. */
  readonly facts: readonly string[];
  readonly verdict: Verdict;
  /** The scenario's row, if the comparison with the baseline has a worse verdict than the sweep. */
  readonly regression?: GateRow;
  /** The words of the verdict line, such as `7 of 10 seeds, first in seed 2`. */
  readonly outcome: string;
  /** The seeds as a table counts them, such as `7 of 10 failed`. */
  readonly seeds: string;
  readonly failedSeeds: number;
  /** Why the scenario failed although no seed did, or an empty string. */
  readonly cause: string;
  /** The checks that have a line of their own in the terminal, and the number of those that passed besides. */
  readonly checks: readonly CheckRow[];
  readonly passed: readonly Passed[];
  readonly allChecks: readonly CheckRow[];
  readonly diagnostics: readonly { readonly severity: Diagnostic['severity']; readonly text: string }[];
  /** The main figures, such as `available-time.mean 99.2 %`. */
  readonly summary: readonly string[];
  readonly figures: FiguresPage;
  /** True after a wrong result, which makes the figures mean little. */
  readonly foldsFigures: boolean;
  readonly allMetrics: FigureTable;
  readonly threshold?: ThresholdPlot;
  /** The seeds that can be replayed: the first failing seeds in order, or one example seed if none failed. */
  readonly toWatch: readonly {
    readonly seed: number;
    readonly violated: string | null;
    /** Where to open a seed that misses the bound of a metric. */
    readonly around?: number | 'harm';
    readonly recording?: string | undefined;
  }[];
  /** The seeds behind a regression and the longest recovery. */
  readonly notable: readonly NotableSeed[];
  readonly failure: FailurePage | null;
  readonly source: number;
  readonly choice: Choice;
}

export interface CheckRow extends Pick<ExpectationResult, 'kind' | 'verdict'> {
  readonly text: string;
  readonly outcome: string;
  /** The run that the outcome names. */
  readonly sighting?: Sighting | undefined;
}

/** The maximum number of failing seeds to offer per scenario. */
const SEEDS = 12;

export function sweepPage(
  results: readonly ScenarioResult[],
  { version, failureOf, player, comparison, hunt, huntPage, skipped = [], unmatched }: ReportContext,
): SweepPage {
  const gate = { comparison, hunt, unmatched };
  const rows = partsOf(gate).length > 0 ? gateRows(results, gate) : undefined;
  const sources: Source[] = [];
  const figures = mainColumnsOf(results);
  const finders = results.map(extremesOf);
  const compared = comparison?.page === undefined ? null : withRegressionTimes(comparison.page(), results);
  const scenarios = results.map((result, index): ScenarioPage => {
    const find = finders[index]!;
    const { source, choice } = player!.originOf(result);
    if (!sources.includes(source)) sources.push(source);
    const { scenario, verdict } = result;
    const { passed, others } = shortSelectionOf(result);
    const label = labelOf(scenario);
    const isOwn = (each: Pick<GateRow, 'label' | 'file'>) => each.label === label && each.file === scenario.file;
    const row = rows?.find(isOwn);
    return {
      label,
      file: scenario.file,
      ...(row && row.verdict !== verdict && { regression: row }),
      about: scenario.about,
      facts: [...factsOf(result), ...scaledTimesOf(result.scenario)],
      verdict,
      outcome: seedsOf(result),
      seeds: seedsCell(result),
      failedSeeds: result.seeds.failed,
      cause: causeCell(result),
      checks: others.map((each) => checkRow(each, result)),
      passed,
      allChecks: describe(result).map((each) => checkRow(each, result)),
      diagnostics: withoutCheckLines(withoutAnswer(withoutDetails(result))).diagnostics.map((each) => ({
        severity: each.severity,
        text: diagnosticText(each),
      })),
      summary: figures.flatMap(({ figure, name, cell }) =>
        cell(result) === '' ? [] : `${name} ${cell(result)}${perOf(figure)}`,
      ),
      figures: figuresPage(result, find),
      foldsFigures: hasWrongResult(result),
      allMetrics: allMetricsTable(result, find),
      ...(result.threshold && { threshold: thresholdPlot(result.threshold, result) }),
      toWatch: seedsToWatch(result).map((each) => ({ ...each, recording: player!.recordingOf?.(result, each.seed) })),
      notable: [...(compared?.scenarios.find(isOwn)?.seeds ?? []), ...longestRecovery(result, find)],
      failure: verdict === 'fail' ? failurePage(result, failureOf(result)) : null,
      source: sources.indexOf(source),
      choice,
    };
  });
  return {
    version,
    verdict: gateVerdict(results, gate),
    totals: rows ? gateTotals(rows, gate) : totalsWithUnmatched(results, skipped.length, unmatched),
    scenarios,
    isOneScenario: results.length === 1 && !rows && skipped.length === 0 && !unmatched?.length,
    families: familyPages(results, finders),
    drills: drillsPages(results, finders),
    skipped: skipped.map((scenario) => `${labelOf(scenario)} ${skipText(scenario)}`),
    sources,
    comparison: compared,
    hunt: huntPage,
    ...(rows && { rows }),
  };
}

function longestRecovery({ seeds, metrics }: ScenarioResult, find: FindExtreme): readonly NotableSeed[] {
  const sighting = seeds.run > 1 && metrics[RECOVERY_TIME]?.max ? find(RECOVERY_TIME, 'max') : undefined;
  return sighting === undefined ? [] : [{ ...sighting, why: 'longest recovery' }];
}

function checkRow(description: Description, result: ScenarioResult): CheckRow {
  const { expectation, text } = description;
  const { kind, verdict, firstSeed } = expectation;
  const row = { kind, verdict, text, outcome: outcomeOf(description) };
  if (firstSeed === null || verdict === 'pass' || row.outcome === '') return row;
  return { ...row, sighting: { seed: firstSeed, atUs: worstPeriodOf(result, expectation)?.fromUs } };
}

export function seedsToWatch(result: ScenarioResult): ScenarioPage['toWatch'] {
  const { runs, expectations } = result;
  const failing: { readonly seed: number; readonly violated: string | null }[] = [];
  let first: number | null = null;
  for (const { seed, verdict, violations } of runs) {
    first ??= seed;
    if (verdict === 'fail')
      failing.push({ seed, violated: violations.find(({ expected }) => !expected)?.property ?? null });
    if (failing.length === SEEDS) break;
  }
  if (failing.length > 0 || first === null) return failing;
  // If the sweep failed even though every run passed, the best example is the seed that is furthest outside the bound.
  const missed = expectations.find(({ verdict, firstSeed }) => verdict === 'fail' && firstSeed !== null);
  const example = { seed: missed?.firstSeed ?? first, violated: null };
  if (missed?.kind !== 'metric') return [example];
  return [{ ...example, around: worstPeriodOf(result, missed)?.fromUs ?? 'harm' }];
}
