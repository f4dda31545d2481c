// What a metric leaves out because the run ends too early. The figures are true of the run, so none of these omissions
// changes a verdict.

import { LOST_WRITES } from './availability/lost-writes.ts';
import { CLIENT_OUTAGE, LONGEST_OUTAGE, RECOVERY_TIME, UNAVAILABILITY } from './availability/outage-metrics.ts';
import { TOTAL_OUTAGE, TOTAL_OUTAGE_PER_FAULT } from './availability/total-outage.ts';
import {
  DETECTION_TIME,
  firstDetectionOf,
  isCutShort,
  LAST_DETECTION,
  lastDetectionOf,
} from './leadership/detection.ts';
import { SPLIT_BRAIN_TIME } from './leadership/split-brain.ts';
import type { MeasuredRun, Sample } from './metric.ts';
import type { Omission } from './omission.ts';
import { MISTAKES } from './protocol/detectors.ts';
import { IN_DOUBT_TIME } from './protocol/in-doubt.ts';
import { transactionMeterOf } from './protocol/transactions.ts';
import type { Failure } from './timeline/failures.ts';
import { NEVER } from './timeline/periods.ts';
import { type Fault, stateAt } from './timeline/timeline.ts';
import { isFailover, type Vacancy } from './timeline/vacancies.ts';

const WITHOUT_FAULTS = `${MISTAKES}.without-faults`;

const UNTESTED = { shows: 'doubt', needsEverySeed: true } as const;

const TOO_SHORT = {
  what: 'covers less time than the detector may need for a suspicion, in total or during a network fault, and no node was suspected in that time',
  remedy: "Raise 'run.for' by many times the timeout",
  ...UNTESTED,
} as const;

const UNSUSPECTED = {
  what: 'leaves out failures that the settle phase ends before the detector has had to suspect them',
  remedy: "Raise 'run.for', or write 'for: forever'",
  shows: 'doubt',
} as const;

const OPEN_COMMITS = {
  what: 'leaves out committed transactions that a running participant has not finished when the run ends',
  coveredBy: IN_DOUBT_TIME,
  shows: 'lower-limit',
} as const;

export const runLimitOmissions: readonly Omission[] = [
  {
    name: 'too-short',
    metrics: [MISTAKES],
    ...TOO_SHORT,
    measure: (run, _context, samples) => (isTooShort(run, samples[MISTAKES]) ? [null] : []),
  },
  {
    name: 'too-short-accuracy',
    metrics: ['query-accuracy'],
    ...TOO_SHORT,
    measure: (run, _context, samples) => (isTooShort(run, samples[MISTAKES]) ? [0] : []),
  },
  {
    name: 'too-short-without-faults',
    metrics: [WITHOUT_FAULTS],
    what: 'covers only the time before the first fault, which is less than the detector may need for a suspicion',
    remedy: `Start the first fault after many times the timeout, or bound ${MISTAKES} in a scenario without faults`,
    ...UNTESTED,
    measure: ({ episodes, suspectsWithinUs = 0 }, _context, samples) => {
      const calmUs = episodes[0]?.startUs ?? 0;
      return calmUs > 0 && calmUs < suspectsWithinUs && areZero(samples[WITHOUT_FAULTS]) ? [null] : [];
    },
  },
  {
    name: 'unsuspected',
    metrics: [DETECTION_TIME],
    ...UNSUSPECTED,
    measure: (run) => unsuspected(run, firstDetectionOf),
  },
  {
    name: 'unsuspected-last',
    metrics: [LAST_DETECTION],
    ...UNSUSPECTED,
    measure: (run) => unsuspected(run, lastDetectionOf),
  },
  {
    name: 'unnoticed-loss',
    metrics: [
      ...[RECOVERY_TIME, 'recovery-time.leader', UNAVAILABILITY, LONGEST_OUTAGE, CLIENT_OUTAGE, TOTAL_OUTAGE],
      ...[TOTAL_OUTAGE_PER_FAULT, 'leaderless-time', SPLIT_BRAIN_TIME, LOST_WRITES],
    ],
    what: 'covers no failover, because no node suspected the leader before the settle phase or the end of the run',
    remedy: "Raise 'run.for'. If that does not help, or if you expect no failover, give the fault's length in 'for'",
    ...UNTESTED,
    measure: (run) =>
      !run.vacancies.some(isFailover) && run.vacancies.some((vacancy) => isUnnoticed(vacancy, run)) ? [null] : [],
  },
  {
    name: 'open-split-brain',
    metrics: [SPLIT_BRAIN_TIME],
    what: 'is still growing when the run ends',
    remedy: "Raise 'run.for' to see whether it stops",
    shows: 'doubt',
    measure: ({ timeline, settleStartUs, endUs }) => {
      // An ordinary change of leader may be in progress at the end, so both terms must span the settle phase.
      const { terms, stopped } = timeline.states.at(-1)!;
      const lasting = terms.filter(({ node, fromUs }) => !stopped.has(node) && fromUs <= settleStartUs);
      return settleStartUs < endUs && lasting.length > 1 ? [null] : [];
    },
  },
  {
    name: 'open-locks',
    metrics: ['lock-hold-time'],
    what: 'leaves out locks that a running participant still holds when the run ends',
    remedy: "Raise 'run.settle' to see how long they are held",
    shows: 'lower-limit',
    measure: (run, context) => transactionMeterOf(context).openLocks(run),
  },
  {
    name: 'open-transactions',
    metrics: ['transaction-time'],
    ...OPEN_COMMITS,
    measure: (run, context) => transactionMeterOf(context).openCommits('invokedUs', run),
  },
  {
    name: 'open-commits',
    metrics: ['transaction-time.commit'],
    ...OPEN_COMMITS,
    measure: (run, context) => transactionMeterOf(context).openCommits('decidedUs', run),
  },
];

