// Reports bounds whose verdict would change without the samples of other faults.

import { groupBy } from '../../collections/maps.js';
import { describeFault } from '../../faults/describe-fault.js';
import { metricNamed } from '../../metrics/metric.js';
import { boundsOn } from '../../metrics/statistics/bounds.js';
import type { MetricExpectation } from '../../scenario/scenario.js';
import { displayLabel } from '../../text/names.js';
import { figure } from '../../text/quantities.js';
import { compareWithBound } from '../checks/expectations.js';
import type { ScenarioResult } from '../result.js';
import type { Fact } from '../verdict/facts.js';

type Totals = Pick<ScenarioResult, 'scenario' | 'evidence'>;

export function weakBoundsOf(totals: Totals): readonly Fact[] {
  return totals.scenario.expect.metrics
    .filter(({ metric }) => totals.evidence.samples.of(metric).count > 0)
    .flatMap((bound) => diluted(bound, totals));
}

/** A mean or a percentile pools the samples of all faults, so harmless faults can outnumber a harmful one. */
function diluted(bound: MetricExpectation, { scenario, evidence: { metrics, samples } }: Totals): readonly Fact[] {
  const { unit, moreIsBetter } = metricNamed(bound.metric, metrics);
  const isOnBest = bound.stat === (moreIsBetter ? 'max' : 'min');
  if (isOnBest || !compareWithBound(bound, samples.of(bound.metric), unit).isMet) return [];
  return faultGroupsOf(scenario).flatMap(({ name, paths }): Fact[] => {
    const own = samples.of(bound.metric, new Set(paths));
    if (own.count === 0) return [];
    const { tooLow, tooHigh, value } = compareWithBound(bound, own, unit);
    if (!(moreIsBetter ? tooLow : tooHigh)) return [];
    const message =
      `${displayLabel(bound.name)} meets its bound only because it pools several faults. ` +
      `For ${name} alone, it is ${figure(value, unit, boundsOn(bound.metric, scenario.expect.metrics))}`;
    const remedy = 'Set the bound on every sample, or give that fault its own scenario';
    return [{ kind: 'bound-misleads', message, remedy, line: bound.position?.line }];
  });
}

/** Entries that inject the same fault belong together, and so do all those of a named nemesis. */
function faultGroupsOf({ faults, nemesis }: Totals['scenario']) {
  const random = nemesis?.entries ?? [];
  const isNamed = nemesis?.mix !== undefined;
  const written = groupBy([...faults, ...(isNamed ? [] : random)], ({ verb, subject, modifiers, lasts }) =>
    JSON.stringify([verb, subject, modifiers, lasts]),
  );
  const groups = [...written.values()].map((entries) => {
    const paths = entries.map(({ path }) => path);
    return { name: `${paths.join(', ')} (${describeFault(entries[0]!)})`, paths };
  });
  return isNamed ? [...groups, { name: 'the nemesis', paths: random.map(({ path }) => path) }] : groups;
}
