// Selects the rows of figures for the table of variants, which has room for more than the main figures.

import { printable } from '../../core/base/text/display.ts';
import { CLIENT_OUTAGE } from '../../core/metrics/availability/outage-metrics.ts';
import { boundsOn } from '../../core/metrics/statistics/bounds.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { distinct, type Figure, figureOf, misleads, protocolFiguresOf, rankedFiguresOf } from '../main-figures.ts';
import { otherMetricsOf } from '../terminal/figures.ts';

export interface ComparedFigures {
  readonly figures: readonly Figure[];
  /** The metrics that have no row, because they were 0 in every run. */
  readonly zeros: readonly string[];
}

/** Returns the figures that any variant lists in `expect.metrics`, the protocol's main figures, and further ones. */
export function comparedFiguresOf(family: readonly ScenarioResult[]): ComparedFigures {
  const listed = family.flatMap((result) => result.scenario.expect.metrics.map((bound) => figureOf(bound, result)));
  const usual = distinct([...protocolFiguresOf(family), ...furtherFiguresOf(family)]);
  const isZero = ({ metric: { name } }: Figure) =>
    family.every(({ metrics }) => metrics[name]?.min === 0 && metrics[name].max === 0);
  const isListed = ({ metric }: Figure) => boundsOn(metric.name, family[0]!.scenario.expect.metrics).length > 0;
  const zeros = usual.filter((figure) => isZero(figure) && !isListed(figure));
  return {
    figures: distinct([...listed, ...usual.filter((figure) => !isZero(figure))]),
    zeros: [...new Set(zeros.map(({ metric }) => printable(metric.name)))],
  };
}

/** They include every metric that the report of a single scenario lists as measured. */
function furtherFiguresOf(family: readonly ScenarioResult[]): readonly Figure[] {
  const figures = rankedFiguresOf(family, (result) => [
    ...result.evidence.metrics.filter(({ furtherFigure }) => furtherFigure),
    ...otherMetricsOf(result, false).filter(({ isBreakdown }) => !isBreakdown),
  ]);
  // Unless some client waited while others were served, that figure only repeats the longest outage.
  const hasClientOutage = family.some(({ evidence }) => evidence.outages.keys().some((key) => key !== null));
  return figures
    .filter(({ metric }) => hasClientOutage || metric.name !== CLIENT_OUTAGE)
    .filter(({ metric }) => !family.some((result) => misleads(metric, result)));
}
