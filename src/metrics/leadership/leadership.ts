import { hostOf } from '../../protocols/kit/host.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import {
  defineMetrics,
  ifAny,
  type MeasuredProtocol,
  type MeasuredRun,
  type Meter,
  type MetricsContext,
  observedFor,
  type Sample,
  since,
} from '../metric.js';
import { type Detectors, detectorsOf, mayBeDetector } from '../protocol/is-detector.js';
import { type Entry, type LeadershipLog, leadershipLogOf } from './leadership-log.js';
import { type LeadershipWatch, leadershipWatchOf } from './leadership-watch.js';
import { downtimesOf, wasWrittenWithout } from './unlogged-failovers.js';

export const UNDETECTED = 'not suspected while the fault lasted';

/** Each transaction has a fixed coordinator, which no other coordinator replaces. */
const hasFailovers = ({ leaderRole, transactions }: MeasuredProtocol) =>
  leaderRole !== null && transactions === undefined;

/** Detection and failover after a fault disables the leader, and the total time without a leader. */
export const leaderRole = defineMetrics(
  {
    'detection-time': {
      unit: 'ms',
      mainFigure: { rank: 4, statistic: 'p50' },
      about:
        'Per fault that disables the leader: time until the leader is suspected or steps down. A real server suspects the leader when it becomes a candidate. For a failure detector, per server that a fault disables: time until the first observer suspects it.',
      revision: 3,
      words: ['detection', 'detect', 'suspicion', 'mttd'],
      appliesTo: (protocol) =>
        (protocol.leaderRole !== null && hostOf(protocol).isDeclared) ||
        mayBeDetector(protocol) ||
        protocol.observes?.includes('role') === true,
      afterFault: { about: () => 'failure noticed', ifCensored: UNDETECTED },
    },
    'failover-time': {
      unit: 'ms',
      about: 'Per failover: time from the fault until another node is the leader.',
      revision: 3,
      words: ['failover', 'takeover'],
      appliesTo: hasFailovers,
      afterFault: { about: (holder) => `new ${holder} elected` },
    },
    'leader-changes': {
      unit: 'count',
      mainFigure: { rank: 9, statistic: 'mean' },
      about: 'Per run: how often a different node became the leader. The first election and re-elections do not count.',
      appliesTo: hasFailovers,
      isDetail: true,
    },
    'leaderless-time': {
      unit: 'ms',
      about: 'Per run: time in which there is no leader or it is disabled, including start-up.',
      revision: 2,
      appliesTo: (protocol) => protocol.leaderRole !== null,
      isDetail: true,
    },
  },
  (context) => new LeadershipMeter(context),
);

class LeadershipMeter implements Meter {
  private readonly leadership: LeadershipLog;
  private readonly watch: LeadershipWatch | null;
  private readonly protocol: MeasuredProtocol;
  private readonly context: MetricsContext;
  private readonly detectors: Detectors;

  constructor(context: MetricsContext) {
    this.context = context;
    downtimesOf(context);
    this.detectors = detectorsOf(context);
    this.leadership = leadershipLogOf(context);
    this.watch = leadershipWatchOf(context);
    this.protocol = context.protocol;
  }

  samples(run: MeasuredRun) {
    const { episodes, endUs } = run;
    const unlogged = unloggedFailovers(run, this.context);
    const { leadership, protocol, watch } = this;
    const lost = watch !== null && hasFailovers(protocol) ? lostTerms(episodes, leadership, watch) : [];
    const detections = episodes.flatMap((episode) => {
      const sample = detectionOf(episode, lost, leadership);
      return sample === null ? [] : [observedFor(sample, endUs - episode.hitUs)];
    });
    return {
      // A failure detector is measured on every server, not only on a leader.
      'detection-time': this.detectors.subjects.length > 0 ? this.detections(episodes, endUs) : detections,
      'failover-time': failoversAmong(lost, leadership)
        .filter((episode) => !unlogged.includes(episode))
        .map((episode) =>
          observedFor(since(episode, successorOf(episode, leadership)?.timeUs, episode.hitUs), endUs - episode.hitUs),
        ),
      // A program that never reports a leader may still change it.
      'leader-changes':
        hasFailovers(protocol) && leadership.entries.length > 0 && unlogged.length === 0
          ? [changesAmong(leadership.entries)]
          : [],
      'leaderless-time': unlogged.length > 0 ? [] : ifAny(this.watch?.total() ?? null),
    };
  }

