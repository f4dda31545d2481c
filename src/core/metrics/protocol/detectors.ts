import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import { countBetween, faultRateMetrics, faultRateSamples, type RateBetween } from '../availability/fault-rates.ts';
import {
  defineMetrics,
  ifAny,
  type MeasuredRun,
  type Meter,
  type MetricDefinition,
  type Sample,
  timeSample,
} from '../metric.ts';
import type { Detectors } from '../timeline/failures.ts';
import { coverageOf, NEVER } from '../timeline/periods.ts';
import { FalseSuspicionTime } from './false-suspicion-time.ts';
import { detectorsOf, mayBeDetector } from './is-detector.ts';

const appliesTo = mayBeDetector;

export const MISTAKES = 'mistake-rate';
export const MISTAKE_DURATION = 'mistake-duration';

/** If this many events are expected, seeing none has a probability of 5 %. */
export const EVENTS_FOR_CONFIDENCE = 3;

/** One sentence of the default report then says all that the measures of accuracy would. */
const hasNoMistakes: MetricDefinition['isDetail'] = (measured) => measured[MISTAKES]?.max === 0;

const MISTAKE_RATE: MetricDefinition = {
  unit: '1/s',
  per: 'pair on average',
  mainFigure: { rank: 5, statistic: 'mean' },
  about:
    'The number of false suspicions per second by one running node of another, averaged over the run and over all such pairs (λ_M).',
  words: ['mistakes'],
  isDetail: hasNoMistakes,
  appliesTo,
};

/** Quality of service of failure detectors. */
export const detectors = defineMetrics(
  {
    'mistake-rate': MISTAKE_RATE,
    ...faultRateMetrics('mistake-rate', MISTAKE_RATE),
    [MISTAKE_DURATION]: {
      unit: 'ms',
      about:
        'The duration of each false suspicion that starts before the settle phase (T_M). It ends when the suspicion is retracted or either node crashes.',
      appliesTo,
    },
    'mistake-recurrence': {
      unit: 'ms',
      about:
        'Per false suspicion before the settle phase: time until the same node next falsely suspects the same peer (T_MR). A run without a false suspicion gives one censored sample.',
      revision: 2,
      inverseOf: 'mistake-rate',
      isDetail: true,
      moreIsBetter: true,
      appliesTo,
    },
    'query-accuracy': {
      furtherFigure: { rank: 6, statistic: 'mean' },
      unit: 'share',
      about: "The fraction of a run's time during which a node does not suspect a running peer (P_A).",
      moreIsBetter: true,
      words: ['accuracy'],
      isDetail: hasNoMistakes,
      appliesTo,
    },
  },
  (context) => new DetectorQuality(context.world, detectorsOf(context)),
);

/** A false suspicion. */
interface Mistake {
  readonly sinceUs: Microseconds;
  /** The time at which the suspicion was retracted or either node crashed, or null if the suspicion is still held. */
  endUs: Microseconds | null;
  /** The time of this observer's next false suspicion of the same node, or null if there has been none yet. */
  nextUs: Microseconds | null;
  /** True if either node crashed before the next false suspicion, so there is no recurrence time. */
  cutOff: boolean;
}

/**
 * Measures the accuracy of a failure detector over all pairs of servers (Chen, Toueg & Aguilera 2002, section 2.2). As
 * in that paper, a "mistake" is a false positive: a suspicion of a node that has not crashed. Paused and partitioned
 * nodes do not count as crashed.
 */
class DetectorQuality implements Listener, Meter {
  private readonly mistakes: Mistake[] = [];
  private readonly world: World;
  private readonly detectors: Detectors;
  /** The latest false suspicion for each pair of nodes. */
  private readonly last = new Map<number, Mistake>();
  private readonly up: Set<NodeId>;
  private changedUs: Microseconds = 0;
  /** The intervals in which the same nodes were running. */
  private readonly intervals: {
    readonly fromUs: Microseconds;
    readonly untilUs: Microseconds;
    readonly up: ReadonlySet<NodeId>;
  }[] = [];
  private readonly wrong = new FalseSuspicionTime();

  constructor(world: World, detectors: Detectors) {
    this.detectors = detectors;
    this.world = world;
    this.up = new Set(world.servers);
  }

  private pair(observer: NodeId, subject: NodeId): number {
    return observer * this.world.servers.length + subject;
  }

  onSuspect(observer: NodeId, { suspect }: Observations['suspect']): void {
    const sinceUs = this.world.now();
    const isUp = !this.world.isDown(suspect) && !this.world.isLying(suspect);
    this.wrong.suspects(observer, suspect, isUp, sinceUs);
    if (!isUp) return;
    const pair = this.pair(observer, suspect);
    const before = this.last.get(pair);
    if (before !== undefined) before.nextUs = sinceUs;
    const mistake = { sinceUs, endUs: null, nextUs: null, cutOff: false };
    this.last.set(pair, mistake);
    this.mistakes.push(mistake);
  }

