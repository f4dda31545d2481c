import type { SimulationEvent } from '../../../core/sim/events/event.ts';
import { isEqual } from '../../../core/sim/plain-data.ts';
import { drawIndex, drawOne, type RandomStream } from '../../../core/sim/random/random.ts';

/**
 * The messages that were ever sent to one server. Any of these messages may still be delivered late or for a second
 * time.
 */
export class StaleMessages {
  /** One list for each sender and type, so that frequent messages do not crowd out rare ones. */
  private readonly lists: SimulationEvent[][] = [];
  /**
   * The messages that a network change interrupted. For each sender and type, this is the first message that was lost
   * in a phase.
   */
  private readonly interrupted: SimulationEvent[] = [];
  private lostInPhase: SimulationEvent[] = [];
  private readonly servers: number;

  /** @param servers the number of servers. All other senders are clients, which count as one sender. */
  constructor(servers: number) {
    this.servers = servers;
  }

  /** The latest message of each type from each server. */
  get latest(): SimulationEvent[] {
    return this.lists.map((list) => list.at(-1)!).filter(({ from }) => from < this.servers);
  }

  noteSent(event: SimulationEvent): void {
    const list = this.lists.find((each) => this.isAlike(each[0]!, event));
    if (list === undefined) this.lists.push([event]);
    else if (!isEqual(list.at(-1)!.message, event.message)) list.push(event);
  }

  noteLost(event: SimulationEvent): void {
    if (this.lostInPhase.some((each) => this.isAlike(each, event))) return;
    this.lostInPhase.push(event);
    this.interrupted.push(event);
  }

  startPhase(): void {
    this.lostInPhase = [];
  }

  /** Returns a random message, if there is one. Recent messages are the most likely. */
  draw(random: RandomStream): SimulationEvent | undefined {
    if (this.lists.length === 0) return undefined;
    const list = this.interrupted.length > 0 && random() < 0.4 ? this.interrupted : drawOne(random, this.lists);
    return list.at(-1 - drawIndex(random, 1 + drawIndex(random, list.length)));
  }

  private isAlike(a: SimulationEvent, b: SimulationEvent): boolean {
    return a.type === b.type && Math.min(a.from, this.servers) === Math.min(b.from, this.servers);
  }
}
