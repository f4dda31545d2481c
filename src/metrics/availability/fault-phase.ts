// A fault that has no end of its own describes the conditions under which the user wants to measure. The settle phase
// ends it, and then improves every metric that covers the whole run. These metrics are also measured without that phase.

import type { MeasuredRun } from '../metric.js';
import type { Omission } from '../omissions.js';
import { availableTime } from './availability.js';
import { LATENCY, latenciesOf } from './operation-latency.js';
import { Service } from './service.js';

/** Reports store these samples for every seed, so evenly spaced quantiles stand for the latencies. */
const MOST_LATENCIES = 200;

type Measure = (service: Service, run: MeasuredRun) => readonly (number | null)[];

const measures: Readonly<Record<string, Measure>> = {
  [LATENCY]: (service) => quantilesOf(latenciesOf(service).sort()),
  availability: (service) => [service.availability()],
  throughput: ({ answers, endUs }) => [rateBefore(endUs, answers)],
  goodput: ({ answered, endUs }, { attemptUs }) => {
    const inTime = answered.filter(
      ({ outcome, invokedUs, endedUs }) => outcome === 'ok' && endedUs! - invokedUs <= attemptUs,
    );
    return [
      rateBefore(
        endUs,
        inTime.map(({ endedUs }) => endedUs!),
      ),
    ];
  },
  'abort-rate': ({ answered, usefulAnswers }) => [(answered.length - usefulAnswers.length) / (answered.length || 1)],
  'available-time': ({ endUs }, run) => [availableTime(run, run.outages.periods, endUs)],
};

/** The metrics that have a part named `during-fault`. */
const HAVE_PARTS: readonly string[] = [LATENCY, 'throughput', 'abort-rate'];

export const settlePhaseOmissions: readonly Omission[] = Object.entries(measures).map(([metric, measure]) => ({
  name: `${metric}-before-settle`,
  metrics: [metric],
  what: 'includes the settle phase, which ends the faults',
  remedy: HAVE_PARTS.includes(metric)
    ? `Set the bound on ${metric}.during-fault, or set 'run.settle' to include that phase on purpose`
    : "Give the faults 'for: forever', or set 'run.settle' to include that phase on purpose",
  cause: 'settle-phase',
  measure(run) {
    const { episodes, service, settleStartUs } = run;
    if (settleStartUs === 0 || !episodes.some(({ endUs }) => endUs === settleStartUs)) return [];
    const operations = service.operations.filter(({ invokedUs }) => invokedUs < settleStartUs);
    return measure(new Service(operations, settleStartUs, service.rule), run).filter((value) => value !== null);
  },
}));

function rateBefore(endUs: number, times: Iterable<number>): number {
  return ([...times].filter((timeUs) => timeUs < endUs).length * 1_000_000) / endUs;
}

function quantilesOf(sorted: Float64Array): readonly number[] {
  const length = Math.min(MOST_LATENCIES, sorted.length);
  return Array.from({ length }, (_, index) => sorted[Math.floor(((index + 0.5) * sorted.length) / length)]!);
}
