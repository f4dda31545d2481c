import type { Reply } from '../../../core/models/client.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { SimulationEvent } from '../../../core/sim/events/event.ts';
import { drawIndex, drawOne, drawSome, type RandomStream } from '../../../core/sim/random/random.ts';
import { LOST_PATIENCE } from '../../../core/workloads/command-client.ts';
import { type Walk, WalkedRun } from './walked-run.ts';

/** The maximum number of steps in one walk. */
const LENGTH = 250;
const NOBODY = -1;

/** The probabilities of one walk. The possible values were tuned to find the planted bugs in the labs. */
interface Rates {
  /** The probability that only the fewest receivers needed for a majority get a broadcast on time. */
  readonly narrow: number;
  /** A message between servers is late with a probability of this value divided by half the number of servers. */
  readonly late: number;
  /** The probability that the walk executes another event while an on-time message is waiting to be delivered. */
  readonly disorder: number;
  /** The probability that a response is duplicated, and that the copy arrives before the responses of other servers. */
  readonly echo: number;
  readonly crash: number;
  /** The probability that the timer that is due first fires, instead of a random timer. */
  readonly punctual: number;
}

/**
 * One run in the engine, in a random order of events. An exhaustive search stops at a few deviations, but a walk makes
 * dozens. Unlike an ordinary run, a walk ignores latencies, so it tests protocols with short and long timeouts equally
 * well. Each walk draws its own rates, as in swarm testing (Groce et al. 2012). The walk uses three patterns that need
 * no knowledge of the protocol:
 *
 * - A broadcast reaches as few servers as possible, and other copies arrive much later or never.
 * - When a server repeats a request, a duplicate of the response to its earlier request arrives.
 * - A server that has responded to a client is cut off, and the others must reach the same result without it.
 */
export class RandomWalk implements Walk {
  readonly run: WalkedRun;
  private readonly random: RandomStream;
  private readonly servers: number;
  private readonly rates: Rates;
  private readonly left: { crashes: number; retries: number; duplicates: number; timers: number; responses: number };
  private readonly onTime: SimulationEvent[] = [];
  private readonly late: SimulationEvent[] = [];
  /** The type of the request that each response between servers answers. */
  private readonly requestOf = new Map<SimulationEvent, string>();
  /** The responses that were delivered, and of which a duplicate is still in flight. */
  private readonly duplicated: SimulationEvent[] = [];
  private readonly asked = new Set<unknown>();
  private cutOff = NOBODY;
  private lastActive = NOBODY;

  constructor(scenario: Scenario, random: RandomStream, isRecorded: boolean) {
    const among = (...values: number[]) => drawOne(random, values);
    this.random = random;
    this.servers = scenario.nodes.length;
    this.run = new WalkedRun(scenario, random, isRecorded, 2 * LENGTH);
    const { crashes, retries, duplicates, otherTimers, commands } = scenario.explore!;
    // The walk ends after this many responses to clients. The walk does not wait for the response to the last
    // operation, because that response is rarely useful.
    const responses = Math.max(2, commands.flat().length - 1);
    this.left = { crashes, retries, duplicates, timers: otherTimers * this.servers, responses };
    this.rates = {
      narrow: among(1, 1, 0.5),
      late: among(0.3, 0.3, 0.1),
      disorder: among(0.2, 0.2, 0.05),
      echo: among(0, 0, 0.5),
      crash: among(0.05, 0.2),
      punctual: among(0, 0, 0.8),
    };
  }

  fails(): boolean {
    const { run, left } = this;
    run.start();
    this.post(null);
    while (run.length < LENGTH && !run.hasFailed) {
      // Do not end the walk while a response is still in flight to a client.
      if (left.responses <= 0 && this.onTime.every(({ node }) => node < this.servers)) break;
      if (!this.next()) break;
    }
    return run.finish();
  }

  /** Returns false if nothing can happen any more. */
  private next(): boolean {
    const { random, onTime, rates, cutOff } = this;
    if (random() < 0.1 && this.deliverLate(this.lastActive)) return true;
    if (onTime.length > 0 && (cutOff !== NOBODY || random() > rates.disorder)) {
      const event = random() < 0.45 ? onTime.pop()! : onTime.shift()!;
      if (this.isCut(event)) this.late.push(event);
      else this.deliver(event);
      return true;
    }
    if (random() < rates.crash) this.crash(drawIndex(random, this.servers));
    if (random() < 0.5 ? this.fireTimer() || this.deliverLate() : this.deliverLate() || this.fireTimer()) return true;
    this.cutOff = NOBODY;
    return onTime.length > 0 || cutOff !== NOBODY;
  }

