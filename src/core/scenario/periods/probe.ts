// The user's code does not declare its periods, so short runs without clients or faults find them.

import type { ProtocolDefinition } from '../../protocol/definition.ts';
import type { Microseconds } from '../../sim/message.ts';
import { constant, uniform } from '../../sim/random/distributions.ts';
import type { TimerPhase } from '../../sim/time/timer-phase.ts';
import type { Scenario } from '../scenario.ts';
import type { IdleOutcome, IdleRun } from './idle-run.ts';

/** The timers that tick from a server's start. */
export interface ServerTimers {
  /** The longest of their periods, or 0 if there is no such timer. */
  readonly longestUs: Microseconds;
  readonly phase: TimerPhase | null;
}

type Phases = readonly (TimerPhase | null)[];

/** How one kind of node is probed. */
export interface Probe {
  readonly origin: TimerPhase['origin'];
  createRun(scenario: Scenario, phases: Phases): IdleRun;
}

/** A probe is not one of the scenario's runs. A worker wraps `run` to keep it out of the code coverage, and to survive an exit. */
export const probing = { run: <Result>(probe: () => Result): Result => probe() };

/** The first heartbeats of all servers have arrived after this many periods. */
const PERIODS_TO_START = 2;

/** A whole period puts the timers in step again, and this fraction of it does not. */
const OUT_OF_STEP = 0.41;

/** `ServerTimers` as JSON data. */
interface PlainTimers {
  readonly periods: readonly (readonly [name: string, periodUs: Microseconds])[];
  readonly phase: { readonly longestLeadUs: Microseconds; readonly isShared: boolean } | null;
}

/** Returns what an earlier command has found for the same servers, or searches. */
type TimerCache = (servers: string, search: () => readonly PlainTimers[]) => readonly PlainTimers[];

/** A loader adds the programs whose inputs it knows. The key is the node class, because scenarios copy the definition. */
export const timerCaches = new WeakMap<ProtocolDefinition['node'], TimerCache>();

const ofProtocol = new WeakMap<ProtocolDefinition, Map<string, readonly ServerTimers[]>>();

/** The result is cached, because reruns, hunts and the shrinker make many scenarios that differ only in what a probe ignores. */
export function probedTimers(scenario: Scenario, probe: Probe): readonly ServerTimers[] {
  const { protocol, bug, nodes, regions, clients, options, roleOptions, nodeOptions } = scenario;
  const { run, startsFirst, startsAfter } = scenario;
  const known = ofProtocol.getOrInsertComputed(protocol, () => new Map());
  const clientsAsSeen = [clients.workload?.name, clients.from, clients.maelstrom !== undefined];
  const servers = [bug?.name, nodes, regions, clientsAsSeen, options, roleOptions, nodeOptions];
  const key = JSON.stringify([servers, run.startRole, run.tests, startsFirst, startsAfter]);
  return known.getOrInsertComputed(key, () => {
    const search = () => probing.run(() => new TimerSearch(scenario, probe).timers());
    const cache = timerCaches.get(protocol.node);
    return (cache?.(key, search) ?? search()).map((timers) => serverTimersOf(timers, probe));
  });
}

function serverTimersOf(timers: PlainTimers, { origin }: Probe): ServerTimers {
  const { phase } = timers;
  const periods = new Map(timers.periods);
  return {
    longestUs: longestOf(periods),
    phase: phase && { origin, lead: uniform(1, phase.longestLeadUs), periods, isShared: phase.isShared },
  };
}

/** Finds the periods, and how long before time 0 the servers can start without harm. */
class TimerSearch {
  private readonly scenario: Scenario;
  private readonly probe: Probe;
  /** The run in which all servers start at time 0. */
  private readonly usual: IdleOutcome;
  /** For each server, the period of each timer that ticks from its start. */
  private readonly periods: readonly ReadonlyMap<string, Microseconds>[];

