import type { Microseconds } from '../../sim/message.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import type { MeasuredRun } from '../metric.js';
import { lengthOf, longestOf, type Period } from './stalls.js';

/** The impact of one disruptive fault on clients. A time is null if the run ended before service resumed. */
export interface Impact {
  readonly episode: MeasuredEpisode;
  /** The time at which service had recovered, or undefined if no client had a request after the fault. */
  readonly recoveredUs: Microseconds | null | undefined;
  /** The longest of the fault's outages, or the longest stall before the first answer if that is longer. */
  readonly stalledUs: Microseconds | null;
  readonly isTolerated: boolean;
}

export function impactsOf({ episodes, service, outages, boundUs, unsafe }: MeasuredRun): readonly Impact[] {
  const faults = service.hasOperations ? episodes.filter(({ disrupts }) => disrupts) : [];
  const { deadlineUs } = service.rule;
  const faultsOf = ({ fromUs, untilUs }: Period) => {
    const active = faults.filter(
      ({ hitUs, endUs }) => hitUs <= fromUs + deadlineUs && (endUs ?? fromUs) >= fromUs - deadlineUs,
    );
    const latestUs = Math.max(...active.map(({ hitUs }) => hitUs));
    const during = faults.filter(({ hitUs }) => fromUs <= hitUs && hitUs < untilUs);
    return [...active.filter(({ hitUs }) => hitUs === latestUs), ...during];
  };
  const owners = outages.periods.map(faultsOf);
  return faults.map((episode) => {
    const { hitUs } = episode;
    const own = outages.periods.filter((_, index) => owners[index]!.includes(episode));
    const answer = firstAnswerAfter(hitUs, service);
    const ends = [...answer, ...own.map(({ resumedUs }) => resumedUs)];
    const stalledUs = Math.max(lengthOf(longestOf(own, hitUs)), service.longestWait(hitUs, answer[0] ?? service.endUs));
    const downUs = own.reduce((sum, period) => sum + period.untilUs - Math.max(period.fromUs, hitUs), 0);
    const isUnfinished = own.at(-1)?.resumedUs === null;
    return {
      episode,
      recoveredUs: ends.length === 0 ? undefined : ends.includes(null) ? null : Math.max(...(ends as number[])),
      stalledUs: isUnfinished ? null : stalledUs,
      isTolerated: !unsafe && !isUnfinished && Math.max(stalledUs, downUs) <= boundUs,
    };
  });
}

/**
 * Returns the first answer to an operation invoked after a fault, or nothing if there is no such operation. A read can
 * be answered from a lease or a local copy while the service is down, so a write is required if there is one in time.
 */
function firstAnswerAfter(hitUs: Microseconds, service: MeasuredRun['service']): readonly (Microseconds | null)[] {
  const { operations, usefulAnswers, rule } = service;
  if (service.askedUntil < hitUs) return [];
  const write = operations.find((each) => each.invokedUs >= hitUs && rule.isWrite(each));
  const needsWrite = write !== undefined && write.invokedUs - hitUs <= rule.deadlineUs;
  return [
    usefulAnswers.find((each) => each.invokedUs >= hitUs && (!needsWrite || rule.isWrite(each)))?.endedUs ?? null,
  ];
}
