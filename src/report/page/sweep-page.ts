import { type Bin, histogramOf } from '../../metrics/statistics/histogram.js';
import type { Diagnostic, ExpectationResult, ScenarioResult, Verdict } from '../../runner/result.js';
import type { Axis } from '../../scenario/scenario.js';
import { displayLabel, displayName } from '../../text/names.js';
import { failureBlocks } from '../failure.js';
import { labelOf } from '../label.js';
import { statisticFigure } from '../metric-figures.js';
import { plainPainter } from '../painter.js';
import type { GateRow } from '../reporters/command-report.js';
import { gateRows, gateTotals, gateVerdict, partsOf } from '../reporters/gate.js';
import type { ReportContext } from '../reporters/reporter.js';
import { skipText } from '../skipped.js';
import { summaryFiguresOf } from '../summary-figures.js';
import { totalsWithUnmatched } from '../terminal/summary.js';
import { stack } from '../terminal/text.js';
import { diagnosticText } from '../terminal/verdict.js';
import { type ThresholdPlot, thresholdPlot } from '../threshold.js';
import type { ComparisonPage } from './comparison-page.js';
import type { Choice, Source } from './order.js';

export type { Choice, Source };

/** The data that the HTML report displays for a sweep. */
export interface SweepPage {
  readonly version: string;
  readonly verdict: Verdict;
  /** The number of scenarios and seeds, and how many passed. */
  readonly totals: string;
  readonly scenarios: readonly ScenarioPage[];
  /** One line for each scenario that was skipped because it sets `skip`. */
  readonly skipped?: readonly string[];
  /** The distinct source files of the scenarios. */
  readonly sources: readonly Source[];
  /** The result of comparing the sweep with the report given by `--baseline`. */
  readonly comparison: ComparisonPage | null;
  /** The verdict and the terminal report of `--hunt`. */
  readonly hunt?: { readonly verdict: Verdict; readonly text: string };
  /** With a baseline or a hunt, one verdict for each scenario and each hunt, worst first. */
  readonly rows?: readonly GateRow[];
}

export interface ScenarioPage {
  readonly label: string;
  readonly name: string;
  readonly about: string | null;
  readonly axes: readonly Axis[];
  readonly verdict: Verdict;
  /** The scenario's row, if the comparison with the baseline has a worse verdict than the sweep. */
  readonly regression?: GateRow;
  readonly seeds: ScenarioResult['seeds'];
  readonly expectations: readonly ExpectationResult[];
  readonly diagnostics: readonly { readonly severity: Diagnostic['severity']; readonly text: string }[];
  /** The figures that the summary tables of the other reporters show, such as `available time 99.2 %`. */
  readonly summary: readonly string[];
  readonly metrics: readonly MetricPage[];
  readonly threshold?: ThresholdPlot;
  /** The seeds that can be replayed: the first failing seeds in order, or one example seed if none failed. */
  readonly toWatch: readonly {
    readonly seed: number;
    readonly violated: string | null;
    readonly recording?: string | undefined;
  }[];
  /** The terminal report of the first failure, or an empty string if there was no failure. */
  readonly counterexample: string;
  readonly source: number;
  readonly choice: Choice;
}

export interface MetricPage {
  readonly name: string;
  readonly samples: number;
  /** The formatted values of p50, p90, p99 and the maximum. */
  readonly figures: readonly string[];
  /** The 99th percentile as a number, for comparing scenarios, or null if it is not finite. */
  readonly p99: number | null;
  /** For a duration metric, the histogram bins in microseconds. */
  readonly bins: readonly Bin[];
}

/** The maximum number of failing seeds to offer per scenario. */
const SEEDS = 12;
const BINS = 40;
/** The line width of code blocks. */
const COLUMNS = 100;

export function sweepPage(
  results: readonly ScenarioResult[],
  { version, failureOf, player, comparison, hunt, skipped = [], unmatched }: ReportContext,
): SweepPage {
  const gate = { comparison, hunt, unmatched };
  const rows = partsOf(gate).length > 0 ? gateRows(results, gate) : undefined;
  const sources: Source[] = [];
  const figures = summaryFiguresOf(results);
  const scenarios = results.map((result) => {
    const { source, choice } = player!.originOf(result);
    if (!sources.includes(source)) sources.push(source);
    const { scenario, verdict, seeds, expectations } = result;
    const label = labelOf(scenario);
    const row = rows?.find((each) => each.label === label && each.file === scenario.file);
    return {
      label,
      ...(row && row.verdict !== verdict && { regression: row }),
      ...{ name: scenario.name, about: scenario.about, axes: scenario.axes, verdict, seeds },
      // The fields have a fixed order, so that a stored report gives the same page as its run.
      expectations: expectations.map(({ kind, name, verdict, detail, firstSeed, line }) => {
        return { kind, name: displayLabel(name), verdict, detail, firstSeed, line };
      }),
      diagnostics: result.diagnostics.map((each) => ({ severity: each.severity, text: diagnosticText(each) })),
      summary: figures.flatMap(({ title, cell }) => (cell(result) === '' ? [] : `${title} ${cell(result)}`)),
      metrics: metricsOf(result),
      ...(result.threshold && { threshold: thresholdPlot(result.threshold, scenario) }),
      toWatch: seedsToWatch(result).map((each) => ({ ...each, recording: player!.recordingOf?.(result, each.seed) })),
      counterexample: verdict === 'fail' ? stack(failureBlocks(result, failureOf(result), plainPainter, COLUMNS)) : '',
      source: sources.indexOf(source),
      choice,
    };
  });
  return {
    version,
    verdict: gateVerdict(results, gate),
    totals: rows ? gateTotals(rows, gate) : totalsWithUnmatched(results, skipped.length, unmatched),
    scenarios,
    skipped: skipped.map((scenario) => `${labelOf(scenario)} ${skipText(scenario)}`),
    sources,
    comparison: comparison?.page?.() ?? null,
    ...(hunt && {
      hunt: { verdict: hunt.verdict, text: hunt.text({ painter: plainPainter, columns: COLUMNS, isPart: true }) },
    }),
    ...(rows && { rows }),
  };
}

function metricsOf(result: ScenarioResult): readonly MetricPage[] {
  const { metrics, evidence } = result;
  return Object.entries(metrics).flatMap(([name, { unit, count, p99 }]) => {
    // Skip metrics that have no samples. Also skip aliases, which would duplicate another metric.
    if (count === 0 || evidence.samples.meaningOf(name) !== name) return [];
    return {
      ...{
        name: displayName(name),
        samples: count,
        figures: (['p50', 'p90', 'p99', 'max'] as const).map((which) => statisticFigure(result, name, which)),
      },
      p99: Number.isFinite(p99) ? p99 : null,
      bins: unit === 'ms' ? histogramOf(evidence.samples.of(name).counted(), BINS).bins : [],
    };
  });
}

export function seedsToWatch({ runs, expectations }: ScenarioResult): ScenarioPage['toWatch'] {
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
  return [{ seed: missed?.firstSeed ?? first, violated: null }];
}
