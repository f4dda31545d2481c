import type { Microseconds } from '../../sim/message.js';
import type { ClientOperation } from '../../workloads/history-recorder.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import type { MeasuredRun } from '../metric.js';
import { lengthOf, longestOf, type Period } from './stalls.js';

/** The impact of one fault on clients. A time is null if the run ended before service resumed. */
export interface Impact extends Onset {
  /** The time at which service had recovered, or undefined if no client had a request after the fault. */
  readonly recoveredUs: Microseconds | null | undefined;
  /** The longest of the fault's outages, or the longest stall before the first answer if that is longer. */
  readonly stalledUs: Microseconds | null;
  /** The observed parts of the recovery and of the stall, which are lower limits if the times above are null. */
  readonly observed: { readonly recoveryUs: Microseconds; readonly stallUs: Microseconds };
  readonly isTolerated: boolean;
}

/** A fault, and the time from which its recovery is measured. */
interface Onset {
  readonly episode: MeasuredEpisode;
  readonly onsetUs: Microseconds;
}

/** Measures every disruptive fault, a command that makes an operation fail, and any fault that an outage belongs to or begins in. */
export function impactsOf({ episodes, service, outages, boundUs, unsafe }: MeasuredRun): readonly Impact[] {
  if (!service.hasOperations) return [];
  const faults = onsetsOf(episodes, outages.periods, service.rule.deadlineUs);
  const owners = outages.periods.map((outage) => ownersOf(outage, faults, service.rule.deadlineUs));
  return faults.flatMap((fault) => {
    const { episode, onsetUs } = fault;
    const { endUs, disrupts } = episode;
    const own = outages.periods.filter((_, index) => owners[index]!.has(fault));
    const beginsInFault = ({ fromUs }: Period) => onsetUs <= fromUs && fromUs <= (endUs ?? fromUs);
    const failed = episode.mayDisrupt ? firstFailureAfter(episode, episodes, service) : undefined;
    if (!disrupts && failed === undefined && own.length === 0 && !outages.periods.some(beginsInFault)) return [];
    const hitUs = interruptedAt(episode, service);
    const answer = firstAnswerAfter(Math.max(hitUs, failed?.invokedUs ?? hitUs), service);
    const ends = [...answer, ...own.map(({ resumedUs }) => resumedUs)];
    const firstStallUs = service.longestWait(onsetUs, answer[0] ?? service.endUs);
    const stalledUs = Math.max(lengthOf(longestOf(own, onsetUs)), firstStallUs);
    const downUs = own.reduce((sum, period) => sum + period.untilUs - Math.max(period.fromUs, onsetUs), 0);
    const isUnfinished = own.at(-1)?.resumedUs === null;
    const downUntilUs = Math.max(own.at(-1)?.untilUs ?? onsetUs, answer[0] ?? lastWaitAfter(hitUs, service));
    return {
      ...fault,
      observed: { recoveryUs: downUntilUs - onsetUs, stallUs: stalledUs },
      recoveredUs: ends.length === 0 ? undefined : ends.includes(null) ? null : Math.max(...(ends as number[])),
      stalledUs: isUnfinished ? null : stalledUs,
      isTolerated: !unsafe && !isUnfinished && Math.max(stalledUs, downUs) <= boundUs,
    };
  });
}

/** A leader behind lossy links may answer clients until it is deposed. Those answers do not show a recovery. */
function interruptedAt({ hitUs, confirmedUs = hitUs }: MeasuredEpisode, service: MeasuredRun['service']): Microseconds {
  if (confirmedUs === hitUs) return hitUs;
  const [answeredUs] = firstAnswerAfter(hitUs, service);
  return answeredUs != null && answeredUs < confirmedUs ? confirmedUs : hitUs;
}

