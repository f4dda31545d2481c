// The events that the definition of a metric leaves out. They are measured too, so that a bound cannot pass silently
// because of them.

import { availableTime } from './availability/availability.ts';
import { settlePhaseOmission } from './availability/fault-phase.ts';
import { START_UP_TIME, unaskedAtStart } from './availability/start-up.ts';
import { TOTAL_OUTAGE } from './availability/total-outage.ts';
import { firstDetectionOf, isCutShort, LAST_DETECTION, lastDetectionOf } from './leadership/detection.ts';
import { unloggedFailovers } from './leadership/unlogged-failovers.ts';
import type { MeasuredRun } from './metric.ts';
import type { Omission, Values } from './omission.ts';
import { runLimitOmissions } from './run-limits.ts';
import type { Failure } from './timeline/failures.ts';
import { clipped, coverageOf, lengthOf, merged, NEVER, type Period, totalOf } from './timeline/periods.ts';
import { isAbandoned, isFailover, type Vacancy } from './timeline/vacancies.ts';

const OPEN_STALL = {
  what: 'leaves out the rest of a stall that is in progress when the clients stop writing',
  remedy: "Keep the clients writing until the end, or end the faults well before 'run.for'",
  cause: 'unobserved',
} as const;

const CUT_SHORT = {
  what: 'leaves out failures that the nemesis or the settle phase ends before they are suspected',
  remedy: 'Let the faults last longer',
  cause: 'unobserved',
} as const;

const UNASKED_VACANCY = {
  what: 'leaves out leaderless time that did not count as an outage',
  remedy: "Raise 'clients.rate'",
} as const;

export const omissions: readonly Omission[] = [
  {
    name: 'same-leader',
    metrics: ['failover-time'],
    what: 'leaves out faults after which the same node leads again',
    coveredBy: 'leaderless-time',
    measure: (run) =>
      endedVacancies(run)
        .filter((vacancy) => !isFailover(vacancy) && !isAbandoned(vacancy))
        .map(lengthOf),
  },
  {
    name: 'unlogged-failover',
    metrics: ['failover-time', 'leaderless-time'],
    what: 'leaves out a period in which writes succeeded while the leader was down or its disk hung, and no log pattern saw a successor',
    remedy: "If another node took over, add its log line to 'logs'",
    hasNoValue: true,
    cause: 'unobserved',
    isAlwaysReported: true,
    measure: (run, { protocol }) => unloggedFailovers(run, protocol).map(() => null),
  },
  {
    name: 'undetected',
    metrics: ['detection-time'],
    what: 'leaves out faults that end before a node suspects the leader',
    coveredBy: 'leaderless-time',
    measure: (run) =>
      endedVacancies(run)
        .filter(({ isDisabled, detectedUs }) => isDisabled && detectedUs === NEVER)
        .map(lengthOf),
  },
  { name: 'cut-short', metrics: ['detection-time'], ...CUT_SHORT, measure: (run) => cutShort(run, firstDetectionOf) },
  { name: 'cut-short-last', metrics: [LAST_DETECTION], ...CUT_SHORT, measure: (run) => cutShort(run, lastDetectionOf) },
  {
    name: 'later-observers',
    metrics: ['detection-time'],
    what: 'leaves out every observer except the first',
    coveredBy: LAST_DETECTION,
    measure: (_run, _context, samples) => (samples[LAST_DETECTION] ?? []).map(({ value }) => value),
  },
  {
    name: 'unasked-vacancy',
    metrics: ['longest-outage', 'unavailability'],
    ...UNASKED_VACANCY,
    measure: (run) => withVacancies(run).map(lengthOf),
  },
  {
    name: 'unasked-vacancy-total',
    metrics: [TOTAL_OUTAGE],
    ...UNASKED_VACANCY,
    measure: (run) => ofAny(withVacancies(run), totalOf),
  },
  {
    name: 'unasked-vacancy-time',
    metrics: ['available-time'],
    ...UNASKED_VACANCY,
    isAlwaysReported: true,
    measure: (run) => ofAny(withVacancies(run), (down) => availableTime(run, down)),
  },
  {
    name: 'late-first-request',
    metrics: [START_UP_TIME],
    what: 'leaves out the time before a late first request, although no leader shows when the service began to work',
    remedy: "Raise 'clients.rate'",
    measure: (run) =>
      run.timeline.terms.length === 0 && unaskedAtStart(run) > 0 ? [run.service.firstAnswerTo(0)] : [],
  },
  {
    name: 'slow-start-up',
    metrics: ['available-time'],
    what: 'leaves out a start-up that takes most of the run',
    coveredBy: START_UP_TIME,
    measure: (run) => {
      const measured = 1 - run.disturbances.measuredFromUs / run.endUs;
      return measured < 1 / 2 ? [measured * availableTime(run)] : [];
    },
  },
  {
    name: 'short-stalls',
    metrics: ['available-time'],
    what: 'leaves out repeated stalls that are shorter than the outage threshold',
    coveredBy: 'unavailability',
    measure: withShortStalls,
  },
  {
    name: 'open-stall',
    metrics: ['longest-outage', 'unavailability'],
    ...OPEN_STALL,
    measure: (run) => (openStall(run) === undefined ? [] : [null]),
  },
  {
    name: 'open-stall-time',
    metrics: ['available-time'],
    ...OPEN_STALL,
    isAlwaysReported: true,
    measure: (run) => {
      const stall = openStall(run);
      if (stall === undefined) return [];
      const earlier = run.outages.periods.filter(({ fromUs }) => fromUs <= stall.fromUs);
      return [availableTime(run, merged([...earlier, { fromUs: stall.fromUs, untilUs: run.endUs }]))];
    },
  },
  {
    name: 'time-without-clients',
    metrics: ['available-time'],
    what: 'counts the time after the clients stop as available',
    remedy: 'Keep the clients running until the end, or shorten run.settle',
    measure: (run) => {
      const { service, endUs } = run;
      const { periods } = run.outages;
      const testedUs = service.waits.reduce((last, { untilUs }) => Math.max(last, untilUs), 0);
      return periods.length > 0 && endUs - testedUs > service.rule.outageThresholdUs
        ? [availableTime(run, periods, testedUs)]
        : [];
    },
  },
  settlePhaseOmission,
  ...runLimitOmissions,
];

