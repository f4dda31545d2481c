import type { FaultEffect } from '../listening/listener.ts';
import type { Microseconds } from '../message.ts';
import type { Distribution } from '../random/distribution.ts';
import type { RandomStream } from '../random/random.ts';

/** The effect of one fault on a link. Probabilities range from 0 to 1, and delays are in microseconds. */
export interface Degradation {
  readonly loss?: number;
  readonly corrupt?: number;
  readonly duplicate?: number;
  /** A delay that is added to the latency of each message. */
  readonly delay?: Distribution;
  /** The maximum additional delay, drawn uniformly for each message. */
  readonly jitter?: Microseconds;
  /** The fraction of messages that are held back so that they arrive out of order. */
  readonly reorder?: number;
  /** The bandwidth in bytes per second. A message's size is the length of its JSON encoding. */
  readonly rate?: number;
}

/** The maximum extra delay of a reordered message, as a multiple of the mean latency. */
const HELD_BACK_LATENCIES = 10;

/** For a variable delay, the quantile used to estimate when the first of several messages arrives. */
const SOON = 0.05;

/** An unbounded distribution begins at 0 however long its typical values are, so its minimum says nothing. */
function shortOf(delay: Distribution): Microseconds {
  return Number.isFinite(delay.max) ? delay.min : delay.quantile(SOON);
}

/** Each fault takes this many draws for each message, so that its values do not depend on another fault's settings. */
const DRAWS_PER_FAULT = 4;

/** Returns the delay that the faults add to every message, or null if it is random. */
function fixedDelayOf(degradations: readonly Degradation[]): Microseconds | null {
  let sum = 0;
  for (const { delay, jitter, reorder } of degradations) {
    if (jitter || reorder || delay?.min !== delay?.max) return null;
    sum += delay?.quantile(SOON) ?? 0;
  }
  return sum;
}

type Mishap = 'loss' | 'corrupt' | 'duplicate';

/** What the faults on a link do together. */
interface Sum {
  readonly fixedDelay: Microseconds | null;
  readonly rate: number;
  /** The time at which the first message can have passed every delay. */
  readonly silentUntil: Microseconds;
  /** The probability that no fault does this to a message. */
  readonly spared: Readonly<Record<Mishap, number>>;
}

function sumOf(degradations: readonly Degradation[], since: ReadonlyMap<Degradation, Microseconds>): Sum {
  const spared = { loss: 1, corrupt: 1, duplicate: 1 };
  let rate = Number.POSITIVE_INFINITY;
  let silentUntil = 0;
  for (const each of degradations) {
    spared.loss *= 1 - (each.loss ?? 0);
    spared.corrupt *= 1 - (each.corrupt ?? 0);
    spared.duplicate *= 1 - (each.duplicate ?? 0);
    rate = Math.min(rate, each.rate ?? rate);
    silentUntil = Math.max(silentUntil, Math.ceil((each.delay?.quantile(SOON) ?? 0) + since.get(each)!));
  }
  return { fixedDelay: fixedDelayOf(degradations), rate, silentUntil, spared };
}

/** The faults that currently degrade one link. Losses combine as independent probabilities, and delays are summed. */
export class LinkTrouble {
  private readonly random: RandomStream;
  private readonly latency: Distribution;
  private degradations: readonly Degradation[] = [];
  /** The start time of each degradation. */
  private readonly since = new Map<Degradation, Microseconds>();
  /** Null if the faults have changed since it was computed. */
  private latestSum: Sum | null = null;
  /** The draws that a fixed delay did not need. They are made only if a later message needs the values after them. */
  private skippedDraws = 0;
  /** The latest arrival time of any message sent so far. */
  private latestArrival: Microseconds = 0;
  /** The effects applied to the most recent message. */
  readonly effects = new Set<FaultEffect>();

  constructor(random: RandomStream, latency: Distribution) {
    this.random = random;
    this.latency = latency;
  }

  add(degradation: Degradation, now: Microseconds): void {
    this.since.set(degradation, now);
    this.degradations = [...this.degradations, degradation];
    this.latestSum = null;
  }

  /**
   * Removes a degradation. If the same degradation was added several times, only one instance is removed, because
   * episodes of a repeating fault can overlap.
   */
  remove(degradation: Degradation): void {
    const index = this.degradations.indexOf(degradation);
    this.degradations = this.degradations.filter((_, place) => place !== index);
    this.latestSum = null;
  }

  /**
   * Returns the remaining time during which faults prevent any new message from arriving. The result is Infinity if all
   * messages are lost, and otherwise the remaining delay of the first message. After that time, messages arrive late
   * but at the usual rate.
   */
  silentFor(now: Microseconds): Microseconds {
    if (this.share('loss', 0) >= 1 || this.share('corrupt', 0) >= 1) return Number.POSITIVE_INFINITY;
    return Math.max(0, this.sum.silentUntil - now);
  }

  /** The lowest rate that a fault allows, or Infinity. */
  get rate(): number {
    return this.sum.rate;
  }

  /** The delay that the faults add to the fastest messages. */
  get leastDelay(): Microseconds {
    return this.degradations.reduce((sum, { delay }) => sum + (delay === undefined ? 0 : shortOf(delay)), 0);
  }

  /** Combines the link's base probability with the probabilities added by faults. */
  share(name: Mishap, own: number): number {
    return 1 - (1 - own) * this.sum.spared[name];
  }

  private get sum(): Sum {
    this.latestSum ??= sumOf(this.degradations, this.since);
    return this.latestSum;
  }

  /** Returns the extra delay for a message that is sent now. */
  extraDelay(isQueued: boolean): Microseconds {
    this.effects.clear();
    if (isQueued) this.effects.add('message-queued');
    const { fixedDelay } = this.sum;
    if (fixedDelay === null) return this.drawDelay();
    this.skippedDraws += DRAWS_PER_FAULT * this.degradations.length;
    if (fixedDelay > 0) this.effects.add('message-delayed');
    return fixedDelay;
  }

  private drawDelay(): Microseconds {
    for (; this.skippedDraws > 0; this.skippedDraws -= 1) this.random();
    let delay = 0;
    for (const degradation of this.degradations) {
      const draws = [this.random(), this.random(), this.random(), this.random()] as const;
      if (degradation.delay !== undefined) delay += degradation.delay.quantile(draws[0]);
      if (degradation.jitter !== undefined) delay += Math.floor(draws[1] * (degradation.jitter + 1));
      if (delay > 0) this.effects.add('message-delayed');
      if (draws[2] < (degradation.reorder ?? 0)) {
        this.effects.add('message-held-back');
        delay += Math.ceil(draws[3] * HELD_BACK_LATENCIES * Math.max(1, this.latency.mean));
      }
    }
    return delay;
  }

  /** Records the arrival time of the most recent message and detects whether it was reordered. */
  arrives(at: Microseconds): void {
    if (at < this.latestArrival) this.effects.add('message-overtaken');
    this.latestArrival = Math.max(at, this.latestArrival);
  }
}
