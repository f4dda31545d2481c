/**
 * Decides which thread of a node runs. Exactly one runs at a time, and it can lose its turn only at a system call, when
 * it polls the clock, or in a busy loop.
 */

import { assert } from '../../../core/base/assert.ts';
import { drawIndex, drawOne, type RandomStream } from '../../../core/sim/random/random.ts';
import { release, retain } from '../../os/descriptors.ts';
import type { Description } from '../descriptions/description.ts';
import { attempt } from '../errno.ts';
import type { SharedClock } from '../tracer.ts';
import type { Thread } from './tasks.ts';

export const NEVER = Number.POSITIVE_INFINITY;
/** The result of a call that has suspended or ended its thread. */
export const BLOCKED = Number.NEGATIVE_INFINITY;

/** No run lasts until this time, which is about 52 days. */
export const DISTANT_NS = 2 ** 52;

/** How far a node's clock may run ahead of the simulation before the node has to wait for it. */
const SLICE_NS = 200_000;
/** The chance of switching to another runnable thread at a system call. */
const PREEMPTION = 0.05;
/** Each start of a program draws one of these as the chance that a thread stalls at a system call. */
const STALL_CHANCES = [0, 0.02, 0.1, 0.2, 0.2, 0.3];
/** A stall lasts between one of these times and twice that time. */
const STALL_NS = [10, 20, 40, 80, 160, 320, 640, 1280].map((us) => 1000 * us);

export interface Wait {
  /** Attempts the operation. Returns undefined if the thread must keep waiting. */
  readonly poll?: () => number | undefined;
  deadline?: number;
  /** Whether the deadline is a point on the wall clock, and therefore moves when that clock jumps. */
  readonly followsWallClock?: boolean;
  /** The result at the deadline. */
  readonly timedOut?: number;
  /** The result after a signal. Default: EINTR. */
  readonly interrupted?: number;
  /** Whether SA_RESTART applies, or 'never' if signals do not interrupt the wait. */
  readonly restarts?: boolean | 'never';
  /** Returns the result after a signal, for a call that has already done a part of its work. */
  readonly partial?: () => number;
  /** Whether SIGSTOP and SIGCONT make the call fail with EINTR; see signal(7). */
  readonly endsOnContinue?: boolean;
  /** Stays open during the wait, even if another thread closes its last descriptor. */
  readonly holds?: Description;
  /** Called when the wait ends for any reason. */
  readonly onEnd?: () => void;
}

export interface Timer {
  deadline: number;
  interval: number;
  /** As for a `Wait`. */
  followsWallClock?: boolean;
  /** @param count the number of expirations, which is more than 1 if the node was paused */
  fire(count: number): void;
}

export interface Steps {
  /** Runs a thread up to its next stop, and handles that stop. */
  step(thread: Thread): void;
  /** Gives a thread the result of its call. */
  finish(thread: Thread, result: number): void;
  /** Lets a signal end a wait that has just begun. */
  interrupt(thread: Thread): void;
  /** Called between turns. Returns false if nothing may run any more. */
  continues(): boolean;
  /** Whether a fault must take effect before any thread runs again. */
  isPreempted(): boolean;
}

export class Scheduler {
  /** Whether anything has happened that could end a wait. */
  hasChanged = false;
  /** Set by a call that ends the turn of the current thread. */
  isYielding = false;
  /** Set by a call at which a stall would only slow the start of a program. */
  isLoading = false;
  /** The timers that report every jump of the wall clock, whether or not they are set. */
  readonly jumpWatchers = new Set<{ onClockJump(): void }>();
  /** Operations that no thread waits for. Each is called whenever something has changed, until it returns true. */
  readonly background = new Set<() => boolean>();
  private readonly clock: SharedClock;
  private readonly random: RandomStream;
  private readonly steps: Steps;
  private readonly stallChance: number;
  current: Thread | null = null;
  private runnable: Thread[] = [];
  private readonly waiting = new Set<Thread>();
  /** The waiting threads that have a `poll` function. */
  private readonly polling = new Set<Thread>();
  /** The threads in busy loops, which cannot end before another thread has run. */
  private readonly spinning = new Set<Thread>();
  /** The runnable threads of stopped processes. */
  private readonly held = new Set<Thread>();
  private readonly timers = new Set<Timer>();
  /** No wait or timer ends before this time. */
  private earliest = NEVER;