/** The first operation that is in flight within the deadline after a fault, and ends unanswered before the next fault. */
function firstFailureAfter(
  { startUs }: MeasuredEpisode,
  episodes: readonly MeasuredEpisode[],
  { operations, rule, endUs }: MeasuredRun['service'],
): ClientOperation | undefined {
  const nextUs = episodes.find((each) => each.startUs > startUs)?.startUs ?? endUs;
  return operations
    .filter(({ outcome, invokedUs }) => outcome === 'info' && invokedUs <= startUs + rule.deadlineUs)
    .find(({ endedUs }) => startUs <= endedUs! && endedUs! < nextUs);
}

/** The outages that begin after the first fault and belong to no fault. */
export function unownedOutages({ episodes, service, outages: { periods } }: MeasuredRun) {
  if (episodes.length === 0 || periods.length === 0) return [];
  const { deadlineUs } = service.rule;
  const faults = onsetsOf(episodes, periods, deadlineUs);
  return periods.filter((each) => each.fromUs > episodes[0]!.startUs && ownersOf(each, faults, deadlineUs).size === 0);
}

/**
 * A fault may disable the leader some time after it starts. Recovery is then measured from that time, or from the
 * beginning of the fault's first outage if that is earlier, so that a recovery time leaves out no outage.
 */
function onsetsOf(episodes: readonly MeasuredEpisode[], outages: readonly Period[], deadlineUs: Microseconds) {
  const starts = episodes.map((episode): Onset => ({ episode, onsetUs: episode.startUs }));
  const owners = outages.map((outage) => ownersOf(outage, starts, deadlineUs));
  return starts.map((start): Onset => {
    const { startUs, hitUs } = start.episode;
    const first = outages.find(({ untilUs }, index) => untilUs > startUs && owners[index]!.has(start));
    return { episode: start.episode, onsetUs: Math.max(startUs, Math.min(hitUs, first?.fromUs ?? hitUs)) };
  });
}

/**
 * Returns the faults to which an outage is attributed: the latest fault that was active around its start, and every
 * fault that took effect during the outage. The latest disruptive fault is included too, so that the outage is not
 * attributed only to a harmless fault that started later.
 */
function ownersOf({ fromUs, untilUs }: Period, faults: readonly Onset[], deadlineUs: Microseconds) {
  const active = faults.filter(
    ({ onsetUs, episode }) => onsetUs <= fromUs + deadlineUs && (episode.endUs ?? fromUs) >= fromUs - deadlineUs,
  );
  const during = faults.filter(({ onsetUs }) => fromUs <= onsetUs && onsetUs < untilUs);
  return new Set([...latestOf(active), ...latestOf(active.filter(({ episode }) => episode.disrupts)), ...during]);
}

function latestOf(faults: readonly Onset[]): readonly Onset[] {
  const latestUs = faults.reduce((latest, { onsetUs }) => Math.max(latest, onsetUs), 0);
  return faults.filter(({ onsetUs }) => onsetUs === latestUs);
}

/** Returns the first answer that shows a recovery from a fault, or nothing if no operation follows the fault. */
function firstAnswerAfter(hitUs: Microseconds, service: MeasuredRun['service']): readonly (Microseconds | null)[] {
  if (service.askedUntil < hitUs) return [];
  return [service.usefulAnswers.find(showsRecovery(hitUs, service))?.endedUs ?? null];
}

/** The end of the last operation that could have shown a recovery. Nothing is known about the time after it. */
function lastWaitAfter(hitUs: Microseconds, service: MeasuredRun['service']): Microseconds {
  const probes = service.operations.filter(showsRecovery(hitUs, service));
  return probes.reduce((lastUs, { endedUs }) => Math.max(lastUs, endedUs ?? service.endUs), hitUs);
}

/**
 * Selects the operations whose answer shows a recovery. A read can be answered from a lease or a local copy while the
 * service is down, so a write is required if there is one in time.
 */
function showsRecovery(hitUs: Microseconds, { operations, rule }: MeasuredRun['service']) {
  const write = operations.find((each) => each.invokedUs >= hitUs && rule.isWrite(each));
  const needsWrite = write !== undefined && write.invokedUs - hitUs <= rule.deadlineUs;
  return (each: ClientOperation): boolean => each.invokedUs >= hitUs && (!needsWrite || rule.isWrite(each));
}
