import { TIMEOUT, type Timer } from '../../sim/events/event.ts';
import type { Observation } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import { IDLE_LATENCY_US, IDLE_PERIODS, IdleRun, type PeriodicTimer } from './idle-run.ts';

/** What one timer of one server did. */
interface TimerHistory {
  readonly node: NodeId;
  readonly name: string;
  readonly isSetAtStart: boolean;
  /** The times between its expiries. */
  readonly intervals: Microseconds[];
  /** Its latest expiry, or null if it has not expired. */
  expiredUs: Microseconds | null;
}

/** This many equal intervals show a period, regardless of which handler sets the timer. */
const EQUAL_INTERVALS = 3;
/** A timer with jitter counts as periodic if its intervals differ by at most this factor. A backoff grows faster. */
const JITTER_FACTOR = 2;

/** An idle run of node classes, whose timers have names. */
export class IdleNodes extends IdleRun {
  /** The timers that a handler other than their own or `onStart` has set, as it does with an election timeout. */
  private readonly restarted = new Set<string>();
  private readonly histories = new Map<string, TimerHistory>();
  /** The custom observations that each node made at its start. */
  private readonly atStart = new Set<string>();

  protected runEvents(): void {
    const { simulation } = this;
    let untilUs = 0;
    for (const [node, timer] of this.pendingTimers()) {
      this.historyOf(node, timer, true);
      untilUs = Math.max(untilUs, IDLE_PERIODS * (timer.deadline - timer.setUs));
    }
    for (let left = this.mostEvents; left > 0; left -= 1) {
      const event = simulation.next(untilUs);
      if (event === undefined) return;
      if (event.kind === TIMEOUT) this.noteExpiry(event.node as NodeId, event.timer!);
      simulation.deliver(event);
    }
  }

  protected periodicTimers(): readonly PeriodicTimer[] {
    for (const [node, timer] of this.pendingTimers()) this.attempt(() => this.examinePending(node, timer));
    return [...this.histories.values()]
      .map((history) => ({ ...history, periodUs: this.periodOf(history) }))
      .filter(({ periodUs }) => periodUs > 0);
  }

  /** A user's property may time the repetitions of a custom observation, so one that repeats at once is an action of its own. */
  protected override noteObservation(node: NodeId, observation: Observation): void {
    super.noteObservation(node, observation);
    const { kind } = observation;
    const nowUs = this.simulation.now();
    if (!kind.includes(':') || nowUs >= IDLE_LATENCY_US) return;
    if (nowUs === 0) this.atStart.add(`${node} ${kind}`);
    else if (this.atStart.has(`${node} ${kind}`)) this.noteAction(`${kind} repeated`);
  }

  private periodOf({ name, intervals }: TimerHistory): Microseconds {
    const latest = intervals.slice(-EQUAL_INTERVALS);
    if (latest.length === 0) return 0;
    const [shortestUs, longestUs] = [Math.min(...latest), Math.max(...latest)];
    if (latest.length === EQUAL_INTERVALS && shortestUs === longestUs) return shortestUs;
    return !this.restarted.has(name) && longestUs <= JITTER_FACTOR * shortestUs ? shortestUs : 0;
  }

  private noteExpiry(node: NodeId, timer: Timer): void {
    const history = this.historyOf(node, timer, false);
    const nowUs = this.simulation.now();
    if (isRestarted(timer, history)) this.restarted.add(timer.name);
    if (history.expiredUs !== null) history.intervals.push(nowUs - history.expiredUs);
    history.expiredUs = nowUs;
    this.noteAction(timerAction(timer));
  }

  /** Waiting for a slow timer would take many periods of the fast ones. Its handler is called now, to see if it sets the timer again. */
  private examinePending(node: NodeId, timer: Timer): void {
    const history = this.historyOf(node, timer, false);
    if (isRestarted(timer, history)) this.restarted.add(timer.name);
    else if (history.expiredUs !== null) history.intervals.push(timer.deadline - history.expiredUs);
    else if (history.isSetAtStart && timer.active) {
      const { sequence } = timer;
      this.keepActionsIf(() => {
        this.noteAction(timerAction(timer));
        this.simulation.call(node, timer.method, timer.about);
        const isSetAgain = timer.active && timer.sequence !== sequence;
        if (isSetAgain) history.intervals.push(timer.deadline - timer.setUs);
        return isSetAgain;
      });
    }
  }

  private pendingTimers(): readonly (readonly [NodeId, Timer])[] {
    return this.simulation.servers.flatMap((node) =>
      this.simulation.core.machines[node]!.activeTimers.map((timer) => [node, timer] as const),
    );
  }

  private historyOf(node: NodeId, { name, about }: Timer, isSetAtStart: boolean): TimerHistory {
    const create = (): TimerHistory => ({ node, name, isSetAtStart, intervals: [], expiredUs: null });
    return this.histories.getOrInsertComputed(`${node} ${name} ${about}`, create);
  }
}

function isRestarted({ setUs }: Timer, { expiredUs }: TimerHistory): boolean {
  return setUs !== (expiredUs ?? 0);
}

function timerAction({ name }: Timer): string {
  return `timer ${name}`;
}
