import type { Observation } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { LinkOptions } from '../../sim/network/link.ts';
import type { NodePlan } from '../../sim/node-plan.ts';
import { constant } from '../../sim/random/distributions.ts';
import { Simulation } from '../../sim/simulation.ts';
import type { TimerPhase } from '../../sim/time/timer-phase.ts';
import type { Scenario } from '../scenario.ts';
import { servicePlans } from '../server-plans.ts';

export interface PeriodicTimer {
  readonly node: NodeId;
  readonly name: string;
  readonly periodUs: Microseconds;
  readonly isSetAtStart: boolean;
}

/** What the servers did in an idle run. */
export interface IdleOutcome {
  readonly periodic: readonly PeriodicTimer[];
  /** The latest time of each kind of thing that the nodes did, such as a mark or a suspicion. */
  readonly actions: ReadonlyMap<string, Microseconds>;
  readonly endUs: Microseconds;
}

/** An idle run lasts this many times as long as the slowest timer that is set at the start. */
export const IDLE_PERIODS = 7;
/** Ends a run whose nodes have a much faster timer, or exchange messages without waiting for a timer. */
const MOST_EVENTS_PER_LINK = 50;

export const IDLE_LATENCY_US = 1000;
const ZERO = constant(0);
/** The periods must not depend on the scenario's network, which the shrinker simplifies. */
const LINK: LinkOptions = { latency: constant(IDLE_LATENCY_US), loss: 0, duplicate: 0, corrupt: 0, fifo: true };

/** A few periods of a scenario's servers, without clients or faults. */
export abstract class IdleRun {
  protected readonly simulation: Simulation;
  private actions = new Map<string, Microseconds>();
  protected readonly mostEvents: number;

  constructor(scenario: Scenario, servers: readonly NodePlan[], phases: readonly (TimerPhase | null)[]) {
    const services = servicePlans(scenario);
    this.mostEvents = MOST_EVENTS_PER_LINK * (servers.length + services.length) ** 2;
    this.simulation = new Simulation({
      seed: '0',
      servers,
      clients: [],
      services,
      link: () => LINK,
      disk: { sync: ZERO },
      clocks: { offset: ZERO, drift: ZERO },
      phases,
      listeners: () => [{ onObservation: (node, observation) => this.noteObservation(node, observation) }],
    });
  }

  protected abstract runEvents(): void;
  protected abstract periodicTimers(): readonly PeriodicTimer[];

  observe(): IdleOutcome {
    const { simulation } = this;
    this.attempt(() => {
      simulation.start();
      this.runEvents();
    });
    const periodic = this.periodicTimers();
    const actions = new Map(this.actions);
    this.attempt(() => simulation.stop());
    return { periodic, actions, endUs: simulation.now() };
  }

  /** Calls a timer's handler ahead of its time. What it does is a part of a healthy run only if the timer is periodic. */
  protected keepActionsIf(isPeriodic: () => boolean): void {
    const before = new Map(this.actions);
    if (!isPeriodic()) this.actions = before;
  }

  protected noteObservation(_node: NodeId, observation: Observation): void {
    this.noteAction(actionOf(observation));
  }

  protected noteAction(action: string): void {
    this.actions.set(action, this.simulation.now());
  }

  /** Runs the user's code. A seed that meets the same exception reports it, with a trace. */
  protected attempt(action: () => void): void {
    try {
      action();
    } catch {
      this.noteAction('exception');
    }
  }
}

/** A program's output counts too. Its numbers are left out, because they are often times. */
function actionOf(observation: Observation): string {
  const {
    kind,
    name,
    role,
    text = '',
  } = observation as { kind: string; name?: unknown; role?: unknown; text?: unknown };
  return `${kind} ${String(name ?? role)} ${String(text).replace(/-?[\d.]+/g, '')}`;
}
