import type { Microseconds, NodeId } from '../../sim/message.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import {
  defineMetrics,
  ifAny,
  type MeasuredRun,
  type Meter,
  type MetricsContext,
  type Sample,
  since,
} from '../metric.js';
import { type LeadershipLog, leadershipLogOf } from './leadership-log.js';
import { type LeadershipWatch, leadershipWatchOf } from './leadership-watch.js';

/** Detection and failover after a fault disables the leader, and the total time without a leader. */
export const leaderRole = defineMetrics(
  {
    'detection-time': {
      unit: 'ms',
      about: 'Per fault that disables the leader: time until the leader is suspected or steps down.',
      revision: 2,
      words: ['detection', 'detect', 'suspicion', 'mttd'],
      appliesTo: ({ leaderRole, runsPrograms, asyncPrograms, isDetector }) =>
        (leaderRole !== null && !runsPrograms && !asyncPrograms) || isDetector === true,
      afterFault: { name: 'detection', about: () => 'first suspicion' },
    },
    'failover-time': {
      unit: 'ms',
      about:
        'Per fault that disables the leader: time until a successor is elected. There is no sample if the same node remains the leader.',
      revision: 2,
      words: ['failover', 'takeover'],
      appliesTo: (protocol) => protocol.leaderRole !== null,
      afterFault: { name: 'failover', about: (holder) => `new ${holder} elected` },
    },
    'leaderless-time': {
      unit: 'ms',
      about: 'Per run: time without a leader that can run and reach a majority, including start-up.',
      appliesTo: (protocol) => protocol.leaderRole !== null,
      isDetail: true,
    },
  },
  (context) => new LeadershipMeter(context),
);

class LeadershipMeter implements Meter {
  private readonly leadership: LeadershipLog;
  private readonly watch: LeadershipWatch | null;
  private readonly isDetector: boolean;

  constructor(context: MetricsContext) {
    this.leadership = leadershipLogOf(context);
    this.watch = leadershipWatchOf(context);
    this.isDetector = context.protocol.isDetector === true;
  }

  samples({ episodes }: MeasuredRun) {
    const hits = episodes.filter(({ hitsOffice }) => hitsOffice);
    const failovers = hits.filter((episode) => !leaderSurvived(episode, episodes, this.leadership, this.watch!));
    const wasSuspected = (episode: MeasuredEpisode) =>
      (detectedAt(episode, this.leadership) ?? Number.POSITIVE_INFINITY) <= (episode.endUs ?? episode.hitUs);
    const noticed = hits.filter((episode) => failovers.includes(episode) || wasSuspected(episode));
    const sinceHit = (timeOf: typeof detectedAt, those: readonly MeasuredEpisode[]) =>
      those.map((episode) => since(episode, timeOf(episode, this.leadership), episode.hitUs));
    return {
      // A failure detector is measured on every server, not only on a leader.
      'detection-time': this.isDetector ? this.detections(episodes) : sinceHit(detectedAt, noticed),
      'failover-time': sinceHit(succeededAt, failovers),
      'leaderless-time': ifAny(this.watch?.total() ?? null),
    };
  }

  private detections(episodes: readonly MeasuredEpisode[]): readonly Sample[] {
    return episodes.flatMap((episode) =>
      episode.disabled.map(({ node, suspected }) => {
        const detectedUs = suspected ? episode.startUs : this.leadership.firstSuspicionOf(node, episode.startUs);
        // A suspicion that starts after the node has recovered does not count as detecting the fault.
        return since(episode, detectedUs !== null && detectedUs < backAt(node, episode, episodes) ? detectedUs : null);
      }),
    );
  }
}

/**
 * Returns true if the node that a fault disabled was still the leader afterwards, in which case there was no failover
 * to measure.
 */
export function leaderSurvived(
  episode: MeasuredEpisode,
  episodes: readonly MeasuredEpisode[],
  log: LeadershipLog,
  watch: LeadershipWatch,
): boolean {
  const { holder, holderEpoch, hitUs, endUs, hitAgainUs } = episode;
  const successorUs = succeededAt(episode, log);
  if (successorUs === null) return hitAgainUs !== null || watch.isActing(holder!, holderEpoch);
  // No node had suspected the leader by the time that a later fault, such as a leadership transfer, replaced it.
  const doubtedUs = Math.min(successorUs, log.firstSuspicionOf(holder!, hitUs) ?? successorUs);
  return episodes.some(
    (later) =>
      endUs !== null &&
      later.startUs > endUs &&
      later.startUs <= doubtedUs &&
      later.holder === holder &&
      later.holderEpoch === holderEpoch,
  );
}

/**
 * Returns the time at which the disabled leader was first suspected. If the leader was already suspected before the
 * fault, returns the time of the fault.
 */
export function detectedAt(episode: MeasuredEpisode, leadership: LeadershipLog): Microseconds | null {
  const { hitUs, holder, wasSuspected } = episode;
  return wasSuspected ? hitUs : beforeNextHit(episode, leadership.firstSuspicionOf(holder!, hitUs));
}

/** When a successor was elected. */
export function succeededAt(episode: MeasuredEpisode, leadership: LeadershipLog): Microseconds | null {
  return beforeNextHit(episode, leadership.firstEntryAbove(episode.holderEpoch, episode.hitUs));
}

/** If the leader recovered and was then disabled again, later events are attributed to the second fault. */
function beforeNextHit({ hitAgainUs }: MeasuredEpisode, timeUs: Microseconds | null): Microseconds | null {
  return timeUs === null || (hitAgainUs !== null && timeUs >= hitAgainUs) ? null : timeUs;
}

/**
 * Returns the time at which a node was running again after this fault and any overlapping faults, or Infinity if it
 * never recovered.
 */
function backAt(node: NodeId, { endUs }: MeasuredEpisode, episodes: readonly MeasuredEpisode[]): Microseconds {
  let back = endUs ?? Number.POSITIVE_INFINITY;
  for (const { nodes, startUs, endUs: nextUs } of episodes) {
    if (startUs <= back && nodes.includes(node)) back = Math.max(back, nextUs ?? Number.POSITIVE_INFINITY);
  }
  return back;
}
