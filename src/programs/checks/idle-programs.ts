import { IDLE_LATENCY_US, IDLE_PERIODS, IdleRun, type PeriodicTimer } from '../../core/scenario/periods/idle-run.ts';
import { TIMEOUT, type Timer } from '../../core/sim/events/event.ts';
import type { Microseconds, NodeId } from '../../core/sim/message.ts';
import { SHORTEST_TIMEOUT_US, startTimerName } from '../shared/early-start.ts';

/** A timer of a program's start, and the timers with the same delay that have followed it, each after the other's expiry. */
interface Series {
  readonly node: NodeId;
  readonly first: Timer;
  readonly delayUs: Microseconds;
  expiries: number;
  /** The engine's sequence number at the latest expiry. */
  expiredAt: number;
}

/** The engine's name for the timers that a program sets itself. */
const OWN_TIMER = 'Timer';
/** Fewer expiries may be the pauses between the steps of some one-off work. */
const EXPIRIES_OF_A_CYCLE = IDLE_PERIODS - 2;

/** An idle run of async programs. Their timers have no names, so a cycle shows as a series of equal delays. */
export class IdlePrograms extends IdleRun {
  private readonly series: Series[] = [];
  private isCutShort = false;

  protected runEvents(): void {
    const { simulation } = this;
    for (let left = this.mostEvents; left > 0; left -= 1) {
      this.noteStartTimers();
      const event = simulation.next(this.endUs());
      if (event === undefined) return;
      if (event.kind === TIMEOUT) this.noteExpiry(this.seriesOf(event.node as NodeId, event.timer!));
      simulation.deliver(event);
    }
    this.isCutShort = true;
  }

  /** A test may measure its own timers, so only the timers of a server get a phase. */
  protected periodicTimers(): readonly PeriodicTimer[] {
    return this.series
      .filter(({ node }) => this.isServer(node))
      .filter((each) => each.expiries >= EXPIRIES_OF_A_CYCLE || (this.isCutShort && this.goesOn(each)))
      .map(({ node, first, delayUs }) => {
        return { node, name: startTimerName(first.about as number, delayUs), periodUs: delayUs, isSetAtStart: true };
      });
  }

  private isServer(node: NodeId): boolean {
    const isTest = this.simulation.core.machines[node]!.plan.service?.readyAt === 'finish';
    return !isTest && this.simulation.programsOf(node)[0]?.progress?.().kind === 'server';
  }

  private endUs(): Microseconds {
    const { machines } = this.simulation.core;
    const isWaiting = machines.some(({ incarnation, plan }) => incarnation === 0 && !plan.service?.isFinalCheck);
    if (isWaiting) return Number.MAX_SAFE_INTEGER;
    const longestUs = Math.max(0, ...this.series.map(({ delayUs }) => delayUs));
    return Math.max(...machines.map(({ startedUs }) => startedUs)) + IDLE_LATENCY_US + IDLE_PERIODS * longestUs;
  }

  /** A program's start lasts until a message or a timeout can reach it. */
  private noteStartTimers(): void {
    const { servers, core } = this.simulation;
    for (const node of servers) {
      const { startedUs, incarnation } = core.machines[node]!;
      if (incarnation !== 1 || core.time - startedUs >= SHORTEST_TIMEOUT_US) continue;
      for (const first of this.timersOf(node))
        if (!this.series.some((each) => each.first === first))
          this.series.push({ node, first, delayUs: delayOf(first), expiries: 0, expiredAt: -1 });
    }
  }

  private timersOf(node: NodeId): readonly Timer[] {
    const { activeTimers } = this.simulation.core.machines[node]!;
    return activeTimers.filter((timer) => timer.name === OWN_TIMER && delayOf(timer) >= SHORTEST_TIMEOUT_US);
  }

  /** A later timer continues the series that expired last before it was set. */
  private seriesOf(node: NodeId, timer: Timer): Series | undefined {
    if (timer.name !== OWN_TIMER) return undefined;
    const alike = this.series.filter((each) => each.node === node && each.delayUs === delayOf(timer));
    const earlier = alike.filter(({ expiries, expiredAt }) => expiries > 0 && expiredAt < timer.sequence);
    return alike.find(({ first }) => first === timer) ?? earlier.sort((a, b) => a.expiredAt - b.expiredAt).at(-1);
  }

  private noteExpiry(series: Series | undefined): void {
    if (series === undefined) return;
    series.expiries += 1;
    series.expiredAt = this.simulation.core.nextSequence();
  }

  /** Waiting for a slow timer would take many periods of the fast ones. It expires now, to see if another one follows. */
  private goesOn(series: Series): boolean {
    const { node, first } = series;
    const hasSuccessor = () =>
      this.timersOf(node).some((each) => each !== first && this.seriesOf(node, each) === series);
    if (series.expiries > 0 || !first.active) return hasSuccessor();
    this.attempt(() =>
      this.keepActionsIf(() => {
        this.noteExpiry(series);
        this.simulation.timers.cancel(this.simulation.core.machines[node]!, first.name, first.about);
        this.simulation.call(node, first.method, first.about);
        return hasSuccessor();
      }),
    );
    return hasSuccessor();
  }
}

function delayOf({ setUs, deadline }: Timer): Microseconds {
  return deadline - setUs;
}