/** The omissions to measure and report for a scenario that lists these metrics. */
export function omissionsFor(listed: readonly { readonly metric: string }[]): readonly Omission[] {
  const isListed = (name: string | undefined) => listed.some(({ metric }) => metric === name);
  return omissions.filter(
    ({ metrics, coveredBy, isAlwaysReported }) => (isAlwaysReported || metrics.some(isListed)) && !isListed(coveredBy),
  );
}

/** The outage threshold allows one short stall, so the stalls count only if they add up to more than it. */
function withShortStalls(run: MeasuredRun): Values {
  const { incidents, disturbances, service } = run;
  // Under a degrading fault, the stalls are slow responses, which the threshold is meant to judge.
  const stalls = incidents
    .filter(({ mainFault }) => mainFault.disrupts)
    .flatMap(({ recovery }) => clipped(disturbances.abnormal, recovery.fromUs, recovery.untilUs));
  const down = merged([...disturbances.outages, ...stalls].sort((a, b) => a.fromUs - b.fromUs));
  return totalOf(down) - totalOf(disturbances.outages) > service.rule.outageThresholdUs
    ? [availableTime(run, down)]
    : [];
}

/** A vacancy is unobserved if the time in it without a waiting request exceeds this fraction of the outage threshold. */
const UNASKED_FRACTION = 0.1;

/**
 * The outages, joined with the vacancies that interrupt the service unobserved. It is empty unless that adds more than an
 * outage threshold. If clients were asking throughout a vacancy, more requests would not make it an outage.
 */
function withVacancies({ incidents, disturbances: { outages }, service }: MeasuredRun): readonly Period[] {
  const { outageThresholdUs } = service.rule;
  const long = incidents.flatMap(({ leaderless }) => leaderless).filter((each) => lengthOf(each) > outageThresholdUs);
  if (long.length === 0) return [];
  const askedUs = coverageOf(merged(service.waits));
  const vacancies = long.filter(
    (each) => lengthOf(each) - askedUs(each.fromUs, each.untilUs) > UNASKED_FRACTION * outageThresholdUs,
  );
  const down = merged([...outages, ...vacancies].sort((a, b) => a.fromUs - b.fromUs));
  return totalOf(down) - totalOf(outages) > outageThresholdUs ? down : [];
}

function ofAny(periods: readonly Period[], figureOf: (periods: readonly Period[]) => number): Values {
  return periods.length === 0 ? [] : [figureOf(periods)];
}

function endedVacancies({ vacancies }: MeasuredRun): readonly Vacancy[] {
  return vacancies.filter(({ untilUs }) => untilUs !== NEVER);
}

function cutShort(run: MeasuredRun, detectionOf: (failure: Failure) => number): Values {
  return run.failures.filter((failure) => detectionOf(failure) === NEVER && isCutShort(failure, run)).map(lengthOf);
}

/** A stall that ends only because the clients stop, or turn to their final reads, well before the end of the run. */
function openStall(run: MeasuredRun): Period | undefined {
  const {
    service: { stalls, usefulAnswers, operations, rule },
    episodes,
    endUs,
    settleStartUs,
  } = run;
  const isDisrupted = ({ untilUs }: Period) =>
    episodes.some((episode) => episode.disrupts && episode.startUs < untilUs && (episode.endUs ?? endUs) >= untilUs);
  const endsEarly = ({ untilUs }: Period) => endUs - untilUs > rule.outageThresholdUs;
  const last = stalls.at(-1);
  if (last === undefined) return undefined;
  if ((usefulAnswers.at(-1)?.endedUs ?? 0) < last.untilUs && endsEarly(last) && isDisrupted(last)) return last;
  // A replica may answer the final reads while writes would still fail.
  const write = operations.findLast((each) => rule.isWrite(each));
  if (write === undefined || write.invokedUs > settleStartUs || rule.isAnswer(write)) return undefined;
  const writtenUs = usefulAnswers.findLast((each) => rule.isWrite(each))?.endedUs ?? 0;
  const stall = stalls.findLast(({ fromUs, untilUs }) => fromUs <= write.invokedUs && write.invokedUs < untilUs);
  if (stall === undefined || writtenUs >= write.invokedUs || stall.untilUs < settleStartUs - rule.outageThresholdUs)
    return undefined;
  return endsEarly(stall) && (isDisrupted(stall) || lengthOf(stall) > rule.outageThresholdUs) ? stall : undefined;
}
