import { duration } from '../../../base/text/quantities.ts';
import { asRange } from '../../../base/text/written-durations.ts';
import type { FaultEntry } from '../../../faults/fault.ts';
import { type Metric, metricNamed } from '../../../metrics/metric.ts';
import type { MetricExpectation } from '../../../scenario/scenario.ts';
import { IN_REASON } from '../../facts/facts.ts';
import { isFixed, shiftedMetrics } from '../../reruns/shift.ts';
import { startOf } from '../../reruns/stagger.ts';
import type { RunResult, ShiftedRun } from '../../run-result.ts';
import { seedCount } from '../../sweep/wording.ts';
import type { Finding, Rule, Tally, Totals, Wording, WordingContext } from '../rule.ts';
import { boundsBrokenBy, type Doubt, doubtsIn } from './bounds.ts';
import { ExtraSamples, sampleInWords } from './extra-samples.ts';

/** If this many reruns are worse than every seed, chance is an unlikely explanation. */
const MANY_RERUNS = 3;

type Range = readonly [lowest: number, highest: number];

interface Found extends Finding<Doubt['kind'] | 'violated-when-shifted'> {
  readonly metric: Metric;
  readonly fault: FaultEntry;
  /** A bound that the seeds meet, and the reruns miss. */
  readonly bound: MetricExpectation | undefined;
  readonly own: Range;
  readonly shifted: Range;
  readonly reruns: number;
  readonly worst: { readonly seed: number; readonly value: number } & ShiftedRun;
}

/** A fault at a fixed time meets one phase of a periodic timer. Reruns with later faults show the other phases. */
export const fixedTimes: Rule<Found> = { start: () => new Reruns(), word };

class Reruns implements Tally<Found> {
  private readonly byMetric = new Map<string, ExtraSamples>();
  private readonly bySeed = new Map<number, ShiftedRun>();

  add({ seed, shifted }: RunResult): void {
    if (shifted === undefined) return;
    this.bySeed.set(seed, shifted);
    for (const [name, values] of Object.entries(shifted.samples))
      if (values.length > 0) this.byMetric.getOrInsertComputed(name, () => new ExtraSamples()).add(seed, values);
  }

  finish(totals: Totals): readonly Found[] {
    const doubts = doubtsIn(totals.scope, () => {
      const inStep = shiftedMetrics(totals.scenario).flatMap((name) => this.inStepWithTimer(name, totals));
      const broken = inStep.filter(({ bound }) => bound !== undefined);
      // All metrics depend on the same fault times, so one note is enough.
      return broken.length > 0 ? broken : inStep.slice(0, 1);
    });
    return doubts.map((doubt) => (isRefutation(doubt) ? { ...doubt, kind: 'violated-when-shifted' } : doubt));
  }

  private inStepWithTimer(name: string, totals: Totals): readonly (Found & Doubt)[] {
    const { scenario, evidence } = totals;
    const extra = this.byMetric.get(name);
    const { values } = evidence.samples.of(name).counted();
    if (extra === undefined || values.length === 0) return [];
    const metric = metricNamed(name, evidence.metrics);
    const [lowest, highest] = [values[0]!, values.at(-1)!];
    const { value, seed } = extra.worst(metric);
    const excessOf = (each: number) => (metric.moreIsBetter ? lowest - each : each - highest);
    const rerun = this.bySeed.get(seed)!;
    const fixed = fixedFaults(name, rerun.spanUs, totals);
    if (fixed.length === 0) return [];
    // More seeds of the same range could move a time by as much as the range is wide. Only a larger excess shows a new phase.
    const withinRange = metric.unit === 'ms' ? startWidthOf(fixed[0]!) : 0;
    const worse = [...this.bySeed.values()].filter(({ samples }) =>
      samples[name]?.some((each) => excessOf(each ?? Number.POSITIVE_INFINITY) > withinRange),
    ).length;
    // One rerun is enough to refute a bound on every sample.
    const missed = boundsBrokenBy(extra.counts, name, totals).filter(
      (each) => worse >= (isOnEverySample(each) ? 1 : Math.min(2, extra.seeds)),
    );
    const bound = missed.find(isOnEverySample) ?? missed[0];
    // Without a bound, the excess must be large compared with both the value and its variation between seeds.
    const noise = Math.max(highest - lowest, highest / 10);
    const isLarge = worse >= MANY_RERUNS && excessOf(value) > noise;
    // A detector's timers are not random, so one rerun shows another phase, whether it is better or worse.
    const isOnePhase =
      scenario.protocol.isDetector &&
      fixed.every((entry) => startWidthOf(entry) === 0) &&
      // A lost heartbeat shortens a detection, so the spread of the samples cannot explain a longer one.
      (extra.highest.value - highest > highest / 10 || lowest - extra.lowest.value > noise);
    if (bound === undefined && !isLarge && !isOnePhase) return [];
    return [
      {
        kind: bound === undefined ? 'figure-misleads' : 'bound-in-doubt',
        line: bound?.position?.line,
        metric,
        // A short range counts as fixed too, but the note names the fault whose time varies least.
        fault: fixed.reduce((least, entry) => (startWidthOf(entry) < startWidthOf(least) ? entry : least)),
        bound,
        own: [lowest, highest],
        shifted: [extra.lowest.value, extra.highest.value],
        reruns: extra.seeds,
        worst: { ...rerun, seed, value },
      },
    ];
  }
}