  private detections(episodes: readonly MeasuredEpisode[], endUs: Microseconds): readonly Sample[] {
    const { subjects } = this.detectors;
    return episodes.flatMap((episode) =>
      episode.disabled
        .filter(({ node }) => subjects.includes(node))
        .map(({ node, suspected }) => {
          const detectedUs = suspected ? episode.startUs : this.leadership.firstSuspicionOf(node, episode.startUs);
          // A suspicion that starts after the node has recovered does not count as detecting the fault.
          return detectionBefore(backAt(node, episode, episodes), detectedUs, episode, endUs);
        }),
    );
  }
}

/** A detector's sample. If the node came back undetected, no longer run would detect it, so it exceeds every bound. */
export function detectionBefore(
  backUs: Microseconds,
  detectedUs: Microseconds | null,
  episode: MeasuredEpisode,
  endUs: Microseconds,
): Sample {
  const sample = since(episode, detectedUs !== null && detectedUs < backUs ? detectedUs : null);
  return backUs > endUs ? observedFor(sample, endUs - episode.startUs) : sample;
}

function detectionOf(episode: MeasuredEpisode, lost: readonly MeasuredEpisode[], log: LeadershipLog): Sample | null {
  if (!episode.disablesLeader || !log.showsDetection) return null;
  const detectedUs = detectedAt(episode, log);
  // Detection is needed only until the leader is replaced or has recovered.
  const neededUs = lost.includes(episode) ? successorOf(episode, log)?.timeUs : episode.endUs;
  if (lost.includes(episode) && neededUs === undefined) return since(episode, detectedUs, episode.hitUs);
  const isInTime = detectedUs !== null && detectedUs <= (neededUs ?? Number.POSITIVE_INFINITY);
  return isInTime ? since(episode, detectedUs, episode.hitUs) : null;
}

/** Returns the faults after which the clients' results show a new leader, although no log pattern has reported one. */
export function unloggedFailovers(run: MeasuredRun, context: MetricsContext): readonly MeasuredEpisode[] {
  const log = leadershipLogOf(context);
  return run.episodes.filter(
    (episode) =>
      episode.disablesLeader && successorOf(episode, log) === undefined && wasWrittenWithout(episode, run, context),
  );
}

/** For each fault that disabled the leader without a failover, the time until the same node could lead again. */
export function withoutFailover(episodes: readonly MeasuredEpisode[], context: MetricsContext): readonly number[] {
  const [log, watch] = [leadershipLogOf(context), leadershipWatchOf(context)];
  if (watch === null || !hasFailovers(context.protocol)) return [];
  const lost = lostTerms(episodes, log, watch);
  return episodes.flatMap((episode) => {
    const { disablesLeader, holder, hitUs, endUs } = episode;
    if (!disablesLeader) return [];
    if (leaderSurvived(episode, episodes, log, watch)) return endUs === null ? [] : [endUs - hitUs];
    const successor = successorOf(episode, log);
    return lost.includes(episode) && successor?.node === holder ? [successor.timeUs - hitUs] : [];
  });
}

/** For each server that was already suspected when a fault disabled it, the time until the next suspicion began. */
export function withoutEarlierSuspicions(
  episodes: readonly MeasuredEpisode[],
  context: MetricsContext,
): readonly number[] {
  const log = leadershipLogOf(context);
  if (detectorsOf(context).subjects.length === 0) return [];
  return episodes.flatMap((episode) =>
    episode.disabled.flatMap(({ node, suspected }) => {
      const nextUs = suspected ? log.firstSuspicionOf(node, episode.startUs) : null;
      return nextUs != null && nextUs < backAt(node, episode, episodes) ? [nextUs - episode.startUs] : [];
    }),
  );
}

