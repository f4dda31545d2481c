// The figures in a table of drills. They are the protocol's main figures, as far as one fault decides them.

import { missing } from '../../core/base/text/quantities.ts';
import { AVAILABLE_TIME, THROUGHPUT_NAME } from '../../core/metrics/availability/availability.ts';
import { GOODPUT } from '../../core/metrics/availability/goodput-recovery.ts';
import { RECOVERY_TIME } from '../../core/metrics/availability/outage-metrics.ts';
import { DETECTION_TIME } from '../../core/metrics/leadership/detection.ts';
import { FAILOVER_TIME } from '../../core/metrics/leadership/leadership.ts';
import { type Metric, rankingOf } from '../../core/metrics/metric.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { checkOf, distinct, type Figure, figureOf, protocolFiguresOf, textOf } from '../main-figures.ts';
import type { Cell, Family } from '../variants/comparison.ts';

/** These depend on how much of the run the fault takes, which says nothing about the system. */
const OF_WHOLE_RUN = [AVAILABLE_TIME, THROUGHPUT_NAME, GOODPUT];
/** The steps of a recovery come first, in the order in which they end. */
const STEPS = [DETECTION_TIME, FAILOVER_TIME, RECOVERY_TIME];
const DURING_FAULT = '.during-fault';

export function drillFiguresOf(family: Family): readonly Figure[] {
  const main = protocolFiguresOf(family)
    .map(({ metric }) => metric)
    .filter(({ name }) => !OF_WHOLE_RUN.includes(name));
  const placeOf = ({ name }: Metric) => (STEPS.includes(name) ? STEPS.indexOf(name) : STEPS.length);
  const usual = main.toSorted((one, other) => placeOf(one) - placeOf(other)).map((each) => figureOfDrill(each, family));
  const listed = family.flatMap((result) => result.scenario.expect.metrics.map((bound) => figureOf(bound, result)));
  const listedOr = (figure: Figure) => listed.find(({ metric }) => metric.name === figure.metric.name) ?? figure;
  return distinct([...usual.map(listedOr), ...listed]);
}

/** A design must allow for its worst recovery. */
function figureOfDrill(metric: Metric, family: Family): Figure {
  const during = family[0]!.evidence.metrics.find(({ name }) => name === metric.name + DURING_FAULT);
  const isWorst = metric.afterFault !== undefined || (metric.unit === 'ms' && during === undefined);
  return { metric: during ?? metric, statistic: isWorst ? 'max' : rankingOf(metric).statistic };
}

export function cellOf(result: ScenarioResult, figure: Figure): Cell {
  const { metrics, evidence, scenario } = result;
  // The healthy variant shows what the figure is without a fault.
  const name = figure.metric.name.replace(scenario.faults.length === 0 ? DURING_FAULT : '', '');
  if (!metrics[name]?.count) return { text: missing };
  const metric = evidence.metrics.find((each) => each.name === name) ?? figure.metric;
  const text = textOf(result, { ...figure, metric }, '≥');
  const { verdict = 'not-judged' } = checkOf(result, figure) ?? {};
  return verdict === 'not-judged' ? { text } : { text, verdict };
}

/** A short name for the head of a narrow column. */
export function titleOf({ metric: { name } }: Figure): string {
  return name.replace(DURING_FAULT, '').replace(/^operation-|-time(?=\.|$)/g, '');
}

export function isDuringFault({ metric }: Figure): boolean {
  return metric.name.endsWith(DURING_FAULT);
}
