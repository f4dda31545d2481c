import type { Listener } from '../../sim/listening/listener.js';
import type { Observations } from '../../sim/listening/observation.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';
import { backAt, detectionBefore, UNDETECTED } from '../leadership/leadership.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import { defineMetrics, type MeasuredRun, type Meter } from '../metric.js';
import { type Detectors, detectorsOf, mayBeDetector } from './is-detector.js';

export const LAST_DETECTION = 'detection-time.last';

/** The detection time of the slowest observer. Chen, Toueg & Aguilera (2002) define T_D for each observer. */
export const lastDetection = defineMetrics(
  {
    [LAST_DETECTION]: {
      unit: 'ms',
      about: 'Per server that a fault disables: time until every observer has suspected it.',
      appliesTo: mayBeDetector,
      afterFault: { about: () => 'last observer suspects', ifCensored: UNDETECTED },
    },
  },
  (context) => new LastDetection(context.world, detectorsOf(context)),
);

interface Suspicion {
  readonly fromUs: Microseconds;
  untilUs: Microseconds;
}

class LastDetection implements Listener, Meter {
  private readonly world: World;
  private readonly detectors: Detectors;
  /** The suspicions in chronological order, by observer and suspect. */
  private readonly suspicions: Map<NodeId, Suspicion[]>[];

  constructor(world: World, detectors: Detectors) {
    this.detectors = detectors;
    this.world = world;
    this.suspicions = world.servers.map(() => new Map());
  }

  onSuspect(observer: NodeId, { suspect }: Observations['suspect']): void {
    const own = this.suspicions[observer];
    const earlier = own?.get(suspect) ?? [];
    this.end(earlier);
    earlier.push({ fromUs: this.world.now(), untilUs: Number.POSITIVE_INFINITY });
    own?.set(suspect, earlier);
  }

  onTrust(observer: NodeId, { trusted }: Observations['trust']): void {
    this.end(this.suspicions[observer]?.get(trusted));
  }

  onCrash(node: NodeId): void {
    for (const ofSuspect of this.suspicions[node]?.values() ?? []) this.end(ofSuspect);
  }

  private end(suspicions: readonly Suspicion[] | undefined): void {
    const latest = suspicions?.at(-1);
    if (latest !== undefined) latest.untilUs = Math.min(latest.untilUs, this.world.now());
  }

  samples({ episodes, endUs }: MeasuredRun) {
    const { observers, subjects } = this.detectors;
    const samples = episodes.flatMap((episode) =>
      episode.disabled.flatMap(({ node }) => {
        const backUs = backAt(node, episode, episodes);
        const times = episode.members.flatMap((observer) => {
          if (!observers.includes(observer) || !subjects.includes(node)) return [];
          const timeUs = this.suspectedAt(observer, node, episode.startUs);
          const isDisabled = wasDisabled(observer, episode.startUs, Math.min(timeUs, backUs), episodes);
          return isDisabled || this.world.hasLied(observer) ? [] : [timeUs];
        });
        return times.length === 0 ? [] : [detectionBefore(backUs, Math.max(...times), episode, endUs)];
      }),
    );
    return { [LAST_DETECTION]: samples };
  }

  /** The first time, from `fromUs` on, at which the observer suspects the node, or Infinity if it never does. */
  private suspectedAt(observer: NodeId, node: NodeId, fromUs: Microseconds): Microseconds {
    const first = this.suspicions[observer]?.get(node)?.find(({ untilUs }) => untilUs > fromUs);
    return Math.max(fromUs, first?.fromUs ?? Number.POSITIVE_INFINITY);
  }
}

function wasDisabled(node: NodeId, fromUs: Microseconds, untilUs: Microseconds, episodes: readonly MeasuredEpisode[]) {
  return episodes.some(
    (episode) =>
      episode.startUs <= untilUs &&
      episode.disabled.some((each) => each.node === node) &&
      backAt(node, episode, episodes) > fromUs,
  );
}