/** For each fault that disabled the leader and has no detection time, the time for which it went undetected. */
export function withoutDetection(episodes: readonly MeasuredEpisode[], context: MetricsContext): readonly number[] {
  const [log, watch] = [leadershipLogOf(context), leadershipWatchOf(context)];
  if (watch === null || context.protocol.isDetector || !log.showsDetection) return [];
  const lost = hasFailovers(context.protocol) ? lostTerms(episodes, log, watch) : [];
  return episodes.flatMap((episode) => {
    const { disablesLeader, hitUs, endUs } = episode;
    if (!disablesLeader || endUs === null || detectionOf(episode, lost, log) !== null) return [];
    // A later fault on a leader that is already suspected needs no detection.
    if (!lost.includes(episode) && !leaderSurvived(episode, episodes, log, watch)) return [];
    return [Math.min(endUs, successorOf(episode, log)?.timeUs ?? endUs) - hitUs];
  });
}

/** Counts the changes of leader. A node that takes the role in an earlier epoch replaces nobody. */
function changesAmong(entries: readonly Entry[]): number {
  let changes = 0;
  let [latest] = entries;
  for (const entry of entries) {
    if (entry.epoch < latest!.epoch) continue;
    if (entry.node !== latest!.node) changes += 1;
    latest = entry;
  }
  return changes;
}

/** Returns the faults that ended a leader's term. If several faults disabled the leader, only the first is returned. */
export function lostTerms(
  episodes: readonly MeasuredEpisode[],
  log: LeadershipLog,
  watch: LeadershipWatch,
): readonly MeasuredEpisode[] {
  const hits = episodes.filter((episode) => episode.disablesLeader && !leaderSurvived(episode, episodes, log, watch));
  const inOrder = hits.toSorted((a, b) => a.hitUs - b.hitUs);
  return hits.filter((hit) => inOrder.find((first) => isSameTerm(first, hit, log)) === hit);
}

/** In a protocol without epochs, a node starts a new term when it leads again after it was replaced. */
function isSameTerm(first: MeasuredEpisode, later: MeasuredEpisode, log: LeadershipLog): boolean {
  if (first.holder !== later.holder || first.holderEpoch !== later.holderEpoch) return false;
  const replacedUs = log.electionAfter(first)?.timeUs ?? Number.POSITIVE_INFINITY;
  return !log.entries.some(({ node, timeUs }) => node === later.holder && timeUs > replacedUs && timeUs <= later.hitUs);
}

/** A leader that is elected again has not failed over. */
export function failoversAmong(lost: readonly MeasuredEpisode[], log: LeadershipLog): readonly MeasuredEpisode[] {
  return lost.filter((episode) => successorOf(episode, log)?.node !== episode.holder);
}

/**
 * Returns true if the node that a fault disabled was still the leader afterwards, in which case there was no failover
 * to measure.
 */
function leaderSurvived(
  episode: MeasuredEpisode,
  episodes: readonly MeasuredEpisode[],
  log: LeadershipLog,
  watch: LeadershipWatch,
): boolean {
  const { holder, holderEpoch, hitUs, endUs, hitAgainUs } = episode;
  const successorUs = successorOf(episode, log)?.timeUs;
  if (successorUs === undefined) return hitAgainUs !== null || watch.isActing(holder!, holderEpoch);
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

/** The first leader of a later term. */
export function successorOf(episode: MeasuredEpisode, leadership: LeadershipLog): Entry | undefined {
  const entry = leadership.electionAfter(episode);
  return beforeNextHit(episode, entry?.timeUs ?? null) === null ? undefined : entry;
}

/** If the leader recovered and was then disabled again, later events are attributed to the second fault. */
function beforeNextHit({ hitAgainUs }: MeasuredEpisode, timeUs: Microseconds | null): Microseconds | null {
  return timeUs === null || (hitAgainUs !== null && timeUs >= hitAgainUs) ? null : timeUs;
}

/**
 * Returns the time at which a node was running again after this fault and any overlapping faults, or Infinity if it
 * never recovered.
 */
export function backAt(node: NodeId, { endUs }: MeasuredEpisode, episodes: readonly MeasuredEpisode[]): Microseconds {
  let back = endUs ?? Number.POSITIVE_INFINITY;
  for (const { nodes, startUs, endUs: nextUs } of episodes) {
    if (startUs <= back && nodes.includes(node)) back = Math.max(back, nextUs ?? Number.POSITIVE_INFINITY);
  }
  return back;
}
