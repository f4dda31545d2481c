import { entryOf } from '../../collections/maps.js';
import { TIMEOUT } from '../../sim/events/event.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { LinkOptions } from '../../sim/network/link.js';
import { constant } from '../../sim/random/distributions.js';
import { Simulation } from '../../sim/simulation.js';
import type { TimerPhase } from '../../sim/time/timer-phase.js';
import type { Timer } from '../../sim/time/timers.js';
import type { Scenario } from '../scenario.js';
import { serverPlans, servicePlans } from '../server-plans.js';

/** What one timer of one server did. */
export interface TimerHistory {
  readonly node: NodeId;
  readonly name: string;
  readonly isSetAtStart: boolean;
  /** The times between its expiries. */
  readonly intervals: Microseconds[];
  /** Its latest expiry, or null if it has not expired. */
  expiredUs: Microseconds | null;
}

/** The run ends when a timer has this many intervals. */
const MOST_INTERVALS = 6;
/** Ends a run whose nodes exchange messages without waiting for a timer. */
const MOST_EVENTS_PER_LINK = 50;

const ZERO = constant(0);
/** The periods must not depend on the scenario's network, which the shrinker simplifies. */
const LINK: LinkOptions = { latency: constant(1000), loss: 0, duplicate: 0, corrupt: 0, fifo: true };

/** A few periods of a scenario's servers, without clients or faults. */
export class IdleRun {
  /** The kinds of thing that the nodes did: their marks, observations and expired timers. */
  readonly actions = new Set<string>();
  /** The names of the timers that were set by a handler other than their own or `onStart`. */
  readonly restartedTimers = new Set<string>();
  private readonly histories = new Map<string, TimerHistory>();
  private readonly simulation: Simulation;

  constructor(scenario: Scenario, phases: readonly (TimerPhase | null)[]) {
    this.simulation = new Simulation({
      seed: '0',
      servers: serverPlans(scenario),
      clients: [],
      services: servicePlans(scenario),
      link: () => LINK,
      disk: { sync: ZERO },
      clocks: { offset: ZERO, drift: ZERO },
      phases,
      listeners: () => [{ onObservation: (_, observation) => void this.actions.add(actionOf(observation)) }],
    });
  }

  get timers(): readonly TimerHistory[] {
    return [...this.histories.values()];
  }

  observe(): void {
    const { simulation } = this;
    try {
      simulation.start();
      for (const [node, timer] of this.pendingTimers()) this.historyOf(node, timer, true);
      this.runEvents();
      for (const [node, timer] of this.pendingTimers()) this.examinePending(node, timer);
      simulation.stop();
    } catch {
      // A seed that meets the same exception reports it, with a trace.
      this.actions.add('exception');
    }
  }

  private runEvents(): void {
    const { simulation } = this;
    const nodes = simulation.servers.length + simulation.services.length;
    for (let left = MOST_EVENTS_PER_LINK * nodes * nodes; left > 0; left -= 1) {
      const event = simulation.next(Number.MAX_SAFE_INTEGER);
      if (event === undefined) return;
      if (event.kind === TIMEOUT) {
        const history = this.noteExpiry(event.node as NodeId, event.timer!);
        if (history.intervals.length === MOST_INTERVALS) return;
      }
      simulation.deliver(event);
    }
  }

  private noteExpiry(node: NodeId, timer: Timer): TimerHistory {
    const history = this.historyOf(node, timer, false);
    const nowUs = this.simulation.now();
    this.actions.add(`timer ${timer.name}`);
    if (isRestarted(timer, history)) this.restartedTimers.add(timer.name);
    if (history.expiredUs !== null) history.intervals.push(nowUs - history.expiredUs);
    history.expiredUs = nowUs;
    return history;
  }

  /** Waiting for a slow timer would take many periods of the fast ones. Its handler is called now, to see if it sets the timer again. */
  private examinePending(node: NodeId, timer: Timer): void {
    const history = this.historyOf(node, timer, false);
    if (isRestarted(timer, history)) this.restartedTimers.add(timer.name);
    else if (history.expiredUs !== null) history.intervals.push(timer.deadline - history.expiredUs);
    else if (history.isSetAtStart && timer.active) {
      const { sequence } = timer;
      const known = new Set(this.actions);
      this.simulation.call(node, timer.method, timer.about);
      if (timer.active && timer.sequence !== sequence) {
        history.intervals.push(timer.deadline - timer.setUs);
        this.actions.add(`timer ${timer.name}`);
      } else {
        // What a one-off timer does is not part of a healthy run.
        for (const action of this.actions) if (!known.has(action)) this.actions.delete(action);
      }
    }
  }

  private pendingTimers(): readonly (readonly [NodeId, Timer])[] {
    return this.simulation.servers.flatMap((node) =>
      this.simulation.core.machines[node]!.activeTimers.map((timer) => [node, timer] as const),
    );
  }

  private historyOf(node: NodeId, { name, about }: Timer, isSetAtStart: boolean): TimerHistory {
    const create = (): TimerHistory => ({ node, name, isSetAtStart, intervals: [], expiredUs: null });
    return entryOf(this.histories, JSON.stringify([node, name, about]), create);
  }
}

function isRestarted({ setUs }: Timer, { expiredUs }: TimerHistory): boolean {
  return setUs !== (expiredUs ?? 0);
}

function actionOf(observation: { readonly kind: string; readonly name?: unknown; readonly role?: unknown }): string {
  return `${observation.kind} ${String(observation.name ?? observation.role)}`;
}
