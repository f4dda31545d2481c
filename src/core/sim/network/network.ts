import { assert } from '../../base/assert.ts';
import type { Core } from '../core.ts';
import { RollingHash } from '../hash.ts';
import type { Microseconds } from '../message.ts';
import type { Distribution } from '../random/distribution.ts';
import { StreamTable, WIDTH } from '../random/stream-table.ts';
import { DeliveryThresholds, type Fate, Link, type LinkOptions } from './link.ts';
import { LinkQueue, UNLIMITED } from './link-queue.ts';
import type { Degradation } from './link-trouble.ts';

/** Precomputed parameters shared by all links with the same options. */
class LinkProfile {
  readonly shares: DeliveryThresholds;
  readonly latency: Distribution;
  /** The minimum latency and the number of possible values. `width` is 0 if the latency is not uniform. */
  readonly least: Microseconds;
  readonly width: number;

  constructor(options: LinkOptions) {
    this.shares = new DeliveryThresholds(options);
    this.latency = options.latency;
    this.least = options.latency.min;
    this.width = options.latency.choices ?? 0;
  }
}

/**
 * Returned instead of a `Fate` if the outcome depends on more than random draws. The caller must then use the `Link`
 * object.
 */
export const ASK_LINK = -1;

// Each link is stored as one byte, which holds either the index of its shared parameters or one of these values.
const UNUSED = 0;
const APART = 1;
const MAX_PROFILES = 256;

/**
 * The links between all nodes of a run, including clients. An ordinary link is stored as one byte that selects its
 * parameters, plus its random stream. This compact layout reduces cache misses, since 100 nodes have 10,000 links. Only
 * special links, such as those affected by faults, are stored as objects.
 */
export class Network {
  /** The latency produced by the most recent call to `draw`. */
  drawnLatency: Microseconds = 0;
  /** False until some link has a rate, so that a sender need not look up its queues. */
  hasRates = false;
  private readonly core: Core;
  private readonly seed: string;
  private readonly names: readonly string[];
  private readonly size: number;
  private readonly optionsOf: (from: number, to: number) => LinkOptions;
  private adjust = (options: LinkOptions) => options;
  private readonly links = new Map<number, Link>();
  private readonly streams: StreamTable;
  private readonly kinds: Uint8Array;
  private readonly profiles: LinkProfile[] = [];
  private readonly kindOf = new Map<LinkOptions, number>();
  /** For each sender, the hash and length of the prefix that is shared by the names of its links' random streams. */
  private readonly begun: { readonly hash: RollingHash; readonly length: number }[] = [];
  /**
   * The number of active blocks on links plus the number of FIFO links. While this count is zero, message delivery
   * skips the link lookup.
   */
  private blockedOrFifoLinks = 0;

  constructor(core: Core, seed: string, optionsOf: (from: number, to: number) => LinkOptions) {
    const names = core.machines.map(({ name }) => name);
    this.core = core;
    this.seed = seed;
    this.names = names;
    this.size = names.length;
    this.optionsOf = optionsOf;
    this.kinds = new Uint8Array(names.length * names.length);
    this.streams = new StreamTable(this.kinds.length);
  }

  /** Draws the outcome of the next message on a link and stores its latency in `drawnLatency`. */
  draw(from: number, to: number): Fate | typeof ASK_LINK {
    const index = from * this.size + to;
    const kind = this.kinds[index]!;
    if (kind <= APART) return kind === APART ? ASK_LINK : this.drawFirst(from, to);
    const profile = this.profiles[kind]!;
    const { streams } = this;
    streams.drawTwo(index);
    const { width } = profile;
    const delay = streams.states[WIDTH * index + 2]!;
    this.drawnLatency = width > 0 ? profile.least + Math.floor(delay * width) : profile.latency.quantile(delay);
    return profile.shares.fateOf(streams.states[WIDTH * index + 1]!);
  }

  private drawFirst(from: number, to: number): Fate | typeof ASK_LINK {
    this.open(from, to);
    return this.draw(from, to);
  }

