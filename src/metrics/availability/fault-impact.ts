import type { Microseconds } from '../../sim/message.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import type { MeasuredRun } from '../metric.js';
import type { Downtime } from './downtime.js';
import { lengthOf, type Period } from './waits.js';

/**
 * An outage that starts when a fault ends is attributed to that fault only if the outage lasts longer than this
 * threshold.
 */
const AFTER_END: Microseconds = 1_000_000;
/**
 * If a non-disruptive fault starts within this time after a disruptive fault, the outage is attributed to the
 * disruptive fault.
 */
const PRECEDENCE: Microseconds = 2_000_000;

/**
 * The impact of one disruptive fault on clients. A time field is null if the run ended before the corresponding event
 * occurred.
 */
export interface Impact {
  readonly episode: MeasuredEpisode;
  /** The time at which service resumed and stayed up, or undefined if no client sent a request after the fault. */
  readonly recoveredUs: Microseconds | null | undefined;
  /**
   * The length of the fault's longest outage, or undefined if the fault only overlapped an outage caused by another
   * fault.
   */
  readonly outageUs: Microseconds | null | undefined;
  readonly isTolerated: boolean;
}

export function impactsOf(run: MeasuredRun): readonly Impact[] {
  const disruptions = run.episodes.filter(({ disrupts }) => disrupts);
  if (disruptions.length === 0 || !run.service.hasOperations) return [];
  const owners = ownersOf(run.outages.downtime, run.episodes);
  return disruptions.map((episode) => impactOf(episode, owners, run));
}

/**
 * Attributes each outage to at most one fault. The chosen fault is the latest one that was active when the outage began
 * or, if none was active, the first one that started during the outage.
 */
function ownersOf(
  { periods, stallUs, retryUs }: Downtime,
  episodes: readonly MeasuredEpisode[],
): ReadonlyMap<Period, MeasuredEpisode | undefined> {
  // An outage can appear to start slightly before the fault that caused it, because a request was already in flight.
  // Among faults that start within that margin, a fault on the leader takes priority.
  const rank = ({ hitUs, hitsOffice, disrupts }: MeasuredEpisode) =>
    hitUs + (hitsOffice ? stallUs : 0) - (disrupts ? 0 : PRECEDENCE);
  const ranked = episodes.toSorted((a, b) => rank(a) - rank(b));
  const owners = new Map<Period, MeasuredEpisode | undefined>();
  for (const [index, period] of periods.entries()) {
    const { fromUs, untilUs } = period;
    const isLong = lengthOf(period) > AFTER_END || period.resumedUs === null;
    const isInEffect = ({ hitUs, endUs }: MeasuredEpisode) =>
      hitUs < Math.min(untilUs, fromUs + stallUs) &&
      (endUs === null || fromUs <= Math.max(hitUs + retryUs, endUs + (isLong ? retryUs : 0)));
    const previous = periods[index - 1];
    const isRelapse = isLong && previous !== undefined && fromUs - previous.untilUs <= retryUs;
    owners.set(
      period,
      ranked.findLast(isInEffect) ??
        (isRelapse ? owners.get(previous) : undefined) ??
        episodes.find(({ disrupts, hitUs }) => disrupts && contains(period, hitUs)),
    );
  }
  return owners;
}

function impactOf(
  episode: MeasuredEpisode,
  owners: ReadonlyMap<Period, MeasuredEpisode | undefined>,
  { service, outages, boundUs, attemptUs, unsafe }: MeasuredRun,
): Impact {
  const { hitUs } = episode;
  const { periods, retryUs } = outages.downtime;
  const own = periods.filter((period) => owners.get(period) === episode);
  const ongoing = periods.find((period) => contains(period, hitUs));
  // Later waits that are short enough to be retries do not reset the recovery time, because lossy networks and dead
  // replicas cause such waits constantly.
  const first = own[0] !== undefined && own[0].fromUs <= hitUs + retryUs ? own[0] : undefined;
  const delaying = periods.filter(
    (period) =>
      period === ongoing ||
      period === first ||
      (owners.get(period) === episode &&
        (lengthOf(period) > Math.min(retryUs, AFTER_END) || period.resumedUs === null)),
  );
  const sinceHit = ({ fromUs, untilUs }: Period) => untilUs - Math.max(fromUs, hitUs);
  const answerUs = service.firstAnswerTo(hitUs);
  const ends = [...(service.askedUntil >= hitUs ? [answerUs] : []), ...delaying.map(({ resumedUs }) => resumedUs)];

  // The first response can be delayed by a later fault, whose outage must not be counted here.
  const foreign = periods.find((period) => period.untilUs > hitUs && owners.get(period) !== episode);
  const waitUs = service.longestWait(
    hitUs,
    Math.min(answerUs ?? Number.POSITIVE_INFINITY, foreign?.fromUs ?? Number.POSITIVE_INFINITY),
  );
  const outageUs = latest([waitUs, ...own.map((period) => (period.resumedUs === null ? null : sinceHit(period)))]);

  const downUs = delaying.reduce((sum, period) => sum + sinceHit(period), 0);
  const isBack =
    (answerUs !== null && answerUs - hitUs <= boundUs) || service.isUndisturbed(hitUs, Math.min(attemptUs, boundUs));
  const staysUp = outageUs !== null && ongoing?.resumedUs !== null && Math.max(outageUs, downUs) <= boundUs;
  return {
    episode,
    recoveredUs: ends.length === 0 ? undefined : latest(ends),
    outageUs: ongoing !== undefined && own.length === 0 ? undefined : outageUs,
    isTolerated: !unsafe && isBack && staysUp,
  };
}

function contains({ fromUs, untilUs }: Period, timeUs: Microseconds): boolean {
  return fromUs <= timeUs && timeUs < untilUs;
}

/** Returns the latest of the times, treating null as infinity. */
function latest(times: readonly (Microseconds | null)[]): Microseconds | null {
  return times.reduce((max, time) => (max === null || time === null ? null : Math.max(max, time)), 0);
}
