import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import type { Microseconds } from '../../sim/message.ts';
import {
  defineMetrics,
  type MeasuredRun,
  type MetricsContext,
  type Sample,
  timeSample,
  vacancySample,
} from '../metric.ts';
import { detectorsOf, mayBeDetector } from '../protocol/is-detector.ts';
import type { Failure } from '../timeline/failures.ts';
import { lengthOf, NEVER } from '../timeline/periods.ts';
import { isUnfinished } from '../timeline/vacancies.ts';
import { hasFailovers } from './leadership.ts';

export const DETECTION_TIME = 'detection-time';
export const LAST_DETECTION = 'detection-time.last';

const UNDETECTED = 'not suspected while the fault lasted';

export const detection = defineMetrics(
  {
    [DETECTION_TIME]: {
      unit: 'ms',
      mainFigure: { rank: 4, statistic: 'p50' },
      about:
        'Per loss of the leader: time until the leader is suspected or steps down. A real server suspects the leader when it becomes a candidate. For a failure detector, per server that a fault disables: time until the first observer that trusted it suspects it. A suspicion that is retracted during the failure does not count.',
      revision: 6,
      words: ['detection', 'detect', 'suspicion', 'mttd'],
      appliesTo: (protocol) =>
        (protocol.leaderRole !== null && capabilitiesOf(protocol).isDeclared) ||
        mayBeDetector(protocol) ||
        protocol.observes?.includes('role') === true,
      afterFault: { about: () => 'failure noticed', ifCensored: UNDETECTED },
    },
    // Chen, Toueg & Aguilera (2002) define T_D for each observer.
    [LAST_DETECTION]: {
      unit: 'ms',
      mainFigure: { rank: 4, statistic: 'p50' },
      about:
        'Per server that a fault disables: time until every observer has suspected it. An observer that a fault disables first is left out.',
      revision: 4,
      appliesTo: mayBeDetector,
      afterFault: { about: () => 'last observer suspects', ifCensored: UNDETECTED },
    },
  },
  (context) => {
    const detectors = detectorsOf(context);
    return { samples: (run) => (detectors.subjects.length > 0 ? ofServers(run) : ofLeaders(run, context)) };
  },
);

function ofLeaders({ vacancies, timeline, endUs }: MeasuredRun, { protocol }: MetricsContext) {
  if (!timeline.showsDetection) return {};
  // Detection is needed only until the leader is replaced or has recovered.
  const measured = vacancies.filter(
    (vacancy) =>
      vacancy.detectedUs !== NEVER || (vacancy.isDisabled && isUnfinished(vacancy) && hasFailovers(protocol)),
  );
  return { [DETECTION_TIME]: measured.map((vacancy) => vacancySample(vacancy, vacancy.detectedUs, endUs)) };
}

function ofServers(run: MeasuredRun) {
  const samplesAt = (timeOf: (failure: Failure) => Microseconds) =>
    run.failures.flatMap((failure) => sampleOf(failure, timeOf(failure), run));
  return { [DETECTION_TIME]: samplesAt(firstDetectionOf), [LAST_DETECTION]: samplesAt(lastDetectionOf) };
}

/** A false suspicion from before the failure detects nothing, unless no observer is left to detect it. */
export function firstDetectionOf({ fromUs, suspectedUs }: Failure): Microseconds {
  const later = suspectedUs.filter((timeUs) => timeUs > fromUs);
  return later.length === 0 ? fromUs : Math.min(...later);
}

export function lastDetectionOf({ fromUs, suspectedUs }: Failure): Microseconds {
  return Math.max(fromUs, ...suspectedUs);
}

/** Whether splitbrain, and not the scenario, ended a failure before a correct detector had to notice it. */
export function isCutShort(failure: Failure, { settleStartUs, boundUs }: MeasuredRun): boolean {
  return (failure.fault.isRandom || failure.untilUs === settleStartUs) && lengthOf(failure) < boundUs;
}

function sampleOf(failure: Failure, detectedUs: Microseconds, run: MeasuredRun): readonly Sample[] {
  if (detectedUs !== NEVER || failure.untilUs === NEVER) return [timeSample(failure, detectedUs, run.endUs)];
  // The server came back undetected. No longer run would change that, so the sample exceeds every bound.
  return isCutShort(failure, run) ? [] : [{ value: null, fault: failure.fault.id }];
}
