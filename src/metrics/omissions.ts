// The events that the definition of a metric leaves out. They are measured too, so that a bound cannot pass silently
// because of them.
import { unownedOutages } from './availability/recovery.js';
import { lengthOf, longestOf, type Period } from './availability/stalls.js';
import { withoutDetection, withoutFailover } from './leadership/leadership.js';
import type { MeasuredRun, MetricsContext, Sample } from './metric.js';
import { LAST_DETECTION } from './protocol/last-detection.js';

type Values = readonly Sample['value'][];

export interface Omission {
  /** The key in a run's result. */
  readonly name: string;
  readonly metrics: readonly string[];
  /** Completes a sentence whose subject is the metric. */
  readonly what: string;
  /** A metric that measures these events. If a scenario lists it, the omission is not reported. */
  readonly coveredBy?: string;
  /** The advice if no metric measures the events. */
  readonly remedy?: string;
  /** If true, the default report would mislead, so the omission is reported even without a bound. */
  readonly isAlwaysReported?: true;
  /** Returns the samples that the metrics would have if they included the events. */
  measure(run: MeasuredRun, context: MetricsContext, samples: Readonly<Record<string, readonly Sample[]>>): Values;
}

export const omissions: readonly Omission[] = [
  {
    name: 'same-leader',
    metrics: ['failover-time'],
    what: 'leaves out faults after which the same node leads again',
    coveredBy: 'leaderless-time',
    measure: ({ episodes }, context) => withoutFailover(episodes, context),
  },
  {
    name: 'undetected',
    metrics: ['detection-time'],
    what: 'leaves out faults that end before a node suspects the leader',
    coveredBy: 'leaderless-time',
    measure: ({ episodes }, context) => withoutDetection(episodes, context),
  },
  {
    name: 'later-observers',
    metrics: ['detection-time'],
    what: 'leaves out every observer except the first',
    coveredBy: LAST_DETECTION,
    measure: (_run, _context, samples) => (samples[LAST_DETECTION] ?? []).map(({ value }) => value),
  },
  {
    name: 'outages-between-faults',
    metrics: ['recovery-time', 'unavailability'],
    what: 'leaves out outages that begin when no fault is active',
    coveredBy: 'longest-outage',
    isAlwaysReported: true,
    measure: (run) => unownedOutages(run).map((outage) => (outage.resumedUs === null ? null : lengthOf(outage))),
  },
  {
    name: 'short-stalls',
    metrics: ['available-time'],
    what: 'leaves out repeated stalls that are shorter than expect.deadline',
    coveredBy: 'unavailability',
    measure: withShortStalls,
  },
  {
    name: 'open-stall',
    metrics: ['longest-outage'],
    what: 'leaves out the rest of a stall that is in progress when the clients stop',
    coveredBy: 'recovery-time',
    measure: (run) => (openStall(run) === undefined ? [] : [null]),
  },
  {
    name: 'open-stall-time',
    metrics: ['available-time'],
    what: 'leaves out the rest of a stall that is in progress when the clients stop',
    coveredBy: 'recovery-time',
    isAlwaysReported: true,
    measure: (run) => {
      const stall = openStall(run);
      if (stall === undefined) return [];
      return [1 - totalOf([...run.outages.periods, { fromUs: stall.fromUs, untilUs: run.endUs }]) / run.endUs];
    },
  },
  {
    name: 'time-without-clients',
    metrics: ['available-time'],
    what: 'counts the time after the clients stop as available',
    remedy: 'Keep the clients running until the end, or shorten run.settle',
    measure: ({ service, outages: { periods }, endUs }) => {
      const testedUs = service.waits.reduce((last, { untilUs }) => Math.max(last, untilUs), 0);
      return periods.length > 0 && endUs - testedUs > service.rule.deadlineUs ? [1 - totalOf(periods) / testedUs] : [];
    },
  },
];

/** The omissions to measure and report for a scenario that lists these metrics. */
export function omissionsFor(listed: readonly { readonly metric: string }[]): readonly Omission[] {
  const isListed = (name: string | undefined) => listed.some(({ metric }) => metric === name);
  return omissions.filter(
    ({ metrics, coveredBy, isAlwaysReported }) => (isAlwaysReported || metrics.some(isListed)) && !isListed(coveredBy),
  );
}

/** The deadline excuses one short stall, so the stalls count only if they add up to more than the deadline. */
function withShortStalls({ service, outages: { periods }, episodes, endUs }: MeasuredRun): Values {
  const stalls = episodes
    .filter(({ disrupts }) => disrupts)
    .map(({ hitUs }) => longestOf(service.stalls, hitUs, service.firstAnswerTo(hitUs) ?? endUs));
  const downUs = totalOf([...periods, ...stalls]);
  return downUs - totalOf(periods) > service.rule.deadlineUs ? [1 - downUs / endUs] : [];
}

/** A stall during a disruptive fault that ends only because the clients stop, well before the end of the run. */
function openStall({ service: { stalls, usefulAnswers, rule }, episodes, endUs }: MeasuredRun): Period | undefined {
  const last = stalls.at(-1);
  if (last === undefined || endUs - last.untilUs <= rule.deadlineUs) return undefined;
  const isAnswered = (usefulAnswers.at(-1)?.endedUs ?? 0) >= last.untilUs;
  const isDisrupted = episodes.some(
    (episode) => episode.disrupts && episode.startUs < last.untilUs && (episode.endUs ?? endUs) >= last.untilUs,
  );
  return isDisrupted && !isAnswered ? last : undefined;
}

/** The length of the union of some periods. */
function totalOf(periods: readonly Period[]): number {
  let [totalUs, reachedUs] = [0, 0];
  for (const { fromUs, untilUs } of periods.toSorted((a, b) => a.fromUs - b.fromUs)) {
    totalUs += Math.max(0, untilUs - Math.max(fromUs, reachedUs));
    reachedUs = Math.max(reachedUs, untilUs);
  }
  return totalUs;
}
