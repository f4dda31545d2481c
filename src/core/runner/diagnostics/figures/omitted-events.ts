import { type Metric, metricNamed } from '../../../metrics/metric.ts';
import type { Omission } from '../../../metrics/omission.ts';
import { omissionsFor } from '../../../metrics/omissions.ts';
import { together } from '../../../metrics/statistics/sample-counts.ts';
import type { MetricExpectation, Scenario } from '../../../scenario/scenario.ts';
import { seedCount } from '../../sweep/wording.ts';
import type { Rule, Totals } from '../rule.ts';
import { boundsBrokenBy, type Doubt, doubtsIn } from './bounds.ts';
import { ExtraSamples, sampleInWords } from './extra-samples.ts';

interface Found extends Doubt {
  readonly omission: Omission;
  readonly metric: Metric;
  /** A bound that the metric would miss if it included the events. */
  readonly bound: MetricExpectation | undefined;
  readonly seeds: number;
  readonly worst: { readonly value: number; readonly seed: number };
  /** Whether the metric's own samples include a worse one. */
  readonly hasWorse: boolean;
}

/** Reports a metric whose definition leaves out bad cases that the runs had. */
export const omittedEvents: Rule<Found> = {
  start() {
    const byOmission = new Map<string, ExtraSamples>();
    return {
      add({ seed, omitted = {} }) {
        for (const [name, values] of Object.entries(omitted))
          byOmission.getOrInsertComputed(name, () => new ExtraSamples()).add(seed, values);
      },
      finish: (totals) => finish(byOmission, totals),
    };
  },
  word({ omission, metric, bound, seeds, worst, hasWorse }, { scenario }) {
    const { name, what, shows, hasNoValue, remedy, coveredBy } = omission;
    const meets = shows === 'doubt' ? 'meets its bound, but it' : 'meets its bound only because it';
    const subject = bound === undefined ? metric.name : `${bound.name} ${meets}`;
    const amount = `${shows === 'lower-limit' ? 'at least ' : ''}${sampleInWords(worst.value, metric, scenario)}`;
    const example = `. ${hasWorse ? 'The worst of those is' : 'The worst value would be'} ${amount}, in seed ${worst.seed}`;
    return {
      message: `${subject} ${what} (in ${seedCount(seeds)})${hasNoValue || shows === 'doubt' ? '' : example}`,
      remedy: remedy ?? `To measure this, add ${coveredBy} to expect.metrics`,
      topic: `${bound?.name ?? metric.name} omits ${name}`,
    };
  },
};

function finish(byOmission: ReadonlyMap<string, ExtraSamples>, totals: Totals): readonly Found[] {
  const { scenario, scope } = totals;
  const found = omissionsFor(scenario.expect.metrics).flatMap((omission) => {
    const extra = byOmission.get(omission.name);
    return extra === undefined ? [] : leftOut(omission, extra, totals);
  });
  // One seed proves that a metric omits an event of that seed.
  const proven = scope === 'selected-seed' ? found.filter(({ kind }) => kind === 'bound-in-doubt') : [];
  return [...proven, ...doubtsIn(scope, () => found.filter((each) => !proven.includes(each)))];
}

function leftOut(omission: Omission, extra: ExtraSamples, totals: Totals): readonly Found[] {
  const { scenario, evidence } = totals;
  if (omission.needsEverySeed && extra.seeds < evidence.runs) return [];
  // If no seed has tested the bound, the metric's own samples say nothing, and must not hold a median down.
  const replacesSamples = omission.cause === 'settle-phase' || omission.needsEverySeed === true;
  const [bound] = omission.metrics.flatMap((name) => {
    const samples = replacesSamples ? extra.counts : together([evidence.samples.of(name), extra.counts]);
    return boundsBrokenBy(samples, name, totals);
  });
  if (bound === undefined && !omission.isAlwaysReported) return [];
  const metric = metricNamed(bound?.metric ?? omission.metrics[0]!, evidence.metrics);
  const worst = extra.worst(metric);
  const { values } = evidence.samples.of(metric.name).counted();
  const hasWorse = values.some((own) => (metric.moreIsBetter ? own < worst.value : own > worst.value));
  const kind = bound === undefined ? 'figure-misleads' : kindOf(omission, scenario);
  return [{ kind, line: bound?.position?.line, omission, metric, bound, seeds: extra.seeds, worst, hasWorse }];
}

function kindOf({ cause, shows }: Omission, { run, faults }: Scenario): Found['kind'] {
  if (shows !== undefined) return 'bound-untested';
  // A nemesis leaves periods without faults anyway, so one more does not change what is measured.
  const isUnintended = run.hasDefaultSettle && faults.length > 0;
  return cause === 'settle-phase' && !isUnintended ? 'figure-misleads' : 'bound-in-doubt';
}
