import { asInvoked, viewCommand } from '../../../core/base/text/commands.ts';
import { figure } from '../../../core/base/text/quantities.ts';
import type { ComparedRow, ComparisonPage, NotableSeed, RegressedSeed } from '../../../report/page/comparison-page.ts';
import type { Comparison, MetricComparison, ScenarioComparison } from '../../../report/results/comparison.ts';
import {
  ACCEPT,
  cellsOf,
  hasTable,
  labelOfCompared,
  legendOf,
  mainChangeOf,
  nameOf,
  regressionsOf,
  relatedLines,
  scopeOf,
  summaryOf,
  undecidedOf,
  worstSeedOf,
} from './words.ts';

export function comparisonPage(comparison: Comparison): ComparisonPage {
  const scenarios = comparison.scenarios.map((scenario) => ({
    label: labelOfCompared(scenario),
    file: scenario.file,
    verdict: scenario.verdict,
    scope: scopeOf(scenario),
    isOpen:
      scenario.verdict !== 'pass' ||
      (comparison.scenarios.length === 1 ? scenario.metrics.length > 0 : hasTable(scenario)),
    remarks: scenario.remarks.map((remark) => ({ ...remark, replay: remark.replay && asInvoked(remark.replay) })),
    worstSeed: worstSeedOf(scenario),
    seeds: notableSeedsOf(scenario),
    viewCommands: viewCommandsOf(scenario),
    main: [...mainChangeOf(scenario), ...undecidedOf(scenario)].map(rowOf),
    related: relatedLines(scenario),
    metrics: scenario.metrics.map(rowOf),
  }));
  return {
    verdict: comparison.verdict,
    summary: summaryOf(comparison),
    legend: legendOf(comparison),
    ...(comparison.accept && { accept: `${ACCEPT}\n${comparison.accept}` }),
    scenarios,
  };
}

/** The most buttons for much worse seeds. The text names all of them. */
const MOST_WORSE_SEEDS = 5;

function notableSeedsOf(scenario: ScenarioComparison): readonly (NotableSeed & RegressedSeed)[] {
  const main = regressionsOf(scenario).find(({ worstSeed }) => worstSeed !== null);
  const worst = main?.worstSeed?.seed;
  const worse = (scenario.worseSeeds ?? []).filter((seed) => seed !== worst).slice(0, MOST_WORSE_SEEDS);
  return [
    ...(main === undefined ? [] : [{ seed: worst!, harm: harmOf(main), why: `worst regression of ${nameOf(main)}` }]),
    ...worse.map((seed) => ({ seed, harm: main && harmOf(main), why: 'much worse' })),
  ];
}

function harmOf({ name, moreIsBetter }: MetricComparison): RegressedSeed['harm'] {
  return { metric: name.replace(/\.(not-reached|slow-seeds)$/, ''), extreme: moreIsBetter ? 'min' : 'max' };
}

function viewCommandsOf(scenario: ScenarioComparison): readonly string[] {
  const seeds = [...regressionsOf(scenario).map(({ worstSeed }) => worstSeed), ...scenario.remarks];
  const replays = new Set(seeds.flatMap((each) => each?.replay ?? []));
  return [...replays].flatMap((replay) => viewCommand(replay) ?? []).map(asInvoked);
}

function rowOf(metric: MetricComparison): ComparedRow {
  const { outcome, histogram, unit, worstSeed } = metric;
  const limits = [figure(histogram.from, unit), figure(histogram.to, unit)] as const;
  return {
    name: nameOf(metric),
    outcome,
    histogram,
    cells: cellsOf(metric),
    limits,
    ...(worstSeed && { worst: { seed: worstSeed.seed, harm: harmOf(metric) } }),
  };
}
