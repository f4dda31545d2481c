import type { SimulationEvent } from '../events/event.ts';
import type { Microseconds } from '../message.ts';
import type { Distribution } from '../random/distribution.ts';
import { type RandomStream, randomStream } from '../random/random.ts';
import type { StreamTable } from '../random/stream-table.ts';
import { type LinkQueue, UNLIMITED } from './link-queue.ts';
import { type Degradation, LinkTrouble } from './link-trouble.ts';

/** The behavior of one directed link. Probabilities range from 0 to 1. */
export interface LinkOptions {
  /**
   * The one-way delay in microseconds. The delay is drawn independently for each message, so links reorder messages
   * unless `fifo` is set.
   */
  readonly latency: Distribution;
  readonly loss: number;
  /** The fraction of messages that arrive twice. */
  readonly duplicate: number;
  /**
   * The fraction of messages that are corrupted. The receiver detects corrupted messages by checksum and drops them.
   */
  readonly corrupt: number;
  /** If true, the link preserves order and loses in-flight messages when the receiver crashes, like a connection. */
  readonly fifo: boolean;
  /** The bandwidth in bytes per second. Omitted if it is unlimited. */
  readonly bandwidth?: number;
}

/** The possible outcomes of sending a message over a link. */
export const CARRIED = 0;
export const LOST = 1;
export const CORRUPTED = 2;
export const DUPLICATED = 3;

export type Fate = typeof CARRIED | typeof LOST | typeof CORRUPTED | typeof DUPLICATED;

/** For an unbounded latency, the quantile that counts as the longest. */
const LATEST = 1 - 2 ** -32;

/** Thresholds that split one uniform draw into disjoint ranges for loss, corruption and duplication. */
export class DeliveryThresholds {
  private readonly lostBelow: number;
  private readonly corruptBelow: number;
  private readonly duplicateBelow: number;

  constructor({ loss, corrupt, duplicate }: Pick<LinkOptions, 'loss' | 'corrupt' | 'duplicate'>) {
    this.lostBelow = loss;
    this.corruptBelow = loss + (1 - loss) * corrupt;
    this.duplicateBelow = this.corruptBelow + (1 - this.corruptBelow) * duplicate;
  }

  get losesAll(): boolean {
    return this.corruptBelow >= 1;
  }

  fateOf(u: number): Fate {
    if (u >= this.duplicateBelow) return CARRIED;
    if (u < this.lostBelow) return LOST;
    return u < this.corruptBelow ? CORRUPTED : DUPLICATED;
  }
}

/**
 * One directed link. Every message consumes two random draws, one for its outcome and one for its delay. Changing the
 * loss rate therefore does not change the delays of the messages that still arrive.
 */
export class Link {
  latency: Distribution;
  readonly fifo: boolean;
  private readonly streams: StreamTable;
  private readonly stream: number;
  /** The number of faults that block this link. */
  blocks = 0;
  readonly queue: LinkQueue;
  /** On a FIFO link, the generation of the last message that was sent. See `FifoLinks.generationOf`. */
  private generation = 0;
  /** On a FIFO link, the time until which a fault is delaying a message that has arrived. Later messages must wait. */
  heldUntil: Microseconds = 0;
  /** The last connection on which a fault dropped a message that had arrived. Its later messages are lost too. */
  gapIn = -1;
  /** The faults that degrade this link, or null if there have been none and the bandwidth is unlimited. */
  trouble: LinkTrouble | null = null;
  private shares: DeliveryThresholds;
  private options: LinkOptions;
  private readonly seed: string;
  private readonly name: string;
  private copies: RandomStream | null = null;

  constructor(
    seed: string,
    name: string,
    options: LinkOptions,
    streams: StreamTable,
    stream: number,
    queue: LinkQueue,
  ) {
    this.queue = queue;
    this.options = options;
    this.seed = seed;
    this.name = name;
    this.streams = streams;
    this.stream = stream;
    this.latency = options.latency;
    this.fifo = options.fifo;
    this.shares = new DeliveryThresholds(options);
    if (options.bandwidth !== undefined) this.trouble = this.newTrouble();
  }

  private newTrouble(): LinkTrouble {
    return new LinkTrouble(randomStream(this.seed, `link ${this.name} trouble`), this.latency);
  }

  // These methods return integers instead of raw draws, because V8 allocates a heap number for a returned float.

  /** Draws the outcome of the next message. */
  drawFate(): Fate {
    return this.shares.fateOf(this.streams.draw(this.stream));
  }

  /** Draws the latency of the next message. */
  drawLatency(): Microseconds {
    return this.latency.quantile(this.streams.draw(this.stream));
  }

  /** Adds a degradation to the link. */
  degrade(degradation: Degradation, now: Microseconds): void {
    this.trouble ??= this.newTrouble();
    this.trouble.add(degradation, now);
    this.applyShares();
  }

  /** Removes a degradation from the link. */
  restore(degradation: Degradation): void {
    this.trouble!.remove(degradation);
    this.applyShares();
  }

  /** Replaces the link's own behaviour. The faults that degrade it stay. */
  reconfigure(options: LinkOptions): void {
    this.options = options;
    this.latency = options.latency;
    if (this.trouble === null) this.shares = new DeliveryThresholds(options);
    else this.applyShares();
  }

  private applyShares(): void {
    const { loss, corrupt, duplicate, bandwidth = UNLIMITED } = this.options;
    const trouble = this.trouble!;
    this.queue.setRate(Math.min(bandwidth, trouble.rate));
    this.shares = new DeliveryThresholds({
      loss: trouble.share('loss', loss),
      corrupt: trouble.share('corrupt', corrupt),
      duplicate: trouble.share('duplicate', duplicate),
    });
  }

  /** True if the link is not blocked, degraded or FIFO, so random draws alone determine each message's outcome. */
  get isPlain(): boolean {
    return this.blocks === 0 && this.trouble === null && !this.fifo;
  }

  /** Returns the remaining time until a message that was sent after the faults began can arrive. */
  silentFor(now: Microseconds): Microseconds {
    if (this.blocks > 0) return Number.POSITIVE_INFINITY;
    const { trouble } = this;
    return trouble === null ? 0 : Math.max(trouble.silentFor(now), trouble.rate === UNLIMITED ? 0 : this.queue.wait);
  }

  /** True if not even a retransmitted packet can arrive. */
  get isDead(): boolean {
    return this.blocks > 0 || this.shares.losesAll;
  }

  /** Notes the generation to which the next message on a FIFO link belongs. It does not wait for an earlier one. */
  serve(generation: number): void {
    if (generation === this.generation) return;
    this.generation = generation;
    this.heldUntil = 0;
    this.queue.abandon(this.latency.quantile(LATEST));
  }

  /** Draws the latency of a duplicate from a separate random stream. */
  copyLatency(): Microseconds {
    this.copies ??= randomStream(this.seed, `link ${this.name} copies`);
    return this.latency.quantile(this.copies());
  }

  /** Plans the arrival of a duplicate or a reset. It keeps its own latency, unless no message could be that fast. */
  follow(event: SimulationEvent, latency: Microseconds, extraDelay = 0): void {
    const least = this.latency.min + (this.trouble?.leastDelay ?? 0);
    this.queue.plan(event, extraDelay + Math.max(least, latency - this.queue.wait));
  }
}