  constructor(clock: SharedClock, random: RandomStream, steps: Steps, stalls: boolean) {
    this.clock = clock;
    this.random = random;
    this.steps = steps;
    this.stallChance = stalls ? drawOne(random, STALL_CHANCES) : 0;
  }

  /** Runs threads until all of them wait, or the clock is a slice ahead of `nowNs`. Returns when to run again. */
  run(nowNs: number): number {
    const { clock } = this;
    clock.ns = Math.max(clock.ns, nowNs);
    this.hasChanged = true;
    while (this.steps.continues()) {
      if (clock.ns > nowNs + SLICE_NS || this.steps.isPreempted()) return clock.ns;
      this.endWaits();
      const { runnable } = this;
      if (runnable.length === 0) return this.hasChanged ? clock.ns : this.findEarliest();
      const thread =
        runnable.length === 1 ? runnable.pop()! : runnable.splice(drawIndex(this.random, runnable.length), 1)[0]!;
      if (thread.process.isStopped) this.held.add(thread);
      else this.takeTurn(thread, nowNs + SLICE_NS);
    }
    return NEVER;
  }

  private takeTurn(thread: Thread, endNs: number): void {
    const { random, stallChance } = this;
    assert(thread.wait === null && !thread.hasEnded, 'only a runnable thread gets a turn');
    this.current = thread;
    this.isYielding = false;
    let stalls: boolean;
    let isRunnable: boolean;
    do {
      this.isLoading = false;
      this.steps.step(thread);
      this.isYielding ||= this.steps.isPreempted();
      isRunnable = thread.wait === null && !thread.hasEnded && !this.spinning.has(thread);
      stalls = stallChance > 0 && !this.isLoading && random() < stallChance;
    } while (isRunnable && !stalls && !this.isYielding && this.clock.ns <= endNs && random() >= PREEMPTION);
    this.current = null;
    if (isRunnable && stalls) this.stall(thread);
    else if (isRunnable) this.runnable.push(thread);
  }

  /** Keeps a runnable thread waiting, as a busy machine would, so that an input that arrives later can overtake it. */
  private stall(thread: Thread): void {
    const delay = Math.round(drawOne(this.random, STALL_NS) * (1 + this.random()));
    this.setTimer({ deadline: 0, interval: 0, fire: () => this.add(thread) }, this.clock.ns + delay, 0);
  }

  add(thread: Thread): void {
    if (!thread.hasEnded && thread !== this.current) this.runnable.push(thread);
  }

  remove(thread: Thread): void {
    thread.hasEnded = true;
    this.endWait(thread);
    this.spinning.delete(thread);
    this.held.delete(thread);
    this.runnable = this.runnable.filter((each) => each !== thread);
  }

  spin(thread: Thread): void {
    this.spinning.add(thread);
  }

  /** Lets the threads in busy loops check their conditions again. */
  releaseSpinning(): void {
    if (this.spinning.size === 0) return;
    for (const thread of this.spinning) this.add(thread);
    this.spinning.clear();
  }

  /** Lets the threads of a process that is no longer stopped run again. */
  releaseHeld(): void {
    for (const thread of this.held) this.add(thread);
    this.held.clear();
    this.hasChanged = true;
    this.earliest = 0;
  }

  setTimer(timer: Timer, deadline: number, interval: number): void {
    timer.deadline = deadline;
    timer.interval = interval;
    if (deadline === NEVER) this.timers.delete(timer);
    else this.timers.add(timer);
    this.earliest = Math.min(this.earliest, deadline);
  }

  private get wallClockDeadlines(): readonly (Wait | Timer)[] {
    const waits = [...this.waiting].map(({ wait }) => wait!);
    return [...waits, ...this.timers].filter(
      ({ followsWallClock, deadline }) => followsWallClock && deadline !== NEVER,
    );
  }