  onTrust(observer: NodeId, { trusted }: Observations['trust']): void {
    this.wrong.trusts(observer, trusted, this.world.now());
    const mistake = this.last.get(this.pair(observer, trusted));
    if (mistake !== undefined) this.close(mistake);
  }

  onCrash(node: NodeId): void {
    if (!this.up.has(node)) return;
    this.addPairTime();
    this.up.delete(node);
    this.wrong.crashes(node, this.world.now());
    for (const other of this.world.servers) {
      for (const pair of [this.pair(node, other), this.pair(other, node)]) {
        const mistake = this.last.get(pair);
        if (mistake === undefined) continue;
        this.close(mistake);
        mistake.cutOff = true;
        this.last.delete(pair);
      }
    }
  }

  onRestart(node: NodeId): void {
    if (node >= this.world.servers.length) return;
    this.addPairTime();
    this.up.add(node);
    this.wrong.restarts(node, this.world.now());
  }

  onEnd(): void {
    this.addPairTime();
    this.wrong.runEnds(this.world.now());
  }

  private close(mistake: Mistake): void {
    mistake.endUs ??= this.world.now();
  }

  private addPairTime(): void {
    const now = this.world.now();
    this.intervals.push({ fromUs: this.changedUs, untilUs: now, up: new Set(this.up) });
    this.changedUs = now;
  }

  /** Counts the pairs of a running observer and a running peer in each interval. */
  private get pairs() {
    const { observers, subjects } = this.detectors;
    const both = observers.filter((node) => subjects.includes(node));
    return this.intervals.map(({ fromUs, untilUs, up }) => {
      const running = (nodes: readonly NodeId[]) => nodes.filter((node) => up.has(node)).length;
      return { fromUs, untilUs, count: running(observers) * running(subjects) - running(both) };
    });
  }

  private get pairTimeUs(): number {
    return this.pairs.reduce((sum, { fromUs, untilUs, count }) => sum + count * (untilUs - fromUs), 0);
  }

  private mistakeRateBetween(): RateBetween {
    const times = this.mistakes.map(({ sinceUs }) => sinceUs);
    const pairTimeUs = coverageOf(this.pairs, ({ count }) => count);
    return (fromUs, untilUs) => [countBetween(times, fromUs, untilUs), pairTimeUs(fromUs, untilUs) / 1_000_000];
  }

  samples(run: MeasuredRun) {
    if (this.detectors.observers.length === 0) return {};
    return {
      'mistake-rate': ifAny(this.mistakeRate),
      ...faultRateSamples('mistake-rate', run, this.mistakeRateBetween()),
      [MISTAKE_DURATION]: this.durations(run),
      'mistake-recurrence': this.recurrences(run),
      'query-accuracy': ifAny(this.queryAccuracy),
    };
  }

  /**
   * The mistake rate λ_M, in false suspicions per second per pair of nodes. The rate is null if no two nodes were ever
   * up at the same time.
   */
  private get mistakeRate(): number | null {
    return this.pairTimeUs === 0 ? null : (this.mistakes.length * 1_000_000) / this.pairTimeUs;
  }

  /** The query accuracy P_A: the fraction of time during which an observer does not suspect a live node. */
  private get queryAccuracy(): number | null {
    return this.pairTimeUs === 0 ? null : 1 - this.wrong.totalUs / this.pairTimeUs;
  }

  /** The duration T_M of each false suspicion that started before the settle phase. */
  private durations(run: MeasuredRun): readonly Sample[] {
    return this.mistakes
      .filter(({ sinceUs }) => sinceUs < run.settleStartUs)
      .map(({ sinceUs, endUs }) => timeSample({ fromUs: sinceUs, fault: null }, endUs ?? NEVER, run.endUs));
  }

  /** The recurrence time T_MR of each false suspicion that started before the settle phase. */
  private recurrences({ settleStartUs, endUs }: MeasuredRun): readonly Sample[] {
    if (this.mistakeRate === 0) return [timeSample({ fromUs: 0, fault: null }, NEVER, endUs)];
    return this.mistakes
      .filter(({ sinceUs, nextUs, cutOff }) => sinceUs < settleStartUs && (nextUs !== null || !cutOff))
      .map(({ sinceUs, nextUs }) => timeSample({ fromUs: sinceUs, fault: null }, nextUs ?? NEVER, endUs));
  }
}
