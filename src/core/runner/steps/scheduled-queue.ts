import { DELIVERY, type SimulationEvent, TIMEOUT } from '../../sim/events/event.ts';
import type { EventQueue } from '../../sim/events/event-queue.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';

/**
 * An event queue that returns events in the order that a schedule specifies. Messages that a node sends to itself are
 * delivered first.
 */
export class ScheduledQueue implements EventQueue {
  readonly isCrowded = false;
  time: Microseconds = 0;
  private wanted: SimulationEvent | null = null;
  private isKept = false;
  /** The queued events, in the order in which they were queued. */
  events: SimulationEvent[] = [];
  /** If true, no event happens earlier than in an ordinary run. Otherwise, only timers keep their times. */
  keepsDelays = false;
  /** Messages to other nodes that were sent since this list was last emptied. */
  readonly sent: SimulationEvent[] = [];
  /** The client nodes. The deadlines of client timers are not meaningful. */
  clients: readonly NodeId[] = [];
  /** The first server timer that was skipped, meaning that a timer with a later deadline fired before it. */
  overtaken: { readonly name: string; readonly node: NodeId; readonly dueUs: Microseconds } | null = null;

  get size(): number {
    return this.events.length;
  }

  get hasSelfMessage(): boolean {
    return this.events.some(isToItself);
  }

  /** Moves the events of an ordinary run into this queue. */
  adopt(queue: EventQueue, time: Microseconds): void {
    if (queue instanceof ScheduledQueue) this.events.push(...queue.events.splice(0));
    else for (let event = queue.pop(); event !== undefined; event = queue.pop()) this.events.push(event);
    this.events.sort((a, b) => a.sequence - b.sequence);
    this.time = time;
    this.keepsDelays = true;
  }

  /** The messages to other nodes that are still in the queue. */
  get inFlight(): readonly SimulationEvent[] {
    return this.events.filter((event) => event.kind === DELIVERY && !isToItself(event));
  }

  push(event: SimulationEvent): void {
    this.events.push(event);
    if (event.kind === DELIVERY && !isToItself(event)) this.sent.push(event);
  }

  /** Selects the next event to process. If `isKept` is true, the event also stays in the queue. */
  want(wanted: SimulationEvent, isKept: boolean): void {
    this.wanted = wanted;
    this.isKept = isKept;
  }

  pop(): SimulationEvent | undefined {
    const own = this.events.findIndex(isToItself);
    const event = own >= 0 ? this.events[own]! : this.wanted;
    if (event === null) return undefined;
    if (own < 0) this.wanted = null;
    if (own >= 0 || !this.isKept) this.events.splice(this.events.indexOf(event), 1);
    // Timers never fire early, so time advances to the deadline.
    if (event.timer !== null) {
      event.sequence = event.timer.sequence;
      this.overtaken ??= this.dueBefore(event.timer.deadline);
      this.time = Math.max(this.time, event.timer.deadline);
    } else if (this.keepsDelays) {
      this.time = Math.max(this.time, event.time);
    }
    // A step that delivers a packet early also skips its time on the wire.
    if (event.time > this.time) event.wireUs = 0;
    event.time = this.time;
    return event;
  }

  /** Copies the deadline, because it changes if the timer is set again. */
  private dueBefore(time: Microseconds): ScheduledQueue['overtaken'] {
    for (const event of this.events) {
      const { kind, timer } = event;
      const node = event.node as NodeId;
      if (kind !== TIMEOUT || timer!.queued !== event || !timer!.active || this.clients.includes(node)) continue;
      if (timer!.deadline < time) return { name: timer!.name, node, dueUs: timer!.deadline };
    }
    return null;
  }
}

function isToItself({ kind, from, node }: SimulationEvent): boolean {
  return kind === DELIVERY && from === node;
}

/** The time at which an ordinary run would process an event. A timer that was reset keeps its earlier queue entry. */
export function dueUsOf({ timer, time }: SimulationEvent): Microseconds {
  return timer === null ? time : timer.deadline;
}

/** Whether the event that is being processed is a timer whose deadline a step of a script or of a user has skipped. */
export function isOverdue(event: SimulationEvent | null, queue: EventQueue): boolean {
  return queue instanceof ScheduledQueue && queue.keepsDelays && event !== null && event.time > dueUsOf(event);
}