  constructor(scenario: Scenario, probe: Probe) {
    this.scenario = scenario;
    this.probe = probe;
    this.usual = probe.createRun(scenario, []).observe();
    this.periods = scenario.nodes.map((_, server) => {
      const own = this.usual.periodic.filter(({ node, isSetAtStart }) => node === server && isSetAtStart);
      return new Map(own.map(({ name, periodUs }) => [name, periodUs]));
    });
  }

  timers(): readonly PlainTimers[] {
    const phases = this.choosePhases();
    return this.periods.map((own, server) => {
      const phase = phases[server] ?? null;
      return {
        periods: [...own],
        phase: phase && { longestLeadUs: phase.lead.max, isShared: phase.isShared === true },
      };
    });
  }

  /**
   * A server hears nothing before time 0. If it started a whole period of a slow timer earlier, such as one for snapshots,
   * that silence could exceed its timeout for heartbeats. The longest harmless period is therefore the limit.
   */
  private choosePhases(): Phases {
    const longestUs = Math.max(0, ...this.periods.map(longestOf));
    const periods = [...new Set(this.usual.periodic.map(({ periodUs }) => periodUs))].filter(
      (each) => each <= longestUs,
    );
    if (periods.some((periodUs) => this.needsWholeInterval(periodUs))) return [];
    const limits = periods.sort((a, b) => b - a);
    for (const limitUs of limits) {
      const own = this.phasesUpTo(limitUs, false);
      const [even = [], odd = []] = [0, 1].map((parity) => own.map((each, id) => (id % 2 === parity ? each : null)));
      const added = [...this.addedBy(even), ...this.addedBy(odd)];
      if (added.length === 0) return own;
      // A tight timeout may expire before the first heartbeat of a server that starts later. If nothing else depends on
      // the timers being in step, the servers start together.
      const startUpUs = Math.min(PERIODS_TO_START * limitUs, this.usual.endUs / 2);
      const isAtStartOnly = Math.max(...added, ...this.addedBy(even, OUT_OF_STEP)) <= startUpUs;
      const shared = this.phasesUpTo(limitUs, true);
      if (isAtStartOnly && this.addedBy(shared).length === 0) return shared;
    }
    // What remains is behaviour that the servers show whenever their timers are not in step.
    return limits.length === 0 ? [] : this.phasesUpTo(limits.at(-1)!, false);
  }

  /**
   * A phase shortens a timer's first interval. That is unfair to a server that waits for replies in it, as a detector does
   * that sends a ping at its start and suspects whoever has not responded when the timer expires.
   */
  private needsWholeInterval(periodUs: Microseconds): boolean {
    const addedWith = (leadUs: Microseconds) => this.addedBy(this.phasesUpTo(leadUs, true));
    // A lead of just over a period nearly keeps the first interval, so what it adds has another cause.
    return periodUs > 1 && addedWith(periodUs - 1).length > 0 && addedWith(periodUs + 1).length === 0;
  }

  private phasesUpTo(limitUs: Microseconds, isShared: boolean): Phases {
    return this.periods.map((periods) => {
      if (periods.size === 0) return null;
      const lead = uniform(1, isShared ? limitUs : Math.min(longestOf(periods), limitUs));
      return { origin: this.probe.origin, lead, periods, isShared };
    });
  }

  /** Starts the servers early, by a fraction of their longest lead. Returns the latest time of each action that the usual run lacks. */
  private addedBy(phases: Phases, fraction = 1): readonly Microseconds[] {
    if (phases.every((phase) => phase === null)) return [];
    const early = phases.map((phase) => phase && { ...phase, lead: constant(Math.round(fraction * phase.lead.max)) });
    const { actions } = this.probe.createRun(this.scenario, early).observe();
    return [...actions].flatMap(([action, timeUs]) => (this.usual.actions.has(action) ? [] : timeUs));
  }
}

function longestOf(periods: ReadonlyMap<string, Microseconds>): Microseconds {
  return Math.max(0, ...periods.values());
}
