import type { SimulationEvent } from '../events/event.ts';
import type { FaultEffect } from '../listening/listener.ts';
import type { Microseconds } from '../message.ts';
import type { Distribution } from '../random/distribution.ts';
import type { RandomStream } from '../random/random.ts';

/** The part of `Core` with which an event loop postpones events. */
interface Scheduler {
  readonly time: Microseconds;
  push(event: SimulationEvent): void;
  tookEffect(effect: FaultEffect): void;
}

/** The part of a `Machine` that decides how long an event takes, and which process receives it. */
interface Processor {
  readonly incarnation: number;
  readonly slowness: number;
  readonly faultRandom: RandomStream;
}

/**
 * Models a single-threaded process in which some messages take CPU time. Messages and timers are handled in arrival
 * order from one unbounded queue, so a backlog of requests also delays heartbeats.
 */
export class EventLoop {
  private readonly core: Scheduler;
  private readonly machine: Processor;
  private readonly types: readonly string[];
  private readonly serviceTime: Distribution;
  private busyUntil: Microseconds = 0;
  /**
   * The sequence number with which each waiting event was requeued. A timer that is reset reuses its event with a new
   * sequence number.
   */
  private readonly waiting = new WeakMap<SimulationEvent, number>();
  /** The waiting messages that must keep their order, because they came over FIFO links. */
  private readonly ordered = new Set<SimulationEvent>();

  constructor(core: Scheduler, machine: Processor, types: readonly string[], serviceTime: Distribution) {
    this.core = core;
    this.machine = machine;
    this.types = types;
    this.serviceTime = serviceTime;
  }

  /**
   * Requeues an event for the time at which the process will finish processing it. Returns false if the event should be
   * handled now.
   */
  queueIfBusy(event: SimulationEvent, isOrdered = false): boolean {
    if (isOrdered) this.ordered.delete(event);
    if (this.hasQueued(event)) return false;
    const { core } = this;
    this.busyUntil = Math.max(this.busyUntil, core.time) + this.costOf(event);
    // The work for an earlier message may end at this very instant.
    if (this.busyUntil === core.time && !(isOrdered && this.pendingBeside(event).length > 0)) return false;
    if (isOrdered) this.ordered.add(event);
    event.time = this.busyUntil;
    // A queued message has already crossed the network, so it can be lost only if the receiver crashes.
    event.receivedBy = this.machine.incarnation;
    core.push(event);
    this.keep(event);
    if (event.timer !== null) {
      event.timer.sequence = event.sequence;
      event.timer.deadline = event.time;
    }
    return true;
  }

  /** Delays a message from a FIFO link that has had its turn, and the waiting messages of that link with it. */
  delay(event: SimulationEvent, until: Microseconds): void {
    const later = this.pendingBeside(event);
    for (const each of later) this.ordered.delete(each);
    for (const each of [event, ...later.map((waiting) => waiting.replacement())]) {
      each.time = until;
      this.core.push(each);
      this.keep(each);
      this.ordered.add(each);
    }
  }

  /** The messages from the sender of the current event that still wait. A message that was dropped is in the past. */
  private pendingBeside({ from, time, sequence }: SimulationEvent): readonly SimulationEvent[] {
    const isPending = (each: SimulationEvent) => each.time > time || (each.time === time && each.sequence > sequence);
    return [...this.ordered].filter((each) => each.from === from && isPending(each));
  }

  hasQueued(event: SimulationEvent): boolean {
    return this.waiting.get(event) === event.sequence;
  }

  /** Notes that an event has had its turn in the queue. */
  keep(event: SimulationEvent): void {
    this.waiting.set(event, event.sequence);
  }

  private costOf({ type }: SimulationEvent): Microseconds {
    if (type === null || !this.types.includes(type.name)) return 0;
    const { machine } = this;
    if (machine.slowness > 1) this.core.tookEffect('work-slowed');
    return Math.round(this.serviceTime.quantile(machine.faultRandom()) * machine.slowness);
  }
}