  /** Decides whether each message that the latest step sent will arrive on time, late or never. */
  private post(cause: SimulationEvent | null): void {
    const { random, rates, servers } = this;
    const { sent } = this.run.takeEffects();
    const inner = sent.filter((event) => this.isBetweenServers(event));
    const only = inner.length > 1 && random() < rates.narrow ? drawSome(random, inner, servers >> 1) : inner;
    for (const event of sent) {
      if (event.node >= servers && (event.message as Reply).result?.outcome === 'ok') {
        this.left.responses -= 1;
        this.cutOff = event.from;
      }
      if (inner.length === 1 && event === inner[0] && cause?.from === event.node)
        this.requestOf.set(event, cause.type!.name);
      const isDelayed = !only.includes(event) || random() < rates.late / (servers >> 1);
      if (!inner.includes(event) || this.cutOff !== NOBODY || !isDelayed) this.onTime.push(event);
      else if (inner.length === 1 || random() < 0.2) this.late.push(event);
    }
    for (const request of inner) this.deliverStaleResponse(request);
  }

  private deliverStaleResponse({ from, node, type }: SimulationEvent): void {
    for (const pool of [this.duplicated, this.late]) {
      const at = pool.findIndex(
        (old) => old.node === from && old.from === node && this.requestOf.get(old) === type!.name,
      );
      if (at < 0 || this.isCut(pool[at]!) || this.random() > 0.7 || this.run.length >= LENGTH) continue;
      this.take(pool.splice(at, 1)[0]!);
      return;
    }
  }

  private isBetweenServers({ from, node }: SimulationEvent): boolean {
    return from < this.servers && node < this.servers;
  }

  private isCut(event: SimulationEvent): boolean {
    return (event.from === this.cutOff || event.node === this.cutOff) && this.isBetweenServers(event);
  }

  private deliver(event: SimulationEvent): void {
    const isResponse = this.requestOf.has(event);
    const again = this.left.duplicates > 0 && this.isBetweenServers(event) && this.random() < (isResponse ? 0.9 : 0.1);
    if (again) {
      this.left.duplicates -= 1;
      if (isResponse && this.random() < this.rates.echo) this.onTime.unshift(event);
      else (isResponse && this.random() < 0.9 ? this.duplicated : this.late).push(event);
    }
    this.take(event);
  }

  private deliverLate(to = NOBODY): boolean {
    const open = this.late.filter((event) => !this.isCut(event) && (to === NOBODY || event.node === to));
    if (open.length === 0) return false;
    const event = open[this.random() < 0.5 ? open.length - 1 : drawIndex(this.random, open.length)]!;
    this.late.splice(this.late.indexOf(event), 1);
    this.deliver(event);
    return true;
  }

  private fireTimer(): boolean {
    const { left, random, servers, cutOff } = this;
    const timers = this.run.timers().filter(({ node }) => node !== cutOff);
    // Each client timer names the server to which the client will send its request. Requests to different servers
    // compete with each other.
    const asks = timers.filter(({ timer, node }) => node >= servers && timer!.about !== cutOff);
    const first = asks.filter(({ timer }) => timer!.name !== LOST_PATIENCE);
    const competing = first.filter(({ timer }) => !this.asked.has(timer!.about));
    // Send requests to only two servers at first, so that another request can be sent after the first response.
    if (competing.length > 0 && (this.asked.size < 2 || cutOff !== NOBODY)) return this.fire(competing);
    const own = timers.filter(({ node }) => node < servers && (left.timers > 0 || cutOff !== NOBODY));
    if (own.length > 0 && random() < (first.length > 0 ? 0.8 : 0.95)) {
      left.timers -= 1;
      return this.fire(random() < this.rates.punctual ? own.slice(0, 1) : own);
    }
    if (first.length > 0) return this.fire(first);
    if (asks.length === 0 || left.retries === 0) return own.length > 0 && this.fire(own);
    left.retries -= 1;
    return this.fire(asks);
  }

  private fire(timers: readonly SimulationEvent[]): true {
    const event = timers[drawIndex(this.random, timers.length)]!;
    if (event.node >= this.servers) this.asked.add(event.timer!.about);
    this.take(event);
    return true;
  }

  private crash(node: number): void {
    if (this.left.crashes === 0) return;
    this.left.crashes -= 1;
    this.run.restart(node);
    this.lastActive = node;
    this.post(null);
  }

  private take(event: SimulationEvent): void {
    const { run } = this;
    const { node, message } = event;
    run.take(event);
    this.lastActive = node;
    // A sync completes at once, unless the server crashes first. Messages that were held until the sync also count as
    // responses to `event`.
    if (run.machine(node).disk.journal.isSyncing && this.random() < this.rates.crash / 3) this.crash(node);
    run.sync(node);
    this.post(message === null ? null : event);
  }
}