  /** Initializes a link on first use, together with the reverse link, which is usually needed soon afterward. */
  private open(from: number, to: number): void {
    const { size, streams } = this;
    streams.open(from * size + to, this.seedOf(from, to), to * size + from, this.seedOf(to, from));
    this.setKind(from, to);
    if (from !== to) this.setKind(to, from);
  }

  private setKind(from: number, to: number): void {
    const options = this.optionsOf(from, to);
    this.kinds[from * this.size + to] = this.kindOf.get(options) ?? this.addKind(options);
    if (options.fifo) this.blockedOrFifoLinks += 1;
  }

  private addKind(options: LinkOptions): number {
    const kind = APART + 1 + this.kindOf.size;
    if (options.fifo || options.bandwidth !== undefined || kind >= MAX_PROFILES) return APART;
    this.kindOf.set(options, kind);
    this.profiles[kind] = new LinkProfile(this.adjust(options));
    return kind;
  }

  /** Returns the seed hash for the stream named `link A to B`. All links from one node share the hash of the prefix. */
  private seedOf(from: number, to: number): RollingHash {
    let begun = this.begun[from];
    if (begun === undefined) {
      const text = `${this.seed}/link ${this.names[from]} to `;
      begun = { hash: new RollingHash(), length: text.length };
      begun.hash.foldCharacters(text);
      this.begun[from] = begun;
    }
    const name = this.names[to]!;
    const hash = begun.hash.copy();
    hash.foldCharacters(name);
    hash.fold(begun.length + name.length);
    return hash;
  }

  /** Returns the `Link` object, creating it if necessary. */
  link(from: number, to: number): Link {
    const index = from * this.size + to;
    let link = this.links.get(index);
    if (link === undefined) {
      if (this.kinds[index] === UNUSED) this.open(from, to);
      const name = `${this.names[from]} to ${this.names[to]}`;
      const options = this.adjust(this.optionsOf(from, to));
      const queue = new LinkQueue(this.core, options.fifo, options.bandwidth ?? UNLIMITED);
      link = new Link(this.seed, name, options, this.streams, index, queue);
      this.links.set(index, link);
      this.hasRates ||= options.bandwidth !== undefined;
    }
    return link;
  }

  /** Loses the packets that a node has not yet transmitted. */
  cutPower(node: number): void {
    for (let to = 0; to < this.size; to += 1) this.touched(node, to)?.queue.cutPower();
  }

  /** Changes the behaviour of every link from now on. `adjust` must keep `fifo`. */
  reconfigure(adjust: (options: LinkOptions) => LinkOptions): void {
    const { size } = this;
    this.adjust = adjust;
    for (const [options, kind] of this.kindOf) this.profiles[kind] = new LinkProfile(adjust(options));
    for (const [index, link] of this.links)
      link.reconfigure(adjust(this.optionsOf(Math.floor(index / size), index % size)));
  }

  /** Returns the `Link` object if it exists. A link without an object has never been affected by a fault. */
  touched(from: number, to: number): Link | undefined {
    return this.links.get(from * this.size + to);
  }

  /** True if an in-flight message might be dropped because of the state of its link. */
  get hasBlockedOrFifoLinks(): boolean {
    return this.blockedOrFifoLinks > 0;
  }

  /** Increments or decrements the number of faults that block a link. */
  block(from: number, to: number, by: 1 | -1): void {
    const link = this.link(from, to);
    link.blocks += by;
    link.queue.setCut(link.blocks > 0);
    assert(link.blocks >= 0, 'only a blocked link is unblocked');
    this.blockedOrFifoLinks += by;
    this.sort(from, to);
  }

  /** Adds a degradation to a link. */
  degrade(from: number, to: number, degradation: Degradation, now: Microseconds): void {
    this.hasRates ||= degradation.rate !== undefined;
    this.link(from, to).degrade(degradation, now);
    this.sort(from, to);
  }

  /** Moves a link onto or off the fast path after a fault starts or ends. */
  private sort(from: number, to: number): void {
    const kind = this.link(from, to).isPlain ? this.kindOf.get(this.optionsOf(from, to)) : APART;
    this.kinds[from * this.size + to] = kind ?? APART;
  }
}
