import { named } from '../../base/collections/named.ts';
import type { Core } from '../core.ts';
import { SimulationEvent, TIMEOUT, Timer } from '../events/event.ts';
import type { Microseconds } from '../message.ts';
import { type Executor, handlerOf } from '../process/executor.ts';
import type { Machine } from '../process/machine.ts';
import type { DrawnPhase } from './timer-phase.ts';
import { timerKey } from './timers.ts';

/** Sets and fires timers according to each node's local clock. */
export class TimerService {
  private readonly core: Core;
  private readonly executor: Executor;

  constructor(core: Core, executor: Executor) {
    this.core = core;
    this.executor = executor;
  }

  set(machine: Machine, name: string, delayUs: Microseconds, about?: string | number): void {
    if (!Number.isSafeInteger(delayUs) || delayUs < 0) throw new Error(wrongDelay(machine.name, name, delayUs));
    const { core } = this;
    if (core.hashPayloads) core.note(setting(machine.name, name, delayUs, about));
    const timer = this.find(machine, name, about) ?? this.add(machine, name, about);
    timer.active = true;
    timer.setUs = core.time;
    timer.sequence = core.nextSequence();
    const delay = Math.round(delayUs);
    timer.localDeadline = machine.clock.localAt(core.time) + delay;
    timer.deadline = core.time + machine.clock.virtualDelay(delay);
    if (timer.queued === null || timer.queued.time > timer.deadline) this.queue(machine, timer);
  }

  cancel(machine: Machine, name: string, about?: string | number): void {
    const timer = this.find(machine, name, about);
    if (timer === undefined) return;
    timer.active = false;
    if (about !== undefined) machine.timersAbout!.delete(timerKey(name, about));
  }

  private find(machine: Machine, name: string, about: string | number | undefined): Timer | undefined {
    return about === undefined ? named(machine.timers, name) : machine.timersAbout?.get(timerKey(name, about));
  }

  private add(machine: Machine, name: string, about: string | number | undefined): Timer {
    const timer = new Timer(name, about);
    if (about === undefined) {
      machine.timers.push(timer);
    } else {
      machine.timersAbout ??= new Map();
      machine.timersAbout.set(timerKey(name, about), timer);
    }
    return timer;
  }

  private queue(machine: Machine, timer: Timer): void {
    const { deadline, sequence, spare } = timer;
    if (timer.queued !== null) {
      timer.spare = timer.queued;
    } else if (spare !== null && spare.time <= deadline) {
      // Reuse the old event. Otherwise a timer that alternates between long and short delays would leak an event each
      // time.
      timer.queued = spare;
      timer.spare = null;
      return;
    }
    timer.queued = new SimulationEvent(deadline, sequence, TIMEOUT, machine.id, -1, 0, false, null, null, timer);
    this.core.enqueue(timer.queued);
  }

  /**
   * Returns true if a dequeued event should fire its timer. If the timer was reset to a later time, the event is
   * requeued.
   */
  isDue(event: SimulationEvent): boolean {
    const timer = event.timer!;
    if (timer.spare === event) timer.spare = null;
    if (timer.queued !== event) return false;
    if (!timer.active) {
      timer.queued = null;
      return false;
    }
    if (timer.sequence === event.sequence) return true;
    event.time = timer.deadline;
    event.sequence = timer.sequence;
    this.core.enqueue(event);
    return false;
  }

  expire(event: SimulationEvent): void {
    const { core } = this;
    const machine = core.machines[event.node]!;
    const timer = event.timer!;
    if (machine.hasExited) return;
    if (machine.pauseHolds > 0 && machine.postpones(timer.name)) {
      machine.backlog.push(event);
      return;
    }
    if (machine.eventLoop?.queueIfBusy(event) === true) return;
    timer.active = false;
    timer.queued = null;
    core.count(event, timer.hash);
    core.feeds.onTimeout(machine.id, timer.name, timer.setUs);
    timer.handler ??= handlerOf(machine, timer.method);
    // Delete expired keyed timers, because there may be one for each of thousands of requests.
    if (timer.about !== undefined) machine.timersAbout!.delete(timerKey(timer.name, timer.about));
    this.executor.run(machine, timer.handler, timer.method, timer.about);
  }

  /**
   * Requeues a timer event that was delayed by a pause. The timer fires now unless it has since been reset or canceled.
   */
  requeue(event: SimulationEvent): void {
    const timer = event.timer!;
    if (timer.queued !== event) return;
    const isStillSet = timer.active && timer.sequence === event.sequence;
    event.time = this.core.time;
    this.core.pushFirst(event);
    if (isStillSet) timer.sequence = event.sequence;
    // A change of the clock's rate resets the timer, and that new deadline may also have passed during the pause.
    timer.deadline = Math.max(timer.deadline, event.time);
  }

  /** Recomputes the deadlines of a node's timers after its clock rate changes. */
  reschedule(machine: Machine): void {
    const local = machine.clock.localAt(this.core.time);
    for (const { name, localDeadline, about } of machine.activeTimers)
      this.set(machine, name, Math.max(0, localDeadline - local), about);
  }

  /**
   * Recomputes the deadlines of the timers that a node set at its early start. A periodic timer skips the expiries that it has
   * missed, so that it keeps its phase. Any other timer counts from now, because it may wait for the answer to a message.
   */
  catchUp(machine: Machine, { leadUs, periods }: DrawnPhase): void {
    const local = machine.clock.localAt(this.core.time);
    const inOrder = machine.activeTimers.sort((a, b) => a.localDeadline - b.localDeadline || a.sequence - b.sequence);
    for (const { name, localDeadline, about } of inOrder) {
      const delayUs = localDeadline - local;
      const periodUs = periods?.get(name);
      if (periods === undefined) this.set(machine, name, Math.max(0, delayUs), about);
      else if (periodUs !== undefined) {
        const earlierUs = delayUs - leadUs;
        this.set(machine, name, earlierUs + Math.max(0, Math.ceil(-earlierUs / periodUs)) * periodUs, about);
      }
    }
  }
}

function setting(by: string, timer: string, delayUs: Microseconds, about: string | number | undefined): object {
  return { timer, delayUs, by, ...(about === undefined ? {} : { about }) };
}

function wrongDelay(node: string, timer: string, delayUs: unknown): string {
  return `${node} set timer ${timer} to ${String(delayUs)}: expected a non-negative whole number of microseconds`;
}
