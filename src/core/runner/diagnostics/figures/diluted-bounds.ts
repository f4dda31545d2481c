import { displayLabel } from '../../../base/text/names.ts';
import { figure } from '../../../base/text/quantities.ts';
import { describeFault } from '../../../faults/describe-fault.ts';
import type { FaultEntry, NemesisEntry } from '../../../faults/fault.ts';
import { metricNamed } from '../../../metrics/metric.ts';
import { boundsOn } from '../../../metrics/statistics/bounds.ts';
import type { Unit } from '../../../metrics/statistics/statistics.ts';
import type { MetricExpectation, Scenario } from '../../../scenario/scenario.ts';
import { compareWithBound } from '../../checks/compare-with-bound.ts';
import type { Rule, Totals } from '../rule.ts';
import { type Doubt, doubtsIn } from './bounds.ts';

interface FaultGroup {
  readonly entries: readonly (FaultEntry | NemesisEntry)[];
  readonly isNamedNemesis: boolean;
}

interface Found extends Doubt {
  readonly bound: MetricExpectation;
  readonly group: FaultGroup;
  /** The bounded statistic over the samples of that group alone. */
  readonly value: number;
  readonly unit: Unit;
}

/** A mean or a percentile pools the samples of all faults, so harmless faults can outnumber a harmful one. */
export const dilutedBounds: Rule<Found> = {
  start: ({ expect }) => ({
    finish: (totals) => doubtsIn(totals.scope, () => expect.metrics.flatMap((bound) => diluted(bound, totals))),
  }),
  word({ bound, group: { entries, isNamedNemesis }, value, unit }, { scenario }) {
    const paths = entries.map(({ path }) => path).join(', ');
    const name = isNamedNemesis ? 'the nemesis' : `${paths} (${describeFault(entries[0]!)})`;
    const message =
      `${displayLabel(bound.name)} meets its bound only because it pools several faults. ` +
      `For ${name} alone, it is ${figure(value, unit, boundsOn(bound.metric, scenario.expect.metrics))}`;
    return { message, remedy: 'Set the bound on every sample, or give that fault its own scenario' };
  },
};

function diluted(bound: MetricExpectation, { scenario, evidence: { metrics, samples } }: Totals): readonly Found[] {
  const pooled = samples.of(bound.metric);
  if (pooled.count === 0) return [];
  const { unit, moreIsBetter } = metricNamed(bound.metric, metrics);
  const isOnBest = bound.stat === (moreIsBetter ? 'max' : 'min');
  if (isOnBest || !compareWithBound(bound, pooled, unit).isMet) return [];
  return faultGroupsOf(scenario).flatMap((group) => {
    const own = samples.of(bound.metric, new Set(group.entries.map(({ path }) => path)));
    if (own.count === 0) return [];
    const { tooLow, tooHigh, value } = compareWithBound(bound, own, unit);
    if (!(moreIsBetter ? tooLow : tooHigh)) return [];
    return [{ kind: 'bound-misleads', line: bound.position?.line, bound, group, value, unit }];
  });
}

/** Entries that inject the same fault belong together, and so do all those of a named nemesis. */
function faultGroupsOf({ faults, nemesis }: Scenario): readonly FaultGroup[] {
  const random = nemesis?.entries ?? [];
  const isNamed = nemesis?.mix !== undefined;
  const written = Map.groupBy([...faults, ...(isNamed ? [] : random)], ({ verb, subject, modifiers, lasts }) =>
    JSON.stringify([verb, subject, modifiers, lasts]),
  );
  const groups = [...written.values()].map((entries) => ({ entries, isNamedNemesis: false }));
  return isNamed ? [...groups, { entries: random, isNamedNemesis: true }] : groups;
}
