// The periods of the timers that tick from a server's start, and the phases that a seed draws for them.

import { hasUserClasses } from '../../protocol/built-in.ts';
import type { Microseconds } from '../../sim/message.ts';
import { uniform } from '../../sim/random/distributions.ts';
import type { TimerPhase } from '../../sim/time/timer-phase.ts';
import type { Scenario } from '../scenario.ts';
import { optionsFor, serverPlans } from '../server-plans.ts';
import { IdleNodes } from './idle-nodes.ts';
import { type Probe, probedTimers, type ServerTimers } from './probe.ts';

const NAMED_TIMERS: Probe = {
  origin: 'start',
  createRun: (scenario, phases) => new IdleNodes(scenario, serverPlans(scenario), phases),
};

/** Returns the longest period of a timer that ticks from the start of a node class, or 0 if there is no such timer. */
export function longestPeriodOf(scenario: Scenario): Microseconds {
  return Math.max(0, ...timersOf(scenario).map(({ longestUs }) => longestUs));
}

/**
 * Returns the phase of each server, which is null if the server's run does not depend on one.
 *
 * @param programs finds the periods if the nodes run programs
 */
export function timerPhasesOf(scenario: Scenario, programs?: Probe): readonly (TimerPhase | null)[] {
  const { run, given, steps, protocol } = scenario;
  const isWorkedExample = given !== undefined || steps !== undefined;
  if (!run.hasDefaultStart || (isWorkedExample && !run.timerPhases)) return [];
  if (protocol.followsClock) {
    // The servers share the origin of their wall clocks, so they need the same range.
    const periodUs = longestPeriodOf(scenario);
    return scenario.nodes.map(() => (periodUs > 0 ? { origin: 'epoch', lead: uniform(1, periodUs) } : null));
  }
  return (programs === undefined ? timersOf(scenario) : probedTimers(scenario, programs)).map(({ phase }) => phase);
}

export function hasTimerPhases(scenario: Scenario): boolean {
  return timerPhasesOf(scenario).some((phase) => phase !== null);
}

/** Whether `longestPeriodOf` runs the scenario's nodes. */
export function isProbed({ protocol }: Scenario): boolean {
  return protocol.period === undefined && hasUserClasses(protocol);
}

const ofScenario = new WeakMap<Scenario, readonly ServerTimers[]>();

function timersOf(scenario: Scenario): readonly ServerTimers[] {
  return ofScenario.getOrInsertComputed(scenario, findTimers);
}

function findTimers(scenario: Scenario): readonly ServerTimers[] {
  const { protocol, nodes } = scenario;
  const { period } = protocol;
  if (period === undefined) return isProbed(scenario) ? probedTimers(scenario, NAMED_TIMERS) : [];
  return nodes.map((server) => {
    // A derived protocol may have replaced the option that holds the period.
    const longestUs = period(optionsFor(scenario, server)) || 0;
    return { longestUs, phase: longestUs > 0 ? { origin: 'start', lead: uniform(1, longestUs) } : null };
  });
}
