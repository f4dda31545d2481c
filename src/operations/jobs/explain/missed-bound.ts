import { processOf } from '../../../core/faults/traits.ts';
import { type Metric, metricNamed } from '../../../core/metrics/metric.ts';
import { runSeed } from '../../../core/runner/run.ts';
import { metricsOfScenario } from '../../../core/runner/scenario-metrics.ts';
import type {
  RunResult,
  RunViolation,
  Sample,
  ScenarioResult,
  TraceRow,
} from '../../../core/runner/scenario-result.ts';
import { isOutside } from '../../../core/runner/sweep/bound-watch.ts';
import type { MetricExpectation, Scenario } from '../../../core/scenario/scenario.ts';
import { notationOf } from '../../../report/counterexample/notation.ts';
import {
  diagnose,
  type FailureDetail,
  keyEventsBetween,
  markSentence,
  outageInWords,
  sampleSentence,
} from '../../../report/index.ts';

type Explanation = Pick<FailureDetail, 'timeline' | 'example'>;

/** A failed expectation about the whole sweep, and the first run that demonstrates the failure. */
export interface Missed {
  readonly kind: 'never' | 'metric';
  readonly name: string;
  readonly seed: number;
  /** The metric that the expectation's metric name resolved to, based on all seeds. */
  readonly metric: string | null;
}

export function whatWasMissed({ expectations, evidence, scenario }: ScenarioResult): readonly Missed[] {
  return expectations.flatMap(({ kind, name, verdict, firstSeed: seed }) => {
    if (verdict !== 'fail' || seed === null || (kind !== 'never' && kind !== 'metric')) return [];
    const metric = kind === 'never' ? null : evidence.samples.meaningOf(boundsOf(scenario, name).metric);
    return [{ kind, name, seed, metric }];
  });
}

/**
 * Explains a failed expectation using the first run that demonstrates it. The explanation shows how a `never` mark was
 * reached, or what happened while a metric exceeded its bound. Returns null if no single run demonstrates the failure.
 */
export function explainMissedBound(
  scenario: Scenario,
  missed: readonly Missed[],
  strict: boolean,
): Omit<FailureDetail, 'artifact'> | null {
  for (const each of missed) {
    const explanation = explanationOf(scenario, each, strict);
    if (explanation !== null) return { ...explanation, waits: [], decisive: null };
  }
  return null;
}

function explanationOf(
  scenario: Scenario,
  { name, seed, metric: meaning }: Missed,
  strict: boolean,
): Explanation | null {
  const again = runSeed(scenario, seed, { strict, record: true });
  const trace = again.record?.trace ?? [];
  if (meaning === null) return explainMark(trace, name, seed, scenario);
  const metric = metricNamed(meaning, metricsOfScenario(scenario));
  return (
    explainSample(trace, again.result, metric, boundsOf(scenario, name), scenario) ??
    explainOutage(trace, again.result, metric, scenario) ??
    explainUnsuccessful(trace, seed, metric, scenario)
  );
}

function boundsOf({ expect }: Scenario, name: string): MetricExpectation {
  return expect.metrics.find((each) => each.name === name)!;
}

function explainMark(trace: readonly TraceRow[], name: string, seed: number, scenario: Scenario): Explanation | null {
  const reached = trace.find((row) => row.kind === 'mark' && row.name === name);
  if (reached === undefined) return null;
  return { timeline: causesOf(reached, trace, scenario), example: markSentence(seed, name, reached) };
}

/** Returns the steps that led to a row of the trace. */
function causesOf({ timeUs: atUs, node }: TraceRow, trace: readonly TraceRow[], scenario: Scenario) {
  const common = { property: '', kind: 'safety', expected: false, status: {} } as const;
  const moment: RunViolation = { ...common, atUs, nodes: node === null ? [] : [node], message: '' };
  return diagnose(trace, moment, [], scenario.protocol.leaderRole, notationOf(scenario)).argument ?? [];
}

function eventsBetween(trace: readonly TraceRow[], fromUs: number, untilUs: number, scenario: Scenario) {
  return keyEventsBetween(trace, fromUs, untilUs, scenario.protocol.leaderRole ?? null, notationOf(scenario));
}

/** Explains a low success rate with the first operation that did not succeed. */
function explainUnsuccessful(
  trace: readonly TraceRow[],
  seed: number,
  { operations: isCounted }: Metric,
  scenario: Scenario,
): Explanation | null {
  if (isCounted === undefined) return null;
  const open = new Map<unknown, TraceRow>();
  const unsuccessful: TraceRow[] = [];
  let invoked = 0;
  for (const row of trace) {
    if (row.kind === 'invoke' && isCounted(String(row.f))) {
      invoked += 1;
      open.set(row.process, row);
    } else if (['ok', 'fail', 'info'].includes(row.kind) && open.delete(row.process) && row.kind !== 'ok') {
      unsuccessful.push(row);
    }
  }
  unsuccessful.push(...open.values());
  if (unsuccessful[0] === undefined) return null;
  return {
    timeline: causesOf(unsuccessful[0], trace, scenario),
    example: `seed ${seed}: ${unsuccessful.length} of ${invoked} operations did not succeed. This is the first:`,
  };
}

/**
 * Explains the longest sample that exceeds its bound. A timeline is available only for durations that are measured from
 * a fault.
 */
function explainSample(
  trace: readonly TraceRow[],
  { seed, faults, metrics, virtualTimeUs }: RunResult,
  { name, unit }: Metric,
  bounds: MetricExpectation,
  scenario: Scenario,
): Explanation | null {
  const outside = (metrics[name] ?? []).filter(({ value }) => isOutside(bounds, unit, value));
  const [worst] = outside.toSorted((a, b) => lengthOf(b) - lengthOf(a));
  const fault = faults.find(({ id }) => id === worst?.fault);
  if (worst === undefined || fault === undefined || unit !== 'ms') return null;
  const fromUs = Math.min(fault.startUs, worst.period?.fromUs ?? fault.startUs);
  const untilUs = worst.period?.untilUs ?? Math.min(virtualTimeUs, fault.startUs + lengthOf(worst));
  const start = trace.find((row) => row.kind === 'fault' && row.fault === fault.id);
  const cut = (start?.cut ?? []) as readonly string[][];
  return {
    timeline: eventsBetween(trace, fromUs, untilUs, scenario),
    example: sampleSentence(seed, { ...fault, cut, process: start && processOf(start) }, worst, [bounds]),
  };
}

/** Explains an outage. A timeline is available even if no fault caused the outage. */
function explainOutage(
  trace: readonly TraceRow[],
  { seed, outages = [] }: RunResult,
  { outages: isMeant }: Metric,
  scenario: Scenario,
): Explanation | null {
  if (isMeant === undefined) return null;
  const [worst] = outages.filter(isMeant).toSorted((a, b) => b.lengthUs - a.lengthUs);
  if (worst === undefined) return null;
  const { fromUs, lengthUs } = worst;
  // The cause may precede the first unanswered request.
  const lastAnswer = trace.findLast(({ kind, timeUs }) => kind === 'ok' && timeUs <= fromUs);
  const sinceUs = lastAnswer === undefined ? fromUs : lastAnswer.timeUs + 1;
  return {
    timeline: eventsBetween(trace, sinceUs, fromUs + lengthUs, scenario),
    example: `seed ${seed}: ${outageInWords(worst, scenario)}`,
  };
}

function lengthOf({ value }: Sample): number {
  return value ?? Number.POSITIVE_INFINITY;
}
