import { totalOf } from '../metrics/statistics/statistics.js';
import type { ScenarioResult } from '../runner/result.js';
import { printable } from '../text/display.js';
import { displayLabel } from '../text/names.js';
import { withCommas } from '../text/quantities.js';
import { statisticFigure } from './metric-figures.js';
import { supports } from './terminal/percentiles.js';

/** A figure that sums up a scenario. */
export interface SummaryFigure {
  readonly title: string;
  readonly metric: string;
  /** Returns an empty string if the scenario did not measure the figure. */
  readonly cell: (result: ScenarioResult) => string;
}

/** `availability` is not among these, because it counts operations and can hide an outage. */
function usualFigures(results: readonly ScenarioResult[]): readonly SummaryFigure[] {
  return [
    tail('recovery', 'recovery-time', results),
    statistic('available time', 'available-time', 'mean'),
    { title: 'lost writes', metric: 'lost-writes', cell: lostWrites },
    tail('failover', 'failover-time', results),
  ];
}

/** The p99 if every scenario has enough samples for it, and otherwise the maximum. */
function tail(title: string, metric: string, results: readonly ScenarioResult[]): SummaryFigure {
  const measured = results.flatMap(({ metrics }) => (metrics[metric]?.count ? metrics[metric] : []));
  const stat = measured.every((each) => supports(each, 'p99')) ? 'p99' : 'max';
  return statistic(`${title} ${stat}`, metric, stat);
}

/**
 * Selects the figures that every reporter shows beside the verdicts, most important first: the bounds that all the
 * scenarios share, and then the usual figures for other metrics. A figure that no scenario measured is left out.
 */
export function summaryFiguresOf(results: readonly ScenarioResult[]): readonly SummaryFigure[] {
  const bounds = sharedBounds(results);
  const usual = usualFigures(results).filter(({ metric }) => !bounds.some((bound) => bound.metric === metric));
  return [...bounds, ...usual].filter(({ cell }) => results.some((result) => cell(result) !== ''));
}

function sharedBounds(results: readonly ScenarioResult[]): readonly SummaryFigure[] {
  const isShared = (name: string) =>
    results.every(({ scenario }) => scenario.expect.metrics.some((each) => each.name === name));
  const metricsByName = new Map(results[0]?.scenario.expect.metrics.map(({ name, metric }) => [name, metric]));
  return [...metricsByName]
    .filter(([name]) => isShared(name))
    .map(([name, metric]) => ({
      title: printable(displayLabel(name)),
      metric,
      cell: (result) => boundCell(result, name),
    }));
}

function boundCell({ expectations }: ScenarioResult, name: string): string {
  const bound = expectations.find((each) => each.kind === 'metric' && each.name === name);
  // The detail of an inconclusive bound is a sentence, which the scenario's own report has.
  if (bound === undefined || bound.verdict === 'inconclusive') return '';
  return printable(bound.figure ?? bound.detail);
}

function statistic(title: string, metric: string, stat: 'p99' | 'max' | 'mean'): SummaryFigure {
  const cell = (result: ScenarioResult) => {
    const statistics = result.metrics[metric];
    return statistics?.count ? statisticFigure(result, metric, stat) : '';
  };
  return { title, metric, cell };
}

function lostWrites({ metrics }: ScenarioResult): string {
  const statistics = metrics['lost-writes'];
  return statistics?.count ? withCommas(totalOf(statistics)) : '';
}