function areZero(samples: readonly Sample[] = []): boolean {
  return samples.every(({ value }) => value === 0);
}

/** Whether the whole run, or the time that it leaves to a network fault, ends before a detector has had to react. */
function isTooShort(run: MeasuredRun, mistakes?: readonly Sample[]): boolean {
  if (!areZero(mistakes)) return false;
  const { endUs, suspectsWithinUs = 0, failures, timeline } = run;
  const networkFaults = timeline.faults.filter((fault) => fault.isOnNetwork && isEndedByRun(fault, run));
  const detectionsUs = failures.map(firstDetectionOf).filter((timeUs) => timeUs !== NEVER);
  return [{ fromUs: 0, untilUs: endUs }, ...networkFaults].some(({ fromUs, untilUs }) => {
    const lengthUs = Math.min(untilUs, endUs) - fromUs;
    return lengthUs < suspectsWithinUs && detectionsUs.every((timeUs) => timeUs < fromUs);
  });
}

/** These are the slowest detections, and each might have taken the detector's whole timeout. */
function unsuspected(run: MeasuredRun, detectionOf: (failure: Failure) => number): readonly number[] {
  const { suspectsWithinUs, failures } = run;
  const isLeftOut = (failure: Failure) =>
    detectionOf(failure) === NEVER && isCutShort(failure, run) && isEndedByRun(failure.fault, run);
  return suspectsWithinUs === undefined ? [] : failures.filter(isLeftOut).map(() => suspectsWithinUs);
}

/** Whether a longer run would give a fault more time. The last of a fault's repetitions is late in a run of any length. */
function isEndedByRun({ isOpenEnded = false, isRepeat, untilUs }: Fault, { settleStartUs }: MeasuredRun): boolean {
  return isOpenEnded && !isRepeat && untilUs >= settleStartUs;
}

/** Whether splitbrain, and not the scenario, ended the loss of a leader before any node had reacted to it. */
function isUnnoticed(vacancy: Vacancy, { timeline, settleStartUs }: MeasuredRun): boolean {
  const { isDisabled, detectedUs, fault, untilUs } = vacancy;
  if (!timeline.isContested || !timeline.showsDetection || !isDisabled || !fault?.isOpenEnded) return false;
  if (detectedUs !== NEVER || isFailover(vacancy)) return false;
  // If every node that could suspect the leader is stopped too, more time would change nothing.
  const { members, stopped } = stateAt(timeline, vacancy.fromUs);
  const isWatched = (timeline.appointers ?? members).some((node) => !stopped.has(node));
  return isWatched && (fault.untilUs === settleStartUs || untilUs === NEVER);
}