  /** Whether a jump of the wall clock would affect a wait or a timer. */
  get watchesWallClock(): boolean {
    return this.jumpWatchers.size > 0 || this.wallClockDeadlines.length > 0;
  }

  /** Sets the wall clock. All deadlines are kept in monotonic time, so those that follow the wall clock must move. */
  setWallOffset(offsetUs: number): void {
    const jumpNs = 1000 * (offsetUs - this.clock.wallOffsetUs);
    if (jumpNs === 0) return;
    this.clock.wallOffsetUs = offsetUs;
    for (const each of this.wallClockDeadlines) {
      each.deadline = each.deadline! - jumpNs;
      this.earliest = Math.min(this.earliest, each.deadline);
    }
    for (const watcher of this.jumpWatchers) watcher.onClockJump();
  }

  private findEarliest(): number {
    let earliest = NEVER;
    for (const { wait, process } of this.waiting)
      if (!process.isStopped) earliest = Math.min(earliest, wait!.deadline ?? NEVER);
    for (const timer of this.timers) earliest = Math.min(earliest, timer.deadline);
    this.earliest = earliest;
    return earliest > DISTANT_NS ? NEVER : earliest;
  }

  private endWaits(): void {
    const { ns } = this.clock;
    const isDue = this.earliest <= ns;
    if (isDue) this.fireTimers(ns);
    while (this.hasChanged) {
      this.hasChanged = false;
      for (const finish of this.background) if (finish()) this.background.delete(finish);
      for (const thread of this.polling) {
        const result = thread.process.isStopped ? undefined : attempt(thread.wait!.poll!);
        if (result !== undefined) this.wake(thread, result);
      }
    }
    if (!isDue) return;
    for (const thread of this.waiting) {
      const { deadline = NEVER, timedOut = 0 } = thread.wait!;
      if (deadline <= ns && !thread.process.isStopped) this.wake(thread, timedOut);
    }
    this.findEarliest();
  }

  private fireTimers(ns: number): void {
    for (const timer of this.timers) {
      if (timer.deadline > ns) continue;
      const count = timer.interval > 0 ? Math.floor((ns - timer.deadline) / timer.interval) + 1 : 1;
      this.setTimer(timer, timer.interval > 0 ? timer.deadline + count * timer.interval : NEVER, timer.interval);
      timer.fire(count);
    }
  }

  /** Completes a call at once if it can, and otherwise suspends the thread. */
  block(thread: Thread, wait: Wait): number {
    const { poll, deadline = NEVER, timedOut = 0 } = wait;
    const result = poll?.() ?? (deadline <= this.clock.ns ? timedOut : undefined);
    if (result !== undefined) {
      wait.onEnd?.();
      return result;
    }
    if (thread.hasEnded) return BLOCKED;
    assert(thread.wait === null, 'a thread waits for one thing at a time');
    // One shape for all waits keeps the loops over waiting threads monomorphic.
    const { followsWallClock, interrupted, restarts, partial, endsOnContinue, holds, onEnd } = wait;
    thread.wait = {
      poll,
      deadline,
      timedOut,
      followsWallClock,
      interrupted,
      restarts,
      partial,
      endsOnContinue,
      holds,
      onEnd,
    };
    if (holds !== undefined) retain(holds);
    thread.logWrites = 0;
    this.waiting.add(thread);
    if (poll !== undefined) this.polling.add(thread);
    this.earliest = Math.min(this.earliest, deadline);
    this.steps.interrupt(thread);
    return BLOCKED;
  }

  wake(thread: Thread, result: number): void {
    if (thread.wait === null) return;
    this.endWait(thread);
    this.steps.finish(thread, result);
    this.add(thread);
  }

  private endWait(thread: Thread): void {
    if (thread.wait === null) return;
    const { poll, holds, onEnd } = thread.wait;
    if (poll !== undefined) this.polling.delete(thread);
    thread.wait = null;
    this.waiting.delete(thread);
    if (onEnd !== undefined) attempt(onEnd);
    if (holds === undefined) return;
    release(holds);
    this.hasChanged ||= holds.references === 0;
  }
}