/**
 * One time that the system really took refutes an upper bound on every sample. A few reruns cannot refute a percentile, and
 * a rate or an unfinished time may be worse only because the shift has changed the proportions of the run.
 */
function isRefutation({ kind, metric, bound, worst }: Found): boolean {
  if (kind !== 'bound-in-doubt' || worst.replay === undefined) return false;
  const isTimeTaken = metric.unit === 'ms' && !metric.moreIsBetter && Number.isFinite(worst.value);
  return isTimeTaken && (bound!.stat ?? 'max') === 'max';
}

function fixedFaults(metric: string, spanUs: number, { scenario, evidence }: Totals): readonly FaultEntry[] {
  // Moving a fault that gives no sample of this metric would leave the figure as it is.
  const measured = scenario.faults.filter(({ path }) => evidence.samples.of(metric, new Set([path])).count > 0);
  return (measured.length > 0 ? measured : scenario.faults).filter((entry) => isFixed(startOf(entry), spanUs));
}

function startWidthOf(fault: FaultEntry): number {
  const { min, max } = startOf(fault)!;
  return max - min;
}

function isOnEverySample({ stat }: MetricExpectation): boolean {
  return stat === null || stat === 'min' || stat === 'max';
}

function word(finding: Found, { scenario }: WordingContext): Wording<Found> {
  const { metric, fault, bound, own, shifted, reruns, worst } = finding;
  const inWords = (ends: Range) => [...new Set(ends.map((end) => sampleInWords(end, metric, scenario)))].join(' to ');
  // A rerun moves all faults, so it cannot show which of them matters.
  const isAlone = scenario.faults.filter((entry) => startOf(entry) !== null).length === 1;
  const moved = isAlone ? fault.path : 'the faults';
  const range = `a range such as 'at: ${timeRange(startOf(fault)!.min, worst.spanUs)}'${isAlone ? '' : ` in ${fault.path}`}`;
  if (bound === undefined) {
    return {
      message: `${metric.name} depends on the fixed time of ${moved}: at the later times that were tried, it was ${inWords(shifted)}`,
      remedy: `Use ${range}`,
      topic: `${metric.name} depends on ${moved}`,
    };
  }
  if (finding.kind === 'violated-when-shifted') {
    const what = `${bound.name} holds as written, but is violated if the faults start ${isAlone ? '' : 'up to '}${duration(worst.byUs)} later`;
    const figures = `it is ${sampleInWords(worst.value, metric, scenario)} in seed ${worst.seed}, instead of ${inWords(own)}`;
    return {
      message: `${what}: ${figures}. To measure such cases, use more seeds and ${range}\n${worst.replay}`,
      remedy: IN_REASON,
    };
  }
  return {
    message:
      `${bound.name} meets its bound, but misses it in reruns that start ${moved} later. ` +
      `The samples are ${inWords(own)}, but ${inWords(shifted)} in ${seedCount(reruns)} with the faults shifted. ` +
      `The worst is seed ${worst.seed}, ${duration(worst.byUs)} later`,
    // A rerun may also miss by chance. A range with the same few seeds could then pass, and hide the failure.
    remedy: `Run more seeds first, such as ten times as many, because the miss may be due to chance. If they pass, a fault may be in step with a timer, so keep those seeds and use ${range}`,
  };
}

function timeRange(fromUs: number, widthUs: number): string {
  const rounded = (timeUs: number) => Math.round(timeUs / 1000) * 1000;
  return asRange(rounded(fromUs), rounded(fromUs + widthUs));
}
